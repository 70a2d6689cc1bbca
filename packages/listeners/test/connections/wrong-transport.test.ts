import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { callUnary, healthService, openChannel, toCallError } from "@sordini/peers/rpc";
import { expect, onTestFinished, test } from "vitest";
import { refusePlaintext, refuseTls } from "../../src/connections/wrong-transport.ts";

test.each([
  ["tlsRequired", false, refusePlaintext],
  ["tlsUnsupported", true, (socket: Socket) => refuseTls(socket, socket.read() as Buffer)],
])("a gRPC client on the wrong transport learns %s", async (problem, tls, refuse) => {
  const server = createServer((socket) => {
    socket.on("error", () => undefined).once("readable", () => refuse(socket));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const client = openChannel({ host: "127.0.0.1", port }, { security: { tls } });
  onTestFinished(() => {
    client.close();
    server.close();
  });
  const error = await callUnary(client, { method: healthService.check, request: {} }).then(
    () => null,
    toCallError,
  );
  expect([error?.securityProblem, error?.kind]).toEqual([problem, "unreachable"]);
});
