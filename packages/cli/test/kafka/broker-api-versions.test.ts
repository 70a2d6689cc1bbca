import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { apis, encodeResponse, openRequest } from "@sordini/wire";
import { expect, onTestFinished, test } from "vitest";
import { runIn } from "../support/console.ts";
import { temporaryDirectory } from "../support/temporary.ts";

/** Starts a server that calls `respond` for each request, and returns its address. */
async function listen(respond: (socket: Socket, request: Buffer) => void): Promise<string> {
  const server = createServer((socket) => {
    socket.on("data", (request: Buffer) => respond(socket, request)).on("error", () => undefined);
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function check(bootstrap: string, ...flags: string[]) {
  return runIn({}, ["kafka", "broker-api-versions", "--bootstrap-server", bootstrap, ...flags]);
}

test("the check fails if the broker accepts a connection but never responds", async () => {
  const file = join(temporaryDirectory(), "client.properties");
  writeFileSync(file, "request.timeout.ms=20");
  const { exitCode, stderr } = await check(await listen(() => undefined), "--command-config", file);
  expect(exitCode).toBe(1);
  expect(stderr).toContain("no response within 20 ms");
});

test("the check fails if the listener speaks another protocol", async () => {
  const bootstrap = await listen((socket) => socket.write("HTTP/1.1 400 Bad Request\r\n\r\n"));
  const { exitCode, stderr } = await check(bootstrap);
  expect(exitCode).toBe(1);
  expect(stderr).toContain("Kafka's protocol");
});

test("one reachable bootstrap broker is enough, even if its advertised port is not", async () => {
  const brokers = [{ nodeId: 1, host: "127.0.0.1", port: 1, rack: null }];
  const reachable = await listen((socket, request) => {
    const { header } = openRequest(request.subarray(4));
    const response = { brokers, clusterId: null, topics: [] };
    socket.write(Buffer.concat(encodeResponse(apis.metadata, header, response)));
  });
  const { exitCode, stdout } = await check(`127.0.0.1:1,${reachable}`);
  expect(exitCode).toBe(0);
  expect(stdout).toMatch(/^127.0.0.1:1 \(id: 1 rack: null isFenced: false\) -> ERROR: .*REFUSED/);
});
