import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { GrpcServer } from "@sordini/grpc-listener";
import { CallError, connectionService, type Origin, openChannel } from "@sordini/rpc";
import { plaintextIdentity } from "@sordini/security";
import { expect, onTestFinished, test, vi } from "vitest";
import { systemTimers } from "@sordini/platform/system";
import { DelegatedConnection } from "../../src/delegation/delegated-connection.ts";
import { SharedChannels } from "../../src/delegation/shared-channels.ts";

/** Serves `server` on a port, and returns a function that calls it on behalf of a principal. */
async function serve(server: GrpcServer) {
  const onConnection = vi.fn();
  const listener = createServer((stream) => {
    onConnection();
    server.serve({ stream, identity: plaintextIdentity, onIdle: () => undefined });
  }).listen(0, "127.0.0.1");
  await once(listener, "listening");
  const target = { nodeId: 1, host: "127.0.0.1", port: (listener.address() as AddressInfo).port };
  const channels = new SharedChannels((endpoint) => openChannel(endpoint), systemTimers);
  onTestFinished(() => {
    channels.close();
    server.close();
    listener.close();
  });
  const routeTo = () => ({ target, token: "token" });
  const callAs = (principal: string) => {
    const user = { principal, address: "192.0.2.1:1", listener: "HTTP", clientId: "" };
    const connection = new DelegatedConnection(target, { user, channels, routeTo });
    return connection.unary(connectionService.listConnections, {}, { timeoutMs: 10_000 });
  };
  return { callAs, onConnection };
}

test("a broker that does not know delegation refuses the call instead of running it", async () => {
  const server = new GrpcServer();
  const listConnections = vi.fn(() => ({}));
  server.add(connectionService, { listConnections });
  const { callAs } = await serve(server);
  await expect(callAs("User:ada")).rejects.toMatchObject({ kind: "unknownMethod" });
  expect(listConnections).not.toHaveBeenCalled();
});

test("a refused token is an error that the SDK retries", async () => {
  const server = new GrpcServer();
  server
    .withDelegation(() => "wrong token")
    .add(connectionService, { listConnections: () => ({}) });
  const { callAs } = await serve(server);
  const error = await callAs("User:ada").catch((caught: unknown) => caught);
  expect(error).toBeInstanceOf(CallError);
  expect(error).toMatchObject({
    kind: "unreachable",
    message: expect.stringContaining("wrong token"),
  });
});

test("the slow calls of one user do not delay another user on the same connection", async () => {
  const server = new GrpcServer({ isForPeers: true });
  const slow = Promise.withResolvers<object>();
  const listConnections = vi.fn((_: unknown, { principal }: Origin) =>
    principal === "User:slow" ? slow.promise : {},
  );
  server.withDelegation(() => null).add(connectionService, { listConnections });
  const { callAs, onConnection } = await serve(server);
  const slowCalls = Array.from({ length: 40 }, () => callAs("User:slow"));
  await expect.poll(() => listConnections.mock.calls.length).toBe(16);
  await callAs("User:ada");
  expect(listConnections).toHaveBeenCalledTimes(17);
  expect(onConnection).toHaveBeenCalledOnce();
  slow.resolve({});
  await Promise.all(slowCalls);
});
