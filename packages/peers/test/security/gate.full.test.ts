import { status } from "@grpc/grpc-js";
import * as rpc from "../../src/rpc/index.ts";
import { nodeService, healthService, type Method } from "../../src/rpc/index.ts";
import { principalOf } from "@sordini/security";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { publicMessageBytesMax } from "../../src/limits.ts";
import { GrpcServer } from "../../src/server.ts";
import { Health } from "../../src/services/health.ts";
import { serving } from "../serving.ts";
import { frame, loginRequest, plainRequest, RawClient, servingSasl } from "./sasl-server.ts";

const loginPath = rpc.authenticationService.authenticate.path;
const { identify } = nodeService;

/** Every method that `rpc` defines, except for the login and the health service. */
const protectedMethods = [
  ...new Set(
    Object.entries(rpc)
      .filter(([name]) => name.endsWith("Service"))
      .filter(([, service]) => service !== rpc.authenticationService && service !== healthService)
      .flatMap(([, service]) => Object.values(service as Record<string, Method>)),
  ),
];

/** Returns a server with every service. Its handlers only record who has called them. */
function recordingServer() {
  const calls: string[] = [];
  const server = new GrpcServer();
  server.add(healthService, new Health().handlers());
  for (const method of protectedMethods) {
    const record = (origin: rpc.Origin) => void calls.push(String(principalOf(origin.identity)));
    const onCall = (_request: unknown, origin: rpc.Origin) => {
      record(origin);
      return {};
    };
    const onStream = (stream: rpc.ServerStream<Method>) => {
      record(stream);
      stream.end();
    };
    server.add({ method }, { method: (method.requestStream ? onStream : onCall) as never });
  }
  return { server, calls };
}

describe("before a login", () => {
  test("every method but the login and the health service is refused unread", async () => {
    const { server, calls } = recordingServer();
    const client = new RawClient((await servingSasl(server)).port);
    expect(protectedMethods.length).toBeGreaterThanOrEqual(15);
    for (const { path } of protectedMethods) {
      // The call sends no message, so only its headers can have caused the refusal.
      expect([path, await client.open(path).status]).toEqual([path, status.UNAUTHENTICATED]);
    }
    expect(calls).toEqual([]);
    expect(await client.call(healthService.check.path)).toBe(status.OK);

    expect(await client.logIn("alice")).toBe(status.OK);
    for (const { path } of protectedMethods) {
      expect([path, await client.call(path)]).toEqual([path, status.OK]);
    }
    expect(calls).toEqual(protectedMethods.map(() => "User:alice"));
  });

  test("S25: no other spelling of a path reaches a handler", async () => {
    const { server, calls } = recordingServer();
    const { port } = await servingSasl(server);
    const { path } = identify;
    const health = healthService.check.path;
    const spellings = [
      `/${path}`,
      `${path}/`,
      `${path}?${health}`,
      `${health}/..${path}`,
      `${health}/../..${path}`,
      `${loginPath}${path}`,
      `${health}?`,
      path.toLowerCase(),
      path.replace("I", "%49"),
      "/__proto__",
    ];
    const [anonymous, alice] = [new RawClient(port), new RawClient(port)];
    await alice.logIn("alice");
    for (const spelling of spellings) {
      expect(await anonymous.call(spelling)).toBe(status.UNAUTHENTICATED);
      expect(await alice.call(spelling)).toBe(status.UNIMPLEMENTED);
    }
    // HTTP/2 itself rejects a path without its leading slash.
    expect(await anonymous.call(path.slice(1))).not.toBe(status.OK);
    expect(calls).toEqual([]);
  });

  test("a connection gets only small messages", async () => {
    const client = new RawClient((await servingSasl(recordingServer().server)).port);
    const large = new Uint8Array(publicMessageBytesMax + 1);
    expect(await client.call(healthService.check.path, large)).toBe(status.RESOURCE_EXHAUSTED);
  });
});

test("a call has its connection's principal, whatever its address and headers say", async () => {
  const { server, calls } = recordingServer();
  const { port } = await servingSasl(server);
  const [alice, bob, anonymous] = [new RawClient(port), new RawClient(port), new RawClient(port)];
  await alice.logIn("alice");
  await bob.logIn("bob");
  const forged = bob.open(identify.path, { principal: "User:alice", identity: "User:alice" });
  forged.stream.end(frame(new Uint8Array(0)));
  await forged.status;
  await alice.call(identify.path);
  expect(await anonymous.call(identify.path)).toBe(status.UNAUTHENTICATED);
  expect(calls).toEqual(["User:bob", "User:alice"]);
});

test("a connection whose login has expired is refused every method", async () => {
  const listener = await servingSasl(recordingServer().server, { lifetimeMsMax: 60_000 });
  const client = new RawClient(listener.port);
  await client.logIn("alice");
  listener.advanceClock(60_000);
  for (const { path } of protectedMethods) {
    expect([path, await client.call(path)]).toEqual([path, status.UNAUTHENTICATED]);
  }
});

describe("a login", () => {
  const scramFirst = loginRequest({
    mechanism: "SCRAM-SHA-256",
    message: Buffer.from("n,,n=alice,r=abcdefghijklmnop"),
  });

  test("is not offered by a listener that only clients use", async () => {
    const listener = await servingSasl(new GrpcServer({ offersLogin: false }));
    expect(await new RawClient(listener.port).logIn("alice")).toBe(status.UNAUTHENTICATED);
    expect(listener.logins).toEqual([]);
  });

  test("with a wrong password closes the connection", async () => {
    const client = new RawClient((await servingSasl(new GrpcServer())).port);
    expect(await client.logIn("alice", "wrong")).toBe(status.FAILED_PRECONDITION);
    await client.closed;
  });

  test("excludes a second one, and closes the connection if it is abandoned", async () => {
    const listener = await servingSasl(new GrpcServer());
    const client = new RawClient(listener.port);
    const first = client.open(loginPath);
    await first.exchange(scramFirst);
    expect(await client.logIn("bob")).toBe(status.ABORTED);
    expect(listener.logins).toEqual([]);
    first.stream.close();
    await client.closed;
  });

  test("that does not wait for a response fails", async () => {
    const client = new RawClient((await servingSasl(recordingServer().server)).port);
    const call = client.open(loginPath);
    call.stream.end(Buffer.concat([frame(scramFirst), frame(plainRequest("bob", "bob-secret"))]));
    expect(await call.status).toBe(status.FAILED_PRECONDITION);
    await client.closed;
  });

  test("cannot change the principal, and the attempt ends the open streams", async () => {
    const client = new RawClient((await servingSasl(recordingServer().server)).port);
    await client.logIn("alice");
    const watch = client.open(healthService.watch.path);
    expect(await client.logIn("bob")).toBe(status.FAILED_PRECONDITION);
    expect(await watch.status).toBeNull();
  });

  test("fails on a listener without SASL, which keeps serving the connection", async () => {
    using listener = await serving(recordingServer().server);
    const client = new RawClient(listener.port);
    expect(await client.logIn("alice")).toBe(status.FAILED_PRECONDITION);
    expect(await client.call(identify.path)).toBe(status.OK);
  });

  test("S25: with malformed messages grants nothing and ends no process", async () => {
    const { server, calls } = recordingServer();
    const listener = await servingSasl(server);
    const bytes = fc.uint8Array({ maxLength: 40 });
    const words = [
      "n,,",
      "n=alice",
      ",r=x",
      "c=biws",
      ",p=AA==",
      "\0",
      "alice",
      "\u0001",
      "\ud83d",
    ];
    const text = fc.array(fc.constantFrom(...words)).map((parts) => Buffer.from(parts.join("")));
    const mechanism = fc.oneof(fc.constantFrom("PLAIN", "SCRAM-SHA-256"), fc.string());
    const request = fc.record({ mechanism, message: fc.oneof(bytes, text) }).map(loginRequest);
    const chunk = fc.oneof(bytes, bytes.map(frame), request.map(frame), request.map(frame));
    const isRefused = async (chunks: readonly Uint8Array[]): Promise<void> => {
      const client = new RawClient(listener.port);
      const login = client.open(loginPath);
      const call = client.call(identify.path);
      login.stream.end(Buffer.concat(chunks));
      expect(await login.status).not.toBe(status.OK);
      expect(await call).not.toBe(status.OK);
      client.session.destroy();
    };
    await fc.assert(fc.property(fc.array(chunk, { maxLength: 3 }), isRefused), {
      numRuns: 60,
    });
    expect(calls).toEqual([]);
    expect(listener.logins).not.toContain("success");
    expect(await new RawClient(listener.port).logIn("alice")).toBe(status.OK);
  });
});
