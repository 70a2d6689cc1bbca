import { errorCode } from "@sordini/base";
import { apis } from "@sordini/wire";
import { expect, onTestFinished, test } from "vitest";
import { ClusterClient } from "../../src/api/cluster-client.ts";
import type { Admin } from "../../src/index.ts";
import type { Sockets } from "../../src/runtime/sockets.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";

/** The client's time runs this much faster than real time. */
const speed = 40;

/** Starts two brokers with topic `t`, and a client whose connections the test can disturb. */
async function setUp({ connectMs = 0, responseMs = 0, requestTimeoutMs = 30_000 } = {}) {
  const cluster = await FakeCluster.start(2);
  cluster.createTopic("t", 2);
  const real = systemRuntime({ connectTimeoutMs: 60_000 });
  const after = (ms: number, callback: () => void) => real.timers.after(ms / speed, callback);
  const clock = { ...real.clock, monotonicMs: () => real.clock.monotonicMs() * speed };
  const opened: { isDropped: boolean }[] = [];
  const frozenPorts = new Set<number>();
  const sockets: Sockets = {
    connect(address, handlers) {
      const state = { isDropped: false };
      opened.push(state);
      const socket = real.sockets.connect(address, {
        ...handlers,
        onConnected: () => after(connectMs, () => handlers.onConnected()),
        onData(chunk) {
          const copy = Uint8Array.from(chunk);
          after(responseMs, () => handlers.onData(copy));
        },
      });
      return {
        close: () => socket.close(),
        write(parts, onWritten) {
          if (!state.isDropped && !frozenPorts.has(address.port)) socket.write(parts, onWritten);
        },
      };
    },
  };
  const runtime = { ...real, clock, timers: { ...real.timers, after }, sockets };
  const client = new ClusterClient({ bootstrap: cluster.bootstrap, requestTimeoutMs }, runtime);
  onTestFinished(async () => {
    await client.close({ timeoutMs: 0 });
    cluster.close();
  });
  for (const { listener } of cluster.brokers) {
    const partitions = [{ partitionIndex: 0, committedOffset: 5, metadata: "", errorCode: 0 }];
    // Like Redpanda in 2024, these brokers lack version 8.
    listener.serve(apis.offsetFetch, () => ({ topics: [{ name: "t", partitions }] }), 7);
  }
  return { cluster, client, admin: client.admin(), opened, frozenPorts };
}

/** With this timeout, a test can pass only if the client does not wait for it. */
const endless = { requestTimeoutMs: 1e9 };

const calls: Record<string, (admin: Admin, name: string) => Promise<unknown[]>> = {
  "a read from any broker": (admin) => admin.describeTopics(["t"]),
  "a read from a leader": (admin) => admin.listOffsets([{ topic: "t", partition: 1 }], "latest"),
  "a read from a coordinator": (admin) => admin.listGroupOffsets("g"),
  "a change": (admin, name) => admin.createTopics([{ name, partitions: 1 }]),
};

test("the defaults work if connecting takes 5 s and every response 3 s", async () => {
  const { client, admin } = await setUp({ connectMs: 5_000, responseMs: 3_000 });
  const [record] = await Promise.all([
    client.consumer({ from: "earliest" }).subscribe(["t"]).next(),
    client.producer().send("t", { value: "x" }),
    ...Object.values(calls).map((call) => call(admin, "new")),
  ]);
  expect(record.value).toMatchObject({ offset: 0 });
});

test.each(Object.entries(calls))("%s survives silently dropped connections", async (_, call) => {
  const { admin, opened } = await setUp(endless);
  await call(admin, "first");
  for (const socket of opened) socket.isDropped = true;
  expect(await call(admin, "second")).toHaveLength(1);
});

test("a call leaves a frozen leader once another broker names its successor", async () => {
  const { cluster, admin, frozenPorts } = await setUp(endless);
  await admin.listOffsets(["t"], "latest");
  frozenPorts.add(cluster.broker(0).port);
  cluster.moveLeader("t", 0, 1);
  expect(await admin.listOffsets(["t"], "latest")).toHaveLength(2);
});

test("a call to silent brokers fails at its deadline, and names them", async () => {
  const { cluster, admin, frozenPorts } = await setUp({ requestTimeoutMs: 5_000 });
  for (const { port } of cluster.brokers) frozenPorts.add(port);
  await expect(admin.listTopics()).rejects.toThrow(/within 5\.0 s: 127\S+ did not .*; 127/);
});

test("all calls of a client share one backoff for each address", async () => {
  const { cluster, admin, opened } = await setUp({ requestTimeoutMs: 10_000 });
  cluster.close();
  const failing = Array.from({ length: 10 }, () => admin.listTopics());
  await Promise.all(failing.map((call) => expect(call).rejects.toThrow("ECONNREFUSED")));
  // Without the backoff, each call would try each address a hundred times.
  expect(opened.length).toBeLessThan(200);
});

test("a change sends only the items with a transient error again", async () => {
  const { cluster, admin } = await setUp(endless);
  const requests: (readonly string[])[] = [];
  for (const { listener } of cluster.brokers) {
    listener.serve(apis.deleteTopics, ({ topicNames }) => {
      const error = errorCode(requests.push(topicNames) < 3 ? "KAFKA_STORAGE_ERROR" : "NONE");
      return {
        responses: topicNames.map((name) => ({ name, errorCode: name === "b" ? error : 0 })),
      };
    });
  }
  await admin.deleteTopics(["a", "b"]);
  expect(requests).toEqual([["a", "b"], ["b"], ["b"]]);
});

test("a topic with an error is not listed as having no partitions", async () => {
  const { cluster, admin } = await setUp(endless);
  const describe = cluster.describe.bind(cluster);
  cluster.describe = (brokerId, request) => {
    const response = describe(brokerId, request);
    const failed = { errorCode: errorCode("UNKNOWN_SERVER_ERROR"), partitions: [] };
    for (const topic of response?.topics ?? []) Object.assign(topic, failed);
    return response;
  };
  await expect(admin.listTopics()).rejects.toMatchObject({ code: "UNKNOWN_SERVER_ERROR" });
});
