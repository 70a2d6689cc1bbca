import { createServer, type Server } from "node:net";
import { expect, test } from "vitest";
import { connectionProbe } from "../../src/broker/connection-probe.ts";

test("a closed port counts as refused, and an open port does not", async () => {
  const { server, port } = await listening();
  const endpoint = { listener: "GRPC", host: "127.0.0.1", port };
  expect(await connectionProbe.isRefused(endpoint)).toBe(false);
  await new Promise((resolve) => server.close(resolve));
  expect(await connectionProbe.isRefused(endpoint)).toBe(true);
});

test("a host name that does not resolve does not count as refused", async () => {
  const endpoint = { listener: "GRPC", host: "nosuch.invalid", port: 9092 };
  expect(await connectionProbe.isRefused(endpoint)).toBe(false);
});

async function listening(): Promise<{ server: Server; port: number }> {
  const server = createServer((socket) => socket.resume());
  await new Promise<void>((resolve) => {
    server.listen(0, "127.0.0.1", resolve);
  });
  const { port } = server.address() as { port: number };
  return { server, port };
}
