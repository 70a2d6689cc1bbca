// One instance of the app. Start more of them, and they share the partitions.

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { Client } from "@sordini/client";
import type { HourlyDelays } from "./topics.ts";
import { flightDelays, withHour } from "./topology.ts";

const bootstrap = process.env.SORDINI_BOOTSTRAP ?? "127.0.0.1:9092";
const name = process.env.INSTANCE ?? "instance-1";
// Each instance needs its own directory. It is only a copy: the cluster has the state too.
const stateDir = process.env.STATE_DIR ?? `/tmp/flight-delays/${name}`;

await using client = new Client({
  bootstrap,
  clientId: name,
});
await using app = await flightDelays.start(client, { stateDir, deadLetter: "flights-invalid" });
process.once("SIGTERM", () => void app.close());
process.once("SIGINT", () => void app.close());

// `GET /ATL` responds with the open hours of that airport, whichever instance holds them.
await using server = createServer((request, response) => {
  openHoursOf(request.url?.slice(1) ?? "").then(
    (hours) => response.end(`${JSON.stringify(hours)}\n`),
    (error: Error) => response.writeHead(503).end(`${error.message}\n`),
  );
});
await once(server.listen(Number(process.env.PORT ?? 8000), "127.0.0.1"), "listening");
console.log(`${name} is listening on port ${(server.address() as AddressInfo).port}`);

await app.stopped;
const { processed, late } = app.counts;
console.log(`${name} processed ${processed} flights, and ${late} came after their hour had closed`);

async function openHoursOf(airport: string): Promise<HourlyDelays[]> {
  const hours: HourlyDelays[] = [];
  for await (const { value, startMs } of app.tables.hours.windows(airport)) {
    hours.push(withHour(value, startMs));
  }
  return hours;
}
