import { isFailure } from "@sordini/base";
import { applyBatch, type MetadataRecord } from "@sordini/metadata";
import { encodeProducers } from "@sordini/replication";
import { FileError } from "@sordini/storage";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { partitionUpdatesPerTickMax } from "../src/limits.ts";
import { PartitionManager } from "../src/lifecycle/partition-manager.ts";
import { ReplicaLogs } from "../src/maintenance/replica-logs.ts";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { ScriptedController } from "./scripted-controller.ts";

const dataFiles = (cluster: TestCluster, id: number, topicId: string) =>
  cluster.disks
    .get(id)!
    .paths()
    .filter((path) => path.includes(topicId));

const segmentOf = (cluster: TestCluster, id: number, topicId: string) =>
  dataFiles(cluster, id, topicId).find((path) => path.endsWith(".log"))!;

/** Returns the metadata records of a new topic with one replica. */
function oneReplicaOn(brokerId: number): MetadataRecord[] {
  const topicId = "AAAAAAAAAAAAAAAAAAAAbA";
  const state = { replicas: [brokerId], isr: [brokerId], leader: brokerId };
  return [
    { kind: "topic", v: 1, topicId, name: "trains", internal: false },
    { kind: "partition", v: 1, topicId, partition: 0, ...state, leaderEpoch: 0, partitionEpoch: 0 },
  ];
}

describe("topic creation and deletion", () => {
  test("the files of a deleted topic are gone", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    await cluster.at(1).produce(flights, ["a"]);
    expect(dataFiles(cluster, 1, flights.topicId)).not.toEqual([]);
    const waiting = cluster.at(1).send(flights, ["b"]);
    cluster.controller.run({ kind: "deleteTopics", names: ["flights"], topicIds: [] });
    await cluster.time.advance(50);
    expect(waiting.responses).toHaveLength(1);
    expect(dataFiles(cluster, 1, flights.topicId)).toEqual([]);
    expect(await cluster.at(1).produce(flights, ["c"])).toMatchObject({
      error: "UNKNOWN_TOPIC_ID",
    });
  });

  test("a topic that is created and deleted in the same tick is cleaned up", async () => {
    const cluster = await TestCluster.start([1]);
    const deletes = vi.spyOn(ReplicaLogs.prototype, "delete");
    onTestFinished(() => deletes.mockRestore());
    const topicId = "AAAAAAAAAAAAAAAAAAAAbA";
    const applies = vi.spyOn(PartitionManager.prototype, "apply");
    onTestFinished(() => applies.mockRestore());
    await cluster.topic("flights");
    const manager = applies.mock.contexts[0] as PartitionManager;
    let { image } = cluster.controller;
    const nextOffset = cluster.controller.entries.length + 1;
    for (const records of [oneReplicaOn(1), [{ kind: "topicRemoved", v: 1, topicId } as const]]) {
      const applied = applyBatch(image, records);
      manager.apply({ ...applied, nextOffset });
      image = applied.image;
    }
    await cluster.time.advance(50);
    expect(deletes.mock.settledResults).toEqual([{ type: "fulfilled", value: undefined }]);
    expect(dataFiles(cluster, 1, topicId)).toEqual([]);
  });

  test("a recreated topic starts empty (I46)", async () => {
    const cluster = await TestCluster.start([1]);
    const before = await cluster.topic("flights");
    await cluster.at(1).produce(before, ["old"]);
    cluster.controller.run({ kind: "deleteTopics", names: ["flights"], topicIds: [] });
    const after = await cluster.topic("flights");
    expect(await cluster.at(1).produce(after, ["new"])).toMatchObject({ baseOffset: 0 });
    expect(await cluster.at(1).read(after)).toEqual(["new"]);
  });

  test("requests with a deleted topic id fail, even if the name is reused (I46)", async () => {
    const cluster = await TestCluster.start([1]);
    const before = await cluster.topic("flights");
    await cluster.at(1).produce(before, ["old"]);
    const waiting = cluster.at(1).poll(before, { offset: 1, maxWaitMs: 5_000 });
    cluster.controller.run({ kind: "deleteTopics", names: ["flights"], topicIds: [] });
    const after = await cluster.topic("flights");
    await cluster.at(1).produce(after, ["new"]);
    const unknown = { error: "UNKNOWN_TOPIC_ID" };
    expect(waiting.response).toMatchObject([unknown]);
    expect(await cluster.at(1).produce(before, ["lost"])).toMatchObject(unknown);
    const fetched = cluster.at(1).poll(before, { maxWaitMs: 0 });
    await cluster.time.advance(10);
    expect(fetched.response).toMatchObject([unknown]);
    const requests = [-1, -2, 0].map((timestampMs) => ({
      ...before,
      timestampMs,
      leaderEpoch: -1,
    }));
    const listed = cluster.at(1).listOffsets(requests, callFrom("test"));
    await cluster.time.advance(1);
    expect(await listed).toMatchObject([unknown, unknown, unknown]);
    expect(cluster.broker(1).metadata.topicStateById(before.topicId)).toMatchObject(unknown);
    expect(await cluster.at(1).read(after)).toEqual(["new"]);
  });

  test("the log of a topic that the metadata has forgotten is quarantined (B25)", async () => {
    const cluster = await TestCluster.start([1]);
    const gone = await cluster.topic("gone");
    const kept = await cluster.topic("kept");
    await cluster.at(1).produce(gone, ["a"]);
    await cluster.at(1).produce(kept, ["a"]);
    cluster.kill(1);
    cluster.controller.run({ kind: "deleteTopics", names: ["gone"], topicIds: [] });
    cluster.controller.commit([{ kind: "deletedTopicsSet", v: 1, topicIds: [] }]);
    await cluster.startBroker(1);
    await cluster.time.advance(50);
    const left = dataFiles(cluster, 1, gone.topicId);
    expect(left).toEqual([expect.stringMatching(/-0\.\d+-stray\/0{20}\.log$/)]);
    expect(await cluster.at(1).read(kept)).toEqual(["a"]);
    const message = cluster.log.lines.find((each) => each.message === "Quarantined a stray log");
    expect(message?.fields).toMatchObject({ topicId: gone.topicId, endOffset: 1 });
  });

  test("a broker never trusts controllers that have lost the metadata (B25)", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    await cluster.at(1).produce(flights, ["a"]);
    const held = dataFiles(cluster, 1, flights.topicId);
    const controllers = (each: ScriptedController) => {
      const { controllers: all } = cluster.network;
      for (const id of all.keys()) all.set(id, each);
    };
    const empty = new ScriptedController(); // The controllers restart with empty disks.
    empty.commit(oneReplicaOn(1));
    controllers(empty);
    for (let restarts = 0; restarts < 2; restarts += 1) {
      cluster.kill(1);
      await cluster.launch(1);
      await cluster.time.advance(1000);
    }
    expect(empty.image.brokers.has(1)).toBe(false);
    expect(dataFiles(cluster, 1, flights.topicId)).toEqual(held);
    expect(cluster.log.lines.map(({ message }) => message)).toContain(
      "The controller rejected this broker's registration",
    );
    controllers(cluster.controller);
    await cluster.time.until(() => !cluster.broker(1).isFenced);
    expect(await cluster.at(1).read(flights)).toEqual(["a"]);
  });

  test("a topic that is deleted while its broker is down leaves no files", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    await cluster.at(1).produce(flights, ["a"]);
    cluster.kill(1);
    cluster.controller.run({ kind: "deleteTopics", names: ["flights"], topicIds: [] });
    await cluster.startBroker(1);
    await cluster.time.advance(50);
    expect(dataFiles(cluster, 1, flights.topicId)).toEqual([]);
  });

  test("added partitions get a leader, and config changes apply immediately", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    const grown = { name: "flights", count: 3, assignments: [] };
    cluster.controller.run({ kind: "createPartitions", validateOnly: false, topics: [grown] });
    await cluster.time.advance(20);
    const third = { ...flights, partition: 2 };
    expect(await cluster.at(1).produce(third, ["a"])).toMatchObject({ baseOffset: 0 });
    cluster.controller.run({
      kind: "alterConfigs",
      validateOnly: false,
      changes: [
        {
          resource: { type: "topic", name: "flights" },
          key: "max.message.bytes",
          value: "100",
        },
      ],
    });
    await cluster.time.advance(5);
    expect(await cluster.at(1).produce(third, ["x".repeat(200)])).toMatchObject({
      error: "MESSAGE_TOO_LARGE",
    });
  });
});

test("a config change reaches many partitions over several event-loop ticks", async () => {
  const cluster = await TestCluster.start([1]);
  await cluster.topic("flights", { partitions: 2 * partitionUpdatesPerTickMax });
  await cluster.time.advance(1000);
  const replicas = [...cluster.broker(1).replicas];
  const spies = replicas.map(({ log }) => vi.spyOn(log!, "reconfigure"));
  const countReconfigured = () => spies.filter(({ mock }) => mock.calls.length > 0).length;
  let countInFirstTick = 0;
  spies[0]!.mockImplementationOnce(() => {
    queueMicrotask(() => (countInFirstTick = countReconfigured()));
  });
  const resource = { type: "topic", name: "flights" } as const;
  const changes = [{ resource, key: "retention.ms", value: "1000" }];
  cluster.controller.run({ kind: "alterConfigs", validateOnly: false, changes });
  await cluster.time.advance(20);
  expect(countInFirstTick).toBe(partitionUpdatesPerTickMax);
  expect(countReconfigured()).toBe(replicas.length);
});

test("a broker reports changes of broker and cluster settings, also after a restart", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const set = (type: "broker" | "cluster", name: string, value: string | null) =>
    cluster.controller.run({
      kind: "alterConfigs",
      validateOnly: false,
      changes: [{ resource: { type, name }, key: "max.connections", value }],
    });
  set("cluster", "", "5");
  set("broker", "2", "7");
  await cluster.time.advance(20);
  expect([...cluster.connectionsMax]).toEqual([
    [1, 5],
    [2, 7],
  ]);
  cluster.connectionsMax.clear();
  cluster.kill(1);
  await cluster.startBroker(1);
  set("broker", "2", null);
  await cluster.time.advance(50);
  expect([1, 2].map((id) => cluster.connectionsMax.get(id))).toEqual([5, 5]);
});

describe("the disk fails (I26)", () => {
  async function brokenLeader() {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", {
      replicas: [1, 2, 3],
      configs: { "min.insync.replicas": "2" },
    });
    await cluster.at(1).produce(flights, ["a"]);
    cluster.disks.get(1)!.onOperation = ({ kind }) => {
      if (kind === "write" || kind === "sync") throw new FileError("EIO", "it broke");
    };
    return { cluster, flights };
  }

  test("leadership moves, nothing acknowledged is lost, the directory stays offline", async () => {
    const { cluster, flights } = await brokenLeader();
    const failed = cluster.at(1).send(flights, ["b"]);
    await cluster.time.until(() => failed.responses.length > 0);
    expect(failed.responses).toMatchObject([{ error: "KAFKA_STORAGE_ERROR" }]);
    await cluster.time.until(() => cluster.state(flights).leader !== 1);
    const { leader } = cluster.state(flights);
    await cluster.time.advance(50);
    await cluster.at(leader).produce(flights, ["c"]);
    const values = await cluster.at(leader).read(flights);
    expect(values.filter((value) => value !== "b")).toEqual(["a", "c"]);
    expect(cluster.controller.heartbeats.get(1)?.offlineDirectoryIds).toHaveLength(1);
  });

  test("later batches are refused before they are appended (B37)", async () => {
    const { cluster, flights } = await brokenLeader();
    cluster.network.moveController(-1); // No other replica can be elected.
    let touched = 0;
    cluster.disks.get(1)!.onOperation = ({ kind }) => {
      if (kind !== "write" && kind !== "sync") return;
      touched += 1;
      if (touched === 1) throw new FileError("EIO", "it broke"); // Only the first operation fails.
    };
    const together = ["b", "c"].map((value) => cluster.at(1).send(flights, [value]));
    const haveResponses = () => together.every(({ responses }) => responses.length > 0);
    await cluster.time.until(haveResponses);
    await cluster.time.advance(10);
    const before = touched;
    const after = ["d", "e"].map((value) => cluster.at(1).send(flights, [value], { acks: 1 }));
    await cluster.time.advance(100);
    for (const { responses } of [...together, ...after]) {
      expect(responses).toMatchObject([{ error: "KAFKA_STORAGE_ERROR" }]);
    }
    expect(touched).toBe(before);
    expect(await cluster.at(1).read(flights)).toEqual(["a"]);
  });

  test("reads continue until another replica is the leader", async () => {
    const { cluster, flights } = await brokenLeader();
    cluster.network.moveController(-1);
    const failed = cluster.at(1).send(flights, ["b"]);
    await cluster.time.until(() => failed.responses.length > 0);
    expect(await cluster.at(1).produce(flights, ["c"])).toMatchObject({
      error: "KAFKA_STORAGE_ERROR",
    });
    expect(await cluster.at(1).read(flights)).toEqual(["a"]);
  });
});

describe("a follower whose segment was emptied while it was down", () => {
  async function emptiedFollower() {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    await cluster.at(1).produce(flights, ["a", "b"]);
    await cluster.shutdown(2);
    const files = cluster.disks.get(2)!;
    files.plant(segmentOf(cluster, 2, flights.topicId), new Uint8Array());
    return { cluster, flights, files };
  }

  test("is replaced with a copy from the leader", async () => {
    const { cluster, flights } = await emptiedFollower();
    await cluster.startBroker(2);
    await cluster.time.until(() => cluster.state(flights).isr.includes(2));
    cluster.killAndFence(1);
    await cluster.time.advance(50);
    expect(await cluster.at(2).read(flights)).toEqual(["a", "b"]);
  });

  // The broker would otherwise retry the replacement in a tight loop.
  test("is not replaced repeatedly if its directory fails too", async () => {
    const { cluster, flights, files } = await emptiedFollower();
    await cluster.launch(2);
    files.onOperation = ({ kind, path }) => {
      // Only the replica's files fail.
      if (kind !== "write" || path.includes("meta.properties")) return;
      throw new FileError("ENOSPC", `${path}: no space left on device`);
    };
    await cluster.time.advance(5_000);
    const attempts = cluster.log.lines.filter(({ message }) =>
      message.startsWith("Replacing a corrupt"),
    );
    expect(attempts).toHaveLength(1);
    expect(await cluster.at(1).read(flights)).toEqual(["a", "b"]);
  });
});

/** Corrupts the base offset of the topic's first batch on broker `id`. */
function flipBit(cluster: TestCluster, id: number, topicId: string): void {
  const files = cluster.disks.get(id)!;
  const segment = segmentOf(cluster, id, topicId);
  const bytes = files.bytesOf(segment).slice();
  bytes[7] = (bytes[7] as number) ^ 4;
  files.plant(segment, bytes);
}

/** Without a snapshot, the next start would replay the log and find the corruption immediately. */
async function snapshotProducers(cluster: TestCluster, id: number): Promise<void> {
  await cluster.time.advance(100);
  for (const { log, producers } of cluster.broker(id).replicas) {
    const snapshot = producers?.table?.snapshot();
    if (snapshot !== undefined) void log?.storeSnapshot(snapshot.end, encodeProducers(snapshot, 0));
  }
  await cluster.time.advance(10);
}

describe("a bit flip on one disk", () => {
  test("of the only replica produces errors that say what is corrupt and what to do", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    for (const value of ["a", "b", "c"]) await cluster.at(1).produce(flights, [value]);
    await snapshotProducers(cluster, 1);
    await cluster.shutdown(1, 100);
    flipBit(cluster, 1, flights.topicId);
    await cluster.startBroker(1);
    await cluster.time.advance(50);
    const first = await cluster.at(1).fetch(flights);
    await cluster.time.advance(50);
    const errors = [first, await cluster.at(1).produce(flights, ["d"])] as { message: string }[];
    expect(errors.map((each) => each.message)).toEqual([
      expect.stringMatching(/^Cannot read flights-0: The CRC-32C .* 0 to 2 at byte 0$/),
      expect.stringMatching(/^flights-0 is offline on broker 1: .* byte 0\. /),
    ]);
    expect(errors[1]?.message).toContain(
      "There is no other replica. Stop broker 1 and run `sordini log repair`",
    );
  });

  test("is found at the start if no producer snapshot covers it", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    for (const value of ["a", "b", "c"]) await cluster.at(1).produce(flights, [value]);
    await cluster.shutdown(1, 100);
    flipBit(cluster, 1, flights.topicId);
    await cluster.startBroker(1);
    await cluster.time.advance(1_100);
    expect(await cluster.at(1).fetch(flights)).toMatchObject({
      error: "KAFKA_STORAGE_ERROR",
      message: expect.stringMatching(/^flights-0 is offline on broker 1: .* byte 0\. /),
    });
  });

  test("is found when that broker leads, and is repaired from another replica (B41)", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    const values = Array.from({ length: 30 }, (_, i) => `v${i}`);
    for (const value of values) await cluster.at(1).produce(flights, [value]);
    await snapshotProducers(cluster, 2);
    await cluster.shutdown(2);
    flipBit(cluster, 2, flights.topicId);
    await cluster.startBroker(2);
    const inSync = () => cluster.state(flights).isr.length === 2;
    await cluster.time.until(inSync);
    cluster.controller.fence(1);
    await cluster.time.until(inSync, 10_000);
    expect(cluster.state(flights).leader).toBe(2);
    expect(await cluster.at(2).fetch(flights)).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
    await cluster.time.advance(50);
    cluster.killAndFence(1);
    await cluster.time.advance(100);
    expect(await cluster.at(2).read(flights)).toEqual(values);
  });

  test("of the last ISR member never leads to an empty replacement (B41)", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    for (const value of ["a", "b"]) await cluster.at(1).produce(flights, [value]);
    await snapshotProducers(cluster, 2);
    await cluster.shutdown(2);
    flipBit(cluster, 2, flights.topicId);
    await cluster.startBroker(2);
    await cluster.time.until(() => cluster.state(flights).isr.length === 2);
    const held = dataFiles(cluster, 2, flights.topicId);
    cluster.killAndFence(1);
    await cluster.time.advance(100);
    expect(await cluster.at(2).fetch(flights)).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
    await cluster.time.advance(5000);
    expect(cluster.state(flights).isr).toEqual([2]);
    expect(dataFiles(cluster, 2, flights.topicId)).toEqual(held);
  });
});

describe("controlled shutdown", () => {
  test("moves leadership away first", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    await cluster.at(1).produce(flights, ["a"]);
    await cluster.shutdown(1);
    expect(cluster.state(flights).leader).toBe(2);
    expect(await cluster.at(2).read(flights)).toEqual(["a"]);
    await cluster.startBroker(1);
    await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  });

  test("ends long before its timeout if there is no controller", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    await cluster.at(1).produce(flights, ["a"]);
    cluster.network.moveController(-1);
    const from = cluster.time.monotonicMs();
    await cluster.shutdown(1);
    expect(cluster.time.monotonicMs() - from).toBeLessThan(2000);
    cluster.network.activeController = 101;
    await cluster.startBroker(1);
    await cluster.time.advance(20);
    expect(await cluster.at(1).read(flights)).toEqual(["a"]);
  });
});

describe("the metadata view", () => {
  test("describes topics, brokers, endpoints and configs", async () => {
    const cluster = await TestCluster.start([1, 2]);
    await cluster.topic("flights", {
      replicas: [2, 1],
      configs: { "retention.ms": "1000" },
    });
    const { metadata } = cluster.broker(1);
    expect(metadata.topics()).toEqual([metadata.topicState("flights")]);
    expect(metadata.topic("flights")).toMatchObject({
      name: "flights",
      partitions: [{ partition: 0, leader: 2, replicas: [2, 1], isr: [1, 2] }],
    });
    expect(metadata.brokers().map(({ nodeId, fenced }) => [nodeId, fenced])).toEqual([
      [1, false],
      [2, false],
    ]);
    expect(metadata.endpointOf(2, "PEER")).toMatchObject({ port: 2 });
    expect(metadata.endpointOf(2, "OTHER")).toBeUndefined();
    expect(metadata.topic("none")).toMatchObject({ error: "UNKNOWN_TOPIC_OR_PARTITION" });
    const configs = metadata.configsOf({ type: "topic", name: "flights" });
    if (isFailure(configs)) throw new Error(configs.message);
    expect(configs.find(({ key }) => key === "retention.ms")).toMatchObject({ value: "1000" });
  });
});
