// An HTTP service that stores flights in Sordini.

import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { Client } from "@sordini/client";
import { handleRequest } from "./service.ts";

const bootstrap = process.env.SORDINI_BOOTSTRAP ?? "127.0.0.1:9092";
const port = Number(process.env.PORT ?? 8000);

const client = new Client({ bootstrap, clientId: "http-producer" });
// An HTTP client is waiting, so use a short timeout. Until then, the SDK retries on its own.
const producer = client.producer({ acks: "all", deliveryTimeoutMs: 5000 });

const server = createServer((request, response) => {
  handleRequest(producer, request, response).catch((error: unknown) => {
    console.error(error);
    response.destroy();
  });
});
server.once("error", (error) => {
  console.error(`http-producer: ${error.message}; set PORT to use another port`);
  process.exit(1);
});
server.listen(port, () => {
  console.log(`http-producer listens on port ${(server.address() as AddressInfo).port}`);
});

function stop(): void {
  // Finish the requests in progress before closing the client.
  server.close(() => void client.close());
}
process.once("SIGTERM", stop);
process.once("SIGINT", stop);
