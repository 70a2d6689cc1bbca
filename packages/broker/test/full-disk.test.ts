import type { PartitionRef } from "@sordini/metadata";
import { FileError } from "@sordini/storage";
import { describe, expect, test } from "vitest";
import { batchOf, callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { limit } from "./disk-limit.ts";

const keepsAll = { "retention.ms": "-1" };

/** Makes the broker's disk full. */
function fill(cluster: TestCluster, broker = 1): void {
  const disk = cluster.disks.get(broker)!;
  disk.free = 0;
  disk.onOperation = ({ kind, path }) => {
    if (kind === "write") throw new FileError("ENOSPC", `${path}: no space left on device`);
  };
}

function free(cluster: TestCluster): void {
  const disk = cluster.disks.get(1)!;
  disk.free = 1 << 30;
  disk.onOperation = undefined;
}

async function fullOn(brokers: readonly number[]) {
  const cluster = await TestCluster.start(brokers);
  const flights = await cluster.topic("flights", { replicas: brokers, configs: keepsAll });
  await cluster.at(1).produce(flights, ["a"]);
  fill(cluster);
  const refused = cluster.at(1).send(flights, ["b"]);
  await cluster.time.until(() => refused.responses.length > 0);
  expect(refused.responses).toMatchObject([{ error: "KAFKA_STORAGE_ERROR" }]);
  return { cluster, flights };
}

async function latestOf(cluster: TestCluster, ref: PartitionRef) {
  const request = { ...ref, timestampMs: -1, leaderEpoch: -1 };
  const leader = cluster.at(cluster.state(ref).leader);
  return (await leader.listOffsets([request], callFrom("test")))[0];
}

describe("a broker whose disk is full", () => {
  test("keeps serving reads as the only replica, and is not fenced", async () => {
    const { cluster, flights } = await fullOn([1]);
    await cluster.time.advance(10_000);
    expect(cluster.broker(1).isFenced).toBe(false);
    expect(cluster.state(flights).leader).toBe(1);
    expect(await cluster.at(1).read(flights)).toEqual(["a"]);
    expect(await cluster.at(1).produce(flights, ["c"])).toMatchObject({
      error: "KAFKA_STORAGE_ERROR",
    });
  });

  test("hands leadership over to another replica", async () => {
    const { cluster, flights } = await fullOn([1, 2]);
    await cluster.time.until(() => cluster.state(flights).leader === 2);
    await cluster.time.advance(50);
    await cluster.at(2).produce(flights, ["c"]);
    const values = await cluster.at(2).read(flights);
    expect(values.filter((value) => value !== "b")).toEqual(["a", "c"]);
  });

  test("serves reads as a new leader when all disks are full", async () => {
    const brokers = [1, 2, 3];
    const cluster = await TestCluster.start(brokers);
    const flights = await cluster.topic("flights", { replicas: brokers, configs: keepsAll });
    await cluster.at(1).produce(flights, ["a"]);
    await cluster.time.advance(50);
    for (const broker of brokers) fill(cluster, broker);
    cluster.at(1).send(flights, ["b"]);
    await cluster.time.advance(10_000);
    const { leader, leaderEpoch } = cluster.state(flights);
    expect(leaderEpoch).toBeGreaterThan(0);
    expect(await cluster.at(leader).fetch(flights)).toMatchObject({ nextOffset: 1 });
    expect(await cluster.at(leader).produce(flights, ["c"])).toMatchObject({
      error: "KAFKA_STORAGE_ERROR",
    });
  });

  test("logs its failures to create logs at a limited rate", async () => {
    const { cluster } = await fullOn([1]);
    await cluster.topic("trains", { replicas: [1] });
    await cluster.time.advance(15_000);
    const lines = cluster.log.lines.filter(({ message }) => message === "Failed to create a log");
    expect(lines).toHaveLength(2);
  });

  test("deletes the replicas of a deleted topic", async () => {
    const { cluster, flights } = await fullOn([1]);
    cluster.controller.run({ kind: "deleteTopics", names: ["flights"], topicIds: [] });
    await cluster.time.advance(50);
    const paths = cluster.disks.get(1)!.paths();
    expect(paths.filter((path) => path.includes(flights.topicId))).toEqual([]);
  });

  test("requests a restart once space is free, and loses no acknowledged record", async () => {
    const { cluster, flights } = await fullOn([1]);
    await cluster.time.advance(5_000);
    expect(cluster.withFreeSpace).toEqual([]);
    free(cluster);
    await cluster.time.until(() => cluster.withFreeSpace.length > 0, 5_000);
    expect(await cluster.at(1).read(flights)).toEqual(["a"]);
    await cluster.shutdown(1, 100);
    await cluster.startBroker(1);
    await cluster.time.until(() => cluster.state(flights).leader === 1);
    await cluster.time.advance(50);
    await cluster.at(1).produce(flights, ["c"]);
    const values = await cluster.at(1).read(flights);
    expect(values.filter((value) => value !== "b")).toEqual(["a", "c"]);
  });

  test("stops retrying the creation of logs when it shuts down", async () => {
    const { cluster } = await fullOn([1]);
    await cluster.topic("trains", { replicas: [1] });
    free(cluster);
    await cluster.time.until(() => cluster.withFreeSpace.length > 0, 5_000);
    const tries = () =>
      cluster.log.lines.filter(({ message }) => message === "Failed to create a log");
    expect(tries().length).toBeGreaterThan(0);
    await cluster.shutdown(1, 100);
    const before = tries().length;
    await cluster.time.advance(30_000);
    expect(tries()).toHaveLength(before);
  });
});

/**
 * Commits "a", and sends "b", which only the brokers outside `full` can store. Brokers 1 and 2 may
 * crash before broker 3 has requested their high watermarks.
 */
async function leftAlone(full: readonly number[], { crashes }: { readonly crashes: boolean }) {
  const cluster = await TestCluster.start([1, 2, 3]);
  const configs = { "min.insync.replicas": "2", ...keepsAll };
  const flights = await cluster.topic("flights", { replicas: [1, 2, 3], configs });
  await cluster.at(1).produce(flights, ["a"]);
  await cluster.time.advance(50);
  for (const broker of full) fill(cluster, broker);
  cluster.at(1).send(flights, ["b"]);
  await cluster.time.until(() => cluster.state(flights).leader === 3);
  if (crashes) for (const broker of [1, 2]) cluster.killAndFence(broker);
  await cluster.time.advance(10_000);
  expect(cluster.state(flights)).toMatchObject({ leader: 3, isr: [3] });
  return { cluster, flights };
}

async function fillLater(cluster: TestCluster, broker: number): Promise<void> {
  fill(cluster, broker);
  await cluster.topic("trains", { replicas: [broker] });
  await cluster.time.advance(5_000);
}

describe("a new leader whose followers are full", () => {
  test.each([
    ["has free space", false],
    ["is full too", true],
  ])("and that %s gets the high watermark from its predecessors", async (_, isFull) => {
    const { cluster, flights } = await leftAlone([1, 2], { crashes: false });
    if (isFull) await fillLater(cluster, 3);
    expect(await latestOf(cluster, flights)).toMatchObject({ offset: 1 });
    expect(await cluster.at(3).read(flights)).toEqual(["a"]);
  });

  test("needs no predecessor if it could not store the later records", async () => {
    const { cluster, flights } = await leftAlone([1, 2, 3], { crashes: true });
    expect(await latestOf(cluster, flights)).toMatchObject({ offset: 1 });
    expect(await cluster.at(3).read(flights)).toEqual(["a"]);
  });

  test.each([
    ["has free space", false],
    ["is full too", true],
  ])("and that %s waits for a lower minimum if its predecessors are dead", async (_, isFull) => {
    const { cluster, flights } = await leftAlone([1, 2], { crashes: true });
    if (isFull) await fillLater(cluster, 3);
    expect(await cluster.at(3).produce(flights, ["c"])).toMatchObject({
      error: isFull ? "KAFKA_STORAGE_ERROR" : "NOT_ENOUGH_REPLICAS",
    });
    // The leader cannot tell whether its predecessor has committed "b".
    expect(await latestOf(cluster, flights)).toMatchObject({ error: "OFFSET_NOT_AVAILABLE" });
    expect(await cluster.at(3).fetch(flights)).toMatchObject({ nextOffset: 1 });

    const resource = { type: "topic", name: "flights" } as const;
    const changes = [{ resource, key: "min.insync.replicas", value: "1" }] as const;
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    await cluster.time.advance(3_000);
    expect(await latestOf(cluster, flights)).toMatchObject({ offset: 2 });
    expect(await cluster.at(3).read(flights)).toEqual(["a", "b"]);
  });
});

/** Fills the disks of `full` with a topic that has one segment, and ten committed records. */
async function filledByTopic(brokers: readonly number[], full: readonly number[]) {
  const cluster = new TestCluster();
  for (const broker of brokers) await cluster.startBroker(broker);
  const configs = { "min.insync.replicas": "2", ...keepsAll };
  const flights = await cluster.topic("flights", { replicas: brokers, configs });
  for (let i = 0; i < 9; i++) await cluster.at(1).produce(flights, ["a".repeat(5_500)]);
  // A follower may have to copy the last batch, which fits into the reserve, as it does by default.
  await cluster.at(1).produce(flights, ["a".repeat(1_000)]);
  await cluster.time.advance(1_500);
  for (const broker of full) limit(cluster, broker);
  cluster.at(1).send(flights, ["b"]);
  await cluster.time.advance(2_500);
  expect(cluster.withFreeSpace).toEqual([]);

  const leader = () => cluster.at(cluster.state(flights).leader);
  const retention = async () => {
    const resource = { type: "topic", name: "flights" } as const;
    const changes = [{ resource, key: "retention.ms", value: "1000" }] as const;
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  };
  const deleteRecords = async () => {
    const request = { ...flights, leaderEpoch: -1, beforeOffset: 10 };
    const deleted = leader().deleteRecords([request], callFrom("test"));
    await cluster.time.advance(2_500);
    expect(await deleted).toEqual([{ lowWatermark: 10 }]);
  };
  const expectRecovery = async () => {
    await cluster.time.until(() => cluster.withFreeSpace.length === full.length, 20_000);
    for (const broker of full) await cluster.shutdown(broker, 100);
    for (const broker of full) await cluster.startBroker(broker);
    await cluster.time.until(() => cluster.state(flights).isr.length === brokers.length, 10_000);
    await cluster.time.advance(50);
    expect(await leader().produce(flights, ["c"])).not.toHaveProperty("error");
    expect(await leader().fetch(flights)).toMatchObject({ error: "OFFSET_OUT_OF_RANGE" });
  };
  return { cluster, flights, retention, deleteRecords, expectRecovery };
}

describe.each(["retention", "deleteRecords"] as const)("%s frees", (means) => {
  test.each([
    ["a single broker", [1], [1]],
    ["a follower", [1, 2, 3], [3]],
    ["both followers, without which nothing is committed", [1, 2, 3], [2, 3]],
    ["all three brokers", [1, 2, 3], [1, 2, 3]],
  ])("%s", async (_, brokers, full) => {
    const filled = await filledByTopic(brokers, full);
    await filled[means]();
    await filled.expectRecovery();
  });

  test("the followers of a leader that has restarted since", async () => {
    const filled = await filledByTopic([1, 2, 3], [2, 3]);
    const { cluster, flights } = filled;
    await cluster.shutdown(1, 100);
    await cluster.startBroker(1);
    await cluster.time.until(() => cluster.state(flights).leader === 1, 20_000);
    await cluster.time.advance(50);
    await filled[means]();
    await filled.expectRecovery();
  });

  test("the followers of a leader that is lost for good", async () => {
    const filled = await filledByTopic([1, 2, 3], [2, 3]);
    const { cluster, flights } = filled;
    cluster.killAndFence(1);
    await cluster.time.advance(1_000);
    expect(cluster.state(flights).leader).toBe(-1);
    cluster.controller.run({ kind: "unregisterBroker", brokerId: 1 });
    await cluster.time.until(() => cluster.state(flights).leader > 1, 25_000);
    await cluster.time.advance(50);
    await filled[means]();
    await cluster.time.until(() => cluster.withFreeSpace.length === 2, 20_000);
    await cluster.startBroker(1);
    await filled.expectRecovery();
  });

  test("a broker that was fenced while it was full", async () => {
    const filled = await filledByTopic([1], [1]);
    const { cluster } = filled;
    const { brokerEpoch } = cluster.broker(1);
    cluster.controller.run({ kind: "fenceBroker", brokerId: 1, brokerEpoch });
    await cluster.time.advance(3_000);
    await filled[means]();
    await filled.expectRecovery();
  });
});

test.each([
  ["the leader that has deleted them", 2],
  ["a later leader that has deleted nothing", 3],
])("a full follower does not hide its replaced records from %s", async (_, lastLeader) => {
  const cluster = await TestCluster.start([1, 2, 3]);
  const { time } = cluster;
  const configs = { "unclean.leader.election.enable": "true", "min.insync.replicas": "1" };
  const ref = await cluster.topic("flights", { replicas: [1, 2, 3], configs });
  const send = async (broker: number) => {
    const batch = batchOf(["once"], { id: 7, epoch: 0, baseSequence: 0 });
    const { responses } = cluster.at(broker).sendBatches(ref, batch);
    await time.until(() => responses.length > 0);
    return responses[0];
  };
  await cluster.at(1).produce(ref, ["a"]);
  await cluster.shutdown(2, 100);
  await cluster.shutdown(3, 100);
  for (const value of ["replaced", "too"]) await cluster.at(1).produce(ref, [value]);
  await cluster.shutdown(1, 100);
  cluster.killAndFence(1);
  await cluster.startBroker(2);
  await time.until(() => cluster.state(ref).leader === 2, 25_000);
  await time.advance(50);
  expect(await send(2)).toMatchObject({ baseOffset: 1 });
  await cluster.at(2).produce(ref, ["b"]);
  await cluster.startBroker(3);
  await time.until(() => cluster.state(ref).isr.length === 2);
  await cluster.shutdown(3, 100);
  void cluster.at(2).deleteRecords([{ ...ref, leaderEpoch: -1, beforeOffset: 3 }], callFrom("a"));

  cluster.network.cut(1, 2);
  await cluster.startBroker(1);
  fill(cluster);
  await cluster.topic("trains", { replicas: [1] });
  cluster.network.heal();
  await time.advance(3_000);
  free(cluster);
  await cluster.shutdown(1, 100);
  if (lastLeader === 3) {
    cluster.killAndFence(2);
    await cluster.startBroker(3);
    await time.until(() => cluster.state(ref).leader === 3, 25_000);
  }
  await cluster.startBroker(1);
  await time.until(() => cluster.state(ref).isr.length === 2);
  await cluster.shutdown(lastLeader, 100);
  await time.advance(50);
  expect(await send(1)).toMatchObject({ baseOffset: 1 });
});

test("a full leader adopts the log start of its election (I43)", async () => {
  const { cluster, flights } = await fullOn([1]);
  cluster.controller.fence(1);
  const { isr, leader, leaderEpoch, partitionEpoch } = cluster.state(flights);
  const next = { isr, leader, leaderEpoch, partitionEpoch: partitionEpoch + 1 };
  cluster.controller.commit([
    { kind: "partitionChanged", v: 1, ...flights, ...next, recoveryLogStart: 1 },
  ]);
  await cluster.time.advance(3_000);
  expect(await cluster.at(1).fetch(flights)).toMatchObject({ error: "OFFSET_OUT_OF_RANGE" });
});
