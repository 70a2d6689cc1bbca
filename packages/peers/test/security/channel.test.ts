import { once } from "node:events";
import type { Client, ServiceError } from "@grpc/grpc-js";
import {
  callUnary,
  controllerService,
  openChannel,
  openStream,
  raftService,
  toCallError,
} from "../../src/rpc/index.ts";
import { principalOf, type SaslOptions, type Secret } from "@sordini/security";
import { expect, onTestFinished, test } from "vitest";
import { GrpcServer } from "../../src/server.ts";
import { passwordOf, servingSasl } from "./sasl-server.ts";

// Tests `openChannel` against the real server and the real SASL session.

const { forward } = controllerService;

/** Starts a server that responds with the caller's principal, and echoes on Raft streams. */
async function start(options: { readonly lifetimeMsMax?: number } = {}) {
  const received: string[] = [];
  const server = new GrpcServer();
  server.add(
    { forward },
    {
      forward: ({ clusterId }, { identity }) => {
        received.push(clusterId);
        return { reply: Buffer.from(String(principalOf(identity))) };
      },
    },
  );
  server.add(raftService, { deliver: (stream) => stream.on("data", () => stream.write({})) });
  const listener = await servingSasl(server, options);
  const open = (sasl?: SaslOptions): Client => {
    const client = openChannel({ host: "127.0.0.1", port: listener.port }, { security: { sasl } });
    onTestFinished(() => client.close());
    return client;
  };
  return { ...listener, received, open };
}

function plain(username: string, password: Secret = passwordOf(username)): SaslOptions {
  return { mechanism: "plain", username, password };
}

/** Resolves to the principal that the server saw, or to the CallError. */
function call(client: Client, { label = "t", timeoutMs = 10_000 } = {}) {
  const options = { deadline: Date.now() + timeoutMs };
  return callUnary(client, { method: forward, request: { clusterId: label }, options }).then(
    ({ reply }) => Buffer.from(reply).toString(),
    (error: ServiceError) => toCallError(error),
  );
}

test("calls wait for one login, and keep their order and their deadlines", async () => {
  const { open, received, logins } = await start();
  const password = Promise.withResolvers<string>();
  const sasl = { ...plain("alice", () => password.promise), mechanism: "scram-sha-256" };
  const client = open(sasl as SaslOptions);
  const early = ["a", "b", "c"].map((label) => call(client, { label }));
  expect(await call(client, { label: "late", timeoutMs: 50 })).toMatchObject({ kind: "timedOut" });
  const later = ["d", "e"].map((label) => call(client, { label }));
  password.resolve(passwordOf("alice"));
  expect(await Promise.all([...early, ...later])).toEqual(Array(5).fill("User:alice"));
  expect(received).toEqual(["a", "b", "c", "d", "e"]);
  expect(logins).toEqual(["success"]);
});

test("channels with different credentials never share a connection", async () => {
  const { port, open, sockets } = await start();
  const grpcOptions = { "grpc.use_local_subchannel_pool": 0 };
  for (const name of ["alice", "bob"]) {
    const security = { sasl: plain(name) };
    const client = openChannel({ host: "127.0.0.1", port }, { security, grpcOptions });
    onTestFinished(() => client.close());
    expect(await call(client)).toBe(`User:${name}`);
  }
  const refused = { kind: "unreachable", securityProblem: "saslRequired" };
  expect(await call(open())).toMatchObject(refused);
  expect(sockets).toHaveLength(3);
});

test("a new connection logs in again", async () => {
  const { open, sockets, logins } = await start();
  const client = open(plain("alice"));
  await call(client);
  sockets[0]?.destroy();
  await expect.poll(() => call(client), { timeout: 10_000 }).toBe("User:alice");
  expect(logins).toEqual(["success", "success"]);
});

test("a failed login sends no call, and the next call tries again", async () => {
  const { open, received } = await start();
  const secrets = [() => Promise.reject(new Error("the vault is sealed")), () => "wrong"];
  const client = open(plain("alice", () => secrets.shift()?.() ?? passwordOf("alice")));
  expect(await call(client)).toMatchObject({
    kind: "unreachable",
    securityProblem: "secretUnavailable",
    message: "the client could not get its password (the vault is sealed)",
  });
  expect(await call(client)).toMatchObject({ kind: "unreachable", securityProblem: "loginFailed" });
  expect(received).toEqual([]);
  expect(await call(client)).toBe("User:alice");
});

test("a call that finds its login expired was not executed, and may be retried", async () => {
  const { open, advanceClock, received, sockets } = await start({ lifetimeMsMax: 60_000 });
  const client = open(plain("alice"));
  await call(client, { label: "first" });
  advanceClock(60_000);
  const refused = await call(client, { label: "second" });
  expect(refused).toMatchObject({ kind: "unreachable", securityProblem: null });
  expect(await call(client, { label: "second" })).toBe("User:alice");
  expect(received).toEqual(["first", "second"]);
  expect(sockets).toHaveLength(1);
});

test("a login is renewed on its connection, and an open stream continues", async () => {
  const { open, logins, sockets } = await start({ lifetimeMsMax: 1_400 });
  const stream = openStream(open(plain("alice")), raftService.deliver);
  const echo = async (): Promise<void> => {
    stream.write({});
    await once(stream, "data");
  };
  await echo();
  await expect.poll(() => logins, { timeout: 10_000 }).toEqual(["success", "success"]);
  await echo();
  expect(sockets).toHaveLength(1);
  stream.on("error", () => undefined).cancel();
});
