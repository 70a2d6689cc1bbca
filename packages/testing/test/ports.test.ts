import { createSocket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:net";
import { expect, test } from "vitest";
import { freePorts } from "../src/ports.ts";

test("ports are not ephemeral, and separate calls never share one", async () => {
  const ports = (await Promise.all(Array.from({ length: 50 }, () => freePorts(5)))).flat();
  expect(new Set(ports).size).toBe(250);
  expect(Math.max(...ports)).toBeLessThan(32_768);
});

test("a port is still reserved after its node has stopped listening", async () => {
  const [port] = await freePorts(1);
  const server = createServer().listen(port, "127.0.0.1");
  await once(server, "listening");
  await once(server.close(), "close");
  await using socket = createSocket("udp4");
  await expect(once(socket.bind(port, "127.0.0.1"), "listening")).rejects.toThrow("EADDRINUSE");
});
