import { errorCode } from "@sordini/base";
import { apis } from "@sordini/wire";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { Brokers } from "../../src/cluster/brokers.ts";
import { Connections } from "../../src/cluster/connections.ts";
import { SordiniError, TimeoutError } from "../../src/errors.ts";
import type { SaslOptions } from "../../src/index.ts";
import { metadataMaxAgeMsDefault, pooledConnectionsMax } from "../../src/limits.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";
import { FakeListener } from "../fake/fake-listener.ts";

const timeoutMs = 60_000;
const metadataRequest = { api: apis.metadata, body: { topics: [] }, timeoutMs };

/** Starts a listener that reports `clusterId` in its metadata. */
async function listen(clusterId: string) {
  const listener = new FakeListener();
  onTestFinished(() => listener.close());
  listener.serve(apis.metadata, () => ({ clusterId, brokers: [], topics: [] }));
  await listener.listen();
  return Object.assign(listener, { host: "127.0.0.1" });
}

function brokersOf(bootstrap: readonly { host: string; port: number }[], sasl?: SaslOptions) {
  const runtime = systemRuntime({ connectTimeoutMs: timeoutMs });
  const connections = new Connections(runtime, {
    bootstrap,
    clientId: "test",
    sasl,
    requestTimeoutMs: timeoutMs,
  });
  onTestFinished(() => connections.close());
  return new Brokers({ bootstrap, connections, runtime, requestTimeoutMs: timeoutMs });
}

test("a new client whose login one broker refuses uses another", async () => {
  const listeners = [await listen("refusing"), await listen("reached")];
  for (const [index, listener] of listeners.entries()) {
    listener.serve(apis.saslHandshake, () => ({ errorCode: 0, mechanisms: ["PLAIN"] }));
    listener.serve(apis.saslAuthenticate, () => ({
      errorCode: errorCode(index === 0 ? "SASL_AUTHENTICATION_FAILED" : "NONE"),
      errorMessage: null,
      authBytes: new Uint8Array(),
    }));
  }
  const brokers = brokersOf(listeners, { mechanism: "plain", username: "a", password: "b" });
  expect(await brokers.request(apis.metadata, { topics: [] })).toMatchObject({
    clusterId: "reached",
  });
});

// An unregistered broker serves neither producer ids nor metadata. If each failure rotated the
// client, two concurrent failures would bring it back to the same broker.
test("a rejected call tries another broker even if a concurrent call already rotated", async () => {
  const brokers = brokersOf([1, 2].map((port) => ({ host: "h", port })));
  const requested: number[] = [];
  const send = async ({ port }: { port: number }): Promise<void> => {
    if (requested.push(port) === 1) brokers.rotate();
    if (port === 1) throw new SordiniError("COORDINATOR_LOAD_IN_PROGRESS", "none");
  };
  await brokers.withAnyBroker(send, { isReadOnly: true });
  expect(requested).toEqual([1, 2]);
});

test("the connection to a broker is closed once it has left and its calls have ended", async () => {
  const [bootstrap, idle, busy] = [await listen("a"), await listen("a"), await listen("a")];
  const brokers = brokersOf([bootstrap]);
  for (const each of [bootstrap, idle]) await brokers.connections.request(each, metadataRequest);
  const inFlight = brokers.connections.request(busy, metadataRequest);
  brokers.setBrokers([]);
  await inFlight;
  const counts = () => [bootstrap, idle, busy].map(({ sockets }) => sockets.size);
  await expect.poll(counts).toEqual([1, 0, 1]);
  brokers.setBrokers([]);
  await expect.poll(counts).toEqual([1, 0, 0]);
});

test("slow requests use a bounded number of connections, and do not delay metadata", async () => {
  const listener = await listen("a");
  const released = Promise.withResolvers<void>();
  listener.serve(apis.listGroups, () =>
    released.promise.then(() => ({ errorCode: 0, groups: [] })),
  );
  const { connections } = brokersOf([listener]);
  const slow = Array.from({ length: 50 }, () =>
    connections.request(listener, { api: apis.listGroups, body: {}, timeoutMs }),
  );
  await connections.request(listener, metadataRequest);
  released.resolve();
  await Promise.all(slow);
  expect(listener.sockets.size).toBe(pooledConnectionsMax + 1);
});

test.each([true, false])("only Sordini (%s) reports a lost quorum", async (isSordini) => {
  const listener = Object.assign(await listen("a"), { isSordini });
  const cluster = { errorCode: 0, errorMessage: null, clusterId: "a", brokers: [] };
  listener.serve(apis.describeCluster, () => ({ ...cluster, controllerId: -1 }));
  listener.serve(apis.listGroups, () => new Promise<never>(() => undefined));
  const { connections } = brokersOf([listener]);
  const body = { includeClusterAuthorizedOperations: false };
  await connections.request(listener, { api: apis.describeCluster, body, timeoutMs });
  const silent = connections.request(listener, { api: apis.listGroups, body: {}, timeoutMs: 50 });
  await expect(silent).rejects.toThrow(isSordini ? "quorum may be lost" : "did not respond");
});

describe("a client whose only bootstrap broker leaves", () => {
  const read = { isReadOnly: true, retryMs: 0 };
  const listGroups = (brokers: Brokers) => brokers.request(apis.listGroups, {}, read);

  /** Starts three brokers. Metadata responses list `cluster.listed`, initially two of them. */
  async function start() {
    const all = [await listen("a"), await listen("a"), await listen("a")] as const;
    const cluster = { listed: all.slice(0, 2), skippedMs: 0 };
    for (const each of all) {
      each.serve(apis.metadata, () => ({
        clusterId: "a",
        brokers: cluster.listed.map(({ host, port }, nodeId) => ({ nodeId, host, port })),
        topics: [],
      }));
      each.serve(apis.listGroups, () => ({ errorCode: 0, groups: [] }));
      each.serve(apis.deleteGroups, () => ({ results: [] }));
    }
    const brokers = brokersOf([all[0]]);
    const { clock } = brokers.runtime;
    const monotonicMs = clock.monotonicMs.bind(clock);
    vi.spyOn(clock, "monotonicMs").mockImplementation(() => monotonicMs() + cluster.skippedMs);
    return { all, cluster, brokers };
  }

  // An admin client that knows only its bootstrap broker would hang once that broker is retired.
  test.each([
    ["a change", (brokers: Brokers) => brokers.request(apis.deleteGroups, { groupsNames: [] })],
    ["a read", listGroups],
  ])("goes on if its first call was %s", async (_, call) => {
    const { all, brokers } = await start();
    await call(brokers);
    all[0].close();
    await expect(listGroups(brokers)).resolves.toMatchObject({ groups: [] });
  });

  test("knows a broker that was added later, although it never asks for metadata", async () => {
    const { all, cluster, brokers } = await start();
    await listGroups(brokers);
    cluster.listed = [all[0], all[2]];
    cluster.skippedMs += metadataMaxAgeMsDefault;
    await listGroups(brokers);
    for (const each of all.slice(0, 2)) each.close();
    await expect(listGroups(brokers)).resolves.toMatchObject({ groups: [] });
  });

  test.each([
    ["no broker", 0],
    ["only the one that left", 1],
  ])("goes on after a starting broker has listed %s", async (_, count) => {
    const { all, cluster, brokers } = await start();
    await brokers.fetchLive({});
    all[0].close();
    cluster.listed = all.slice(0, count);
    await brokers.fetchLive({});
    await expect(listGroups(brokers)).resolves.toMatchObject({ groups: [] });
  });
});

test("a read succeeds on a broker that cannot list the brokers yet", async () => {
  const listener = await listen("a");
  listener.serve(apis.listGroups, () => {
    listener.serve(apis.metadata, () => new Promise<never>(() => undefined));
    return { errorCode: 0, groups: [] };
  });
  const groups = brokersOf([listener]).request(apis.listGroups, {}, { isReadOnly: true });
  await expect(groups).resolves.toMatchObject({ groups: [] });
});

test.each([
  ["another broker if that one is frozen", true],
  ["the same broker if it still responds", false],
])("after a change has timed out, the next one uses %s", async (_, isFrozen) => {
  const [first, second] = [await listen("a"), await listen("a")];
  const brokers = brokersOf([first, second]);
  const requested: number[] = [];
  const send = async ({ port }: { port: number }): Promise<void> => {
    if (requested.push(port) > 1) return;
    if (isFrozen) first.serve(apis.metadata, () => new Promise<never>(() => undefined));
    throw new TimeoutError("The change took too long");
  };
  await expect(brokers.withAnyBroker(send)).rejects.toThrow(TimeoutError);
  await brokers.withAnyBroker(send);
  expect(requested).toEqual([first.port, (isFrozen ? second : first).port]);
});
