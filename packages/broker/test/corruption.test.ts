import type { PartitionRef } from "@sordini/metadata";
import { AssertionError, type NodeId } from "@sordini/base";
import { expect, test } from "vitest";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { corruptSegment } from "./corrupt-segment.ts";

const replicaOf = (cluster: TestCluster, id: NodeId, { partition }: PartitionRef) =>
  [...cluster.broker(id).replicas].find(({ ref }) => ref.partition === partition)!;

async function produceAll(
  cluster: TestCluster,
  ref: PartitionRef,
  { to, values }: { readonly to: NodeId; readonly values: string },
): Promise<void> {
  await cluster.time.until(() => replicaOf(cluster, to, ref).replica.role === "leader");
  for (const value of values) {
    expect(await cluster.at(to).produce(ref, [value], { acks: 1 })).toHaveProperty("baseOffset");
  }
}

/** Restarts the broker, so that it reads from its disk instead of from memory. */
async function restart(cluster: TestCluster, id: NodeId): Promise<void> {
  await cluster.shutdown(id);
  await cluster.startBroker(id);
}

test("corruption found by a truncation is repaired, even across a leader change", async () => {
  const cluster = await TestCluster.start([1, 2, 3]);
  const flights = await cluster.topic("flights", { replicas: [1, 2, 3] });
  await produceAll(cluster, flights, { to: 1, values: "abcde" });
  await cluster.time.advance(50);
  cluster.network.cut(1, 2);
  cluster.network.cut(1, 3);
  await produceAll(cluster, flights, { to: 1, values: "xyz" });
  cluster.controller.fence(1);
  await cluster.time.until(() => cluster.state(flights).leader === 2);
  await produceAll(cluster, flights, { to: 2, values: "f" });
  await corruptSegment(cluster, 1, flights);
  cluster.network.heal();
  await cluster.time.advance(1_000);
  cluster.controller.fence(2);
  await cluster.time.until(() => cluster.state(flights).isr.length === 3, 20_000);
  for (const id of [2, 3]) cluster.killAndFence(id);
  await cluster.time.until(() => cluster.state(flights).leader === 1);
  await cluster.time.advance(50);
  expect((await cluster.at(1).read(flights)).join("")).toBe("abcdef");
});

test.each([0, 1])("corrupt batch %i is found by a timestamp lookup and repaired", async (batch) => {
  const cluster = await TestCluster.start([1, 2]);
  const flights = await cluster.topic("flights", { replicas: [1, 2] });
  await produceAll(cluster, flights, { to: 1, values: "abcde" });
  await restart(cluster, 1);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  await restart(cluster, 2);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2, 20_000);
  const { leader } = cluster.state(flights);
  await corruptSegment(cluster, leader, { ...flights, isFirstBatch: batch === 0 });
  const request = { ...flights, timestampMs: 1000, leaderEpoch: -1 };
  const lookUp = async () => {
    const responses = await Promise.all([
      cluster.at(cluster.state(flights).leader).listOffsets([request], callFrom("test")),
      cluster.time.advance(10),
    ]);
    return responses[0][0];
  };
  expect(await lookUp()).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
  await cluster.time.advance(50);
  cluster.killAndFence(3 - leader);
  await cluster.time.advance(100);
  expect(await lookUp()).toMatchObject({ offset: 0 });
  expect((await cluster.at(leader).read(flights)).join("")).toBe("abcde");
});

test("a corrupt log moves only that partition's leadership", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const flights = await cluster.topic("flights", { partitions: 4, replicas: [1, 2] });
  const refs = [0, 1, 2, 3].map((partition) => ({ ...flights, partition }));
  const inSync = () => refs.every((ref) => cluster.state(ref).isr.length === 2);
  for (const ref of refs) {
    await produceAll(cluster, ref, { to: cluster.state(ref).leader, values: "abcde" });
  }
  await restart(cluster, 1);
  await cluster.time.until(inSync, 20_000);
  cluster.controller.run({ kind: "electLeaders", election: "preferred", partitions: null });
  await cluster.time.advance(100);
  const [corrupt, ...others] = refs.filter((ref) => cluster.state(ref).leader === 1);
  expect(others).toHaveLength(1);
  const neighbours = () => refs.filter((ref) => ref !== corrupt).map((ref) => cluster.state(ref));
  const before = neighbours();
  await corruptSegment(cluster, 1, corrupt!);
  replicaOf(cluster, 1, corrupt!).log?.integrity.markCorrupt("the repair has failed");
  await cluster.time.until(() => cluster.state(corrupt!).leader === 2, 100);
  await cluster.time.advance(10);
  expect((await cluster.at(2).read(corrupt!)).join("")).toBe("abcde");
  await cluster.time.until(inSync, 20_000);
  expect(cluster.fencing.slice(-1)).toEqual([[1, false]]);
  expect(neighbours()).toEqual(before);
  cluster.killAndFence(2);
  await cluster.time.advance(100);
  expect((await cluster.at(1).read(corrupt!)).join("")).toBe("abcde");
});

test("a corrupt replica repeats its proposal until it has left the ISR", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const flights = await cluster.topic("flights", { replicas: [1, 2] });
  await produceAll(cluster, flights, { to: 1, values: "abcde" });
  await restart(cluster, 1);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  await restart(cluster, 2);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2, 20_000);
  const { leader } = cluster.state(flights);
  await corruptSegment(cluster, leader, flights);
  cluster.controller.alterPartitions = "hold";
  replicaOf(cluster, leader, flights).log?.integrity.markCorrupt("the repair has failed");
  await cluster.time.advance(5_000);
  expect(cluster.state(flights)).toMatchObject({ leader, isr: [1, 2] });
  expect(replicaOf(cluster, leader, flights).log?.logEnd).toBe(5); // Not replaced yet.
  cluster.controller.alterPartitions = "respond";
  await cluster.time.until(() => cluster.state(flights).leader === 3 - leader, 20_000);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2, 20_000);
  expect((await cluster.at(3 - leader).read(flights)).join("")).toBe("abcde");
});

// The last ISR member stays the leader, and a repair needs its files.
test("DeleteRecords is refused on a corrupt log, which an operator may still repair", async () => {
  const cluster = await TestCluster.start([1]);
  const flights = await cluster.topic("flights");
  await produceAll(cluster, flights, { to: 1, values: "abcde" });
  await restart(cluster, 1);
  await cluster.time.until(() => cluster.state(flights).leader === 1);
  await cluster.time.advance(50);
  await corruptSegment(cluster, 1, flights);
  expect(await cluster.at(1).fetch(flights)).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
  await cluster.time.advance(50);
  const before = cluster.disks.get(1)!.paths();
  const request = { ...flights, leaderEpoch: -1, beforeOffset: -1 };
  const [responses] = await Promise.all([
    cluster.at(1).deleteRecords([request], callFrom("test")),
    cluster.time.advance(100),
  ]);
  expect(responses).toMatchObject([{ error: "KAFKA_STORAGE_ERROR" }]);
  expect(cluster.disks.get(1)!.paths()).toEqual(before);
});

test("a failed assertion is rethrown instead of being treated as a disk error", async () => {
  const cluster = await TestCluster.start([1]);
  const flights = await cluster.topic("flights");
  await produceAll(cluster, flights, { to: 1, values: "a" });
  const broken = (): never => {
    throw new AssertionError("impossible state");
  };
  Object.assign(replicaOf(cluster, 1, flights).log!, { read: broken, offsetForTimestamp: broken });
  await expect(cluster.at(1).fetch(flights)).rejects.toThrow("impossible state");
  const request = { ...flights, timestampMs: 1000, leaderEpoch: -1 };
  const listed = cluster.at(1).listOffsets([request], callFrom("test"));
  await expect(listed).rejects.toThrow("impossible state");
});
