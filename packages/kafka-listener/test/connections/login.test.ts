import { Budget, errorCode, FairScheduler, type Timers } from "@sordini/base";
import type { BrokerApi, RequestContext } from "@sordini/broker";
import { plaintextIdentity } from "@sordini/security";
import { SaslListener } from "@sordini/security/sasl";
import { type Api, apis, decodeResponse, encodeRequest } from "@sordini/wire";
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { handlers } from "../../src/handlers/handlers.ts";
import { createRequestBudgets, KafkaServer } from "../../src/server.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const silent = (): void => undefined;
const log = { debug: silent, info: silent, warn: silent, error: silent };
const clock = { monotonicMs: () => performance.now(), wallMs: () => Date.now() };
const timers: Timers = {
  after: (delayMs, callback) => {
    const timer = setTimeout(callback, delayMs);
    return { cancel: () => clearTimeout(timer) };
  },
  soon: (callback) => void setTimeout(callback),
};
const lifetimeMs = 5_000;
const failureDelayMs = 100;
const listener = "OUTSIDE";

const passwords = new Map([
  ["alice", "secret"],
  ["bob", "secret"],
]);
const sasl = await SaslListener.create(
  {
    listener,
    mechanisms: [
      { mechanism: "PLAIN", passwords, nodeSecret: null },
      { mechanism: "SCRAM-SHA-256", nodeSecret: null },
    ],
    lifetimeMsMax: lifetimeMs,
    failureDelayMs,
  },
  {
    users: null,
    saltKey: Buffer.from("cluster"),
    audit: { record: silent },
    log,
    clock,
    timers,
    // The thread pool is not controlled by fake timers.
    crypto: {
      randomBytes: (count) => new Uint8Array(count),
      saltPassword: () => Promise.resolve(new Uint8Array(32)),
    },
  },
);

/** Returns a broker that records every use but those that ApiVersions and flow control need. */
function recordingBroker() {
  const used: string[] = [];
  const principals: string[] = [];
  const cluster = { metadataVersion: 1, transactionVersion: 0, metadataOffset: 0 };
  const allowed = {
    canAccept: () => true,
    canAuthorize: () => true,
    metadata: { topicCount: 0 },
    describeCluster: () => Promise.resolve(cluster),
  };
  const listGroups = async (_: unknown, { caller }: RequestContext) => {
    principals.push(caller.principal);
    await new Promise((resolve) => setTimeout(resolve, 50));
    return [];
  };
  const broker = new Proxy(allowed, {
    get(target, name: string) {
      if (name in target) return target[name as keyof typeof target];
      used.push(name);
      return listGroups;
    },
  });
  return { broker: broker as unknown as BrokerApi, used, principals };
}

function connect({ usesSasl = true, closesItsSide = true } = {}) {
  const budget = () => new Budget<object>({ total: 1 << 25 });
  const inbound = new FairScheduler<object | string>({ timers });
  const budgets = { received: budget(), unread: budget(), ...createRequestBudgets(), inbound };
  const limits = { requestBytesMax: 1 << 25, idleMsMax: 600_000 };
  const server = new KafkaServer({ listener, log, budgets, clock, timers, ...limits });
  const { broker, used, principals } = recordingBroker();
  server.open(broker);
  let output = Buffer.alloc(0);
  const destroy = (): void => {
    if (!client.isOpen) return;
    client.isOpen = false;
    session.closed();
    connection.closed();
    server.close();
  };
  const end = (): void => {
    client.hasEnded = true;
    if (closesItsSide) destroy();
  };
  // As on a socket, bytes are lost if the connection closes before they have been sent.
  const write = (bytes: Uint8Array, sent: () => void) =>
    setTimeout(() => {
      if (client.isOpen) output = Buffer.concat([output, bytes]);
      sent();
    });
  const session = sasl.open({ address: "a:1", close: destroy });
  const connection = server.serve({
    transport: { write, end, destroy, cork: silent, uncork: silent, pause: silent, resume: silent },
    address: "a:1",
    identity: { ...plaintextIdentity, sasl: usesSasl ? session : null },
    onIdle: (isIdle) => session.setIdle(isIdle),
  });
  const client = {
    isOpen: true,
    hasEnded: false,
    /** Sends all frames at once, and returns the frames that arrive within half a second. */
    async send(...frames: readonly Uint8Array[]): Promise<Buffer[]> {
      connection.receive(Buffer.concat(frames));
      await vi.advanceTimersByTimeAsync(500);
      const received: Buffer[] = [];
      for (; output.length > 0; output = output.subarray(4 + output.readInt32BE())) {
        received.push(output.subarray(4, 4 + output.readInt32BE()));
      }
      return received;
    },
  };
  return Object.assign(client, { used, principals, session, budgets, destroy });
}

let lastCorrelationId = 0;

function request(api: Api, apiVersion: number, body: object = {}): Buffer {
  const header = { apiVersion, correlationId: ++lastCorrelationId, clientId: "test" };
  return Buffer.concat(encodeRequest(api, header, body as never));
}

function framed(body: Uint8Array | string, length = Buffer.byteLength(body)): Buffer {
  const frame = Buffer.concat([Buffer.alloc(4), Buffer.from(body)]);
  frame.writeInt32BE(length);
  return frame;
}

const credentials = "\0alice\0secret";
const handshake = (version = 1, mechanism = "PLAIN") =>
  request(apis.saslHandshake, version, { mechanism });
const authenticate = (message = credentials, version = 1) =>
  request(apis.saslAuthenticate, version, { authBytes: Buffer.from(message) });
const listGroups = () => request(apis.listGroups, 0);

function decode<A extends Api>(api: A, version: number, frame: Buffer | undefined) {
  return decodeResponse(api, version, frame ?? Buffer.alloc(0)).response;
}

test.each([0, 1, 2])("after SaslAuthenticate v%i, requests have the principal", async (version) => {
  const client = connect();
  const [versions, mechanisms, login, groups] = await client.send(
    request(apis.apiVersions, 0),
    handshake(),
    authenticate(credentials, version),
    listGroups(),
  );
  expect(decode(apis.apiVersions, 0, versions).errorCode).toBe(0);
  expect(decode(apis.saslHandshake, 1, mechanisms).mechanisms).toEqual(["PLAIN", "SCRAM-SHA-256"]);
  expect(decode(apis.saslAuthenticate, version, login)).toMatchObject({
    errorCode: 0,
    sessionLifetimeMs: version === 0 ? 0 : lifetimeMs,
  });
  expect(decode(apis.listGroups, 0, groups).errorCode).toBe(0);
  expect(client.principals).toEqual(["User:alice"]);
});

test("only ApiVersions and the two SASL requests are public", () => {
  const keys = [...handlers.values()].filter(({ isPublic }) => isPublic).map(({ api }) => api.key);
  expect(keys).toEqual([17, 18, 36]);
});

test.each([
  ["before the handshake", () => []],
  ["after the handshake", () => [handshake()]],
  ["halfway through SCRAM", () => [handshake(1, "SCRAM-SHA-256"), authenticate("n,,n=a,r=b")]],
])("every other request closes the connection without a response %s", async (_, prelude) => {
  for (const { api, versions, isPublic } of handlers.values()) {
    if (isPublic) continue;
    const client = connect();
    await client.send(...prelude());
    expect(await client.send(request(api, versions[1]))).toEqual([]);
    expect([api.name, client.isOpen, client.used]).toEqual([api.name, false, []]);
  }
});

test("a listener without SASL responds with ILLEGAL_SASL_STATE, and stays usable", async () => {
  const client = connect({ usesSasl: false });
  const [first, second] = await client.send(handshake(0), authenticate(), listGroups());
  expect(decode(apis.saslHandshake, 0, first).errorCode).toBe(34);
  expect(decode(apis.saslAuthenticate, 1, second).errorCode).toBe(34);
  expect(client.principals).toEqual(["User:ANONYMOUS"]);
});

test("a failed login half-closes the connection, and destroys it only later", async () => {
  const client = connect({ closesItsSide: false });
  expect(await client.send(handshake(), authenticate("\0alice\0guess"))).toHaveLength(2);
  expect(await client.send(request(apis.apiVersions, 0))).toEqual([]);
  expect(client).toMatchObject({ hasEnded: true, isOpen: true });
  await vi.advanceTimersByTimeAsync(2_000);
  expect(client.isOpen).toBe(false);
});

test("an unknown mechanism gets the list of mechanisms before the connection closes", async () => {
  const client = connect();
  const [response] = await client.send(handshake(1, "GSSAPI"));
  expect(decode(apis.saslHandshake, 1, response)).toEqual({
    errorCode: errorCode("UNSUPPORTED_SASL_MECHANISM"),
    mechanisms: ["PLAIN", "SCRAM-SHA-256"],
  });
  expect(client.isOpen).toBe(false);
});

test.each([
  ["a wrong password", () => [handshake(), authenticate("\0alice\0guess")], 58],
  ["an empty message", () => [handshake(), authenticate("")], 58],
  ["no handshake", () => [authenticate()], 34],
  [
    "re-authenticating as another user",
    () => [handshake(), authenticate(), handshake(), authenticate("\0bob\0secret")],
    58,
  ],
])("the error for %s is sent before the connection closes", async (_, frames, code) => {
  const client = connect();
  const responses = await client.send(...frames());
  expect(decode(apis.saslAuthenticate, 1, responses.at(-1)).errorCode).toBe(code);
  expect(client.isOpen).toBe(false);
});

test("requests that are sent behind a wrong password are not served", async () => {
  const client = connect();
  await client.send(handshake(), authenticate("\0a\0b"), handshake(), authenticate(), listGroups());
  expect([client.isOpen, client.used]).toEqual([false, []]);
});

test("after SaslHandshake v0, the messages are raw frames", async () => {
  const client = connect();
  const [, reply] = await client.send(handshake(0), framed(credentials), listGroups());
  expect(reply).toHaveLength(0);
  expect(client.principals).toEqual(["User:alice"]);

  const scram = connect();
  const [, challenge] = await scram.send(handshake(0, "SCRAM-SHA-256"), framed("n,,n=a,r=b"));
  expect(String(challenge)).toMatch(/^r=b.+,i=4096$/);
  expect(await scram.send(listGroups())).toEqual([]);
  expect([scram.isOpen, scram.used]).toEqual([false, []]);
});

test("a version of SaslHandshake that does not exist closes the connection", async () => {
  const client = connect();
  const frame = handshake();
  frame.writeInt16BE(2, 6);
  expect(await client.send(frame)).toEqual([]);
  expect(client.isOpen).toBe(false);
});

test("S5: a huge count or length before a login closes the connection", async () => {
  const header = "00240002000000010000";
  for (const body of ["ffffffff07", "00ffffffff07", "0001ffffffff07", "0100ffffffff07"]) {
    const client = connect();
    expect(await client.send(framed(Buffer.from(header + body, "hex")))).toEqual([]);
    expect(client.isOpen).toBe(false);
  }
});

test.each([
  [0, () => framed(credentials)],
  [1, () => authenticate()],
])("S19: a login after SaslHandshake v%i expires", async (version, message) => {
  const client = connect();
  await client.send(handshake(version), message());
  await vi.advanceTimersByTimeAsync(10 * lifetimeMs);
  expect(client.isOpen).toBe(true);
  expect(await client.send(listGroups())).toEqual([]);
  expect([client.isOpen, client.used]).toEqual([false, []]);
});

test("S19: responses stay in order through a re-authentication", async () => {
  const client = connect();
  await client.send(handshake(), authenticate());
  await vi.advanceTimersByTimeAsync(lifetimeMs - 1_000);
  const frames = [listGroups(), handshake(), listGroups(), authenticate(), listGroups()];
  const responses = await client.send(...frames);
  expect(responses.map((each) => each.readInt32BE())).toEqual(
    frames.map((each) => each.readInt32BE(8)),
  );
  await vi.advanceTimersByTimeAsync(lifetimeMs / 2);
  expect(await client.send(listGroups())).toHaveLength(1);
  expect(new Set(client.principals)).toEqual(new Set(["User:alice"]));
});

test("no frames crash the listener, log in or reach the broker without a password", async () => {
  const valid = fc.oneof(
    fc.constantFrom(...handlers.values()).map(({ api, versions }) => request(api, versions[1])),
    fc.integer({ min: 0, max: 4 }).map((version) => request(apis.apiVersions, version)),
    fc.string().map((text) => authenticate(text, text.length % 3)),
    fc.constantFrom("\0alice\0", "\0alice\0x", "n,,n=alice,r=a").map((text) => authenticate(text)),
  );
  const opening = fc
    .tuple(fc.constantFrom(0, 1), fc.constantFrom("PLAIN", "SCRAM-SHA-256"))
    .map(([version, mechanism]) => handshake(version, mechanism));
  const corrupted = fc
    .tuple(fc.oneof(valid, opening), fc.nat(), fc.uint8Array({ minLength: 1, maxLength: 5 }))
    .map(([frame, position, bytes]) => {
      const copy = Buffer.from(frame);
      Buffer.from(bytes).copy(copy, position % copy.length);
      return copy;
    });
  const garbage = fc.uint8Array().map((bytes) => framed(bytes));
  const rest = fc.array(fc.oneof(valid, opening, corrupted, garbage), { maxLength: 4 });
  await fc.assert(
    fc.property(fc.array(opening, { maxLength: 1 }), rest, async (first, frames) => {
      const client = connect();
      await client.send(...first, ...frames);
      expect([client.session.login, client.used]).toEqual([null, []]);
      client.destroy();
    }),
    { numRuns: 600 },
  );
});
