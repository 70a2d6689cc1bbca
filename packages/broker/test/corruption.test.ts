import type { PartitionRef } from "@sordini/metadata";
import { AssertionError, type NodeId } from "@sordini/base";
import { expect, test } from "vitest";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { rot } from "./corrupt-segment.ts";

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

/** Restarts the broker, so that it reads from its disk and not from memory. */
async function restart(cluster: TestCluster, id: NodeId): Promise<void> {
  await cluster.shutdown(id);
  await cluster.startBroker(id);
}

test("damage that a truncation meets is mended, also by the next leader", async () => {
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
  await rot(cluster, 1, flights);
  cluster.network.heal();
  await cluster.time.advance(1_000);
  cluster.controller.fence(2);
  await cluster.time.until(() => cluster.state(flights).isr.length === 3, 20_000);
  for (const id of [2, 3]) cluster.killAndFence(id);
  await cluster.time.until(() => cluster.state(flights).leader === 1);
  await cluster.time.advance(50);
  expect((await cluster.at(1).read(flights)).join("")).toBe("abcdef");
});

test("damage that a look-up by time meets is mended", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const flights = await cluster.topic("flights", { replicas: [1, 2] });
  await produceAll(cluster, flights, { to: 1, values: "abcde" });
  await restart(cluster, 1);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  await restart(cluster, 2);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2, 20_000);
  const { leader } = cluster.state(flights);
  await rot(cluster, leader, flights);
  const asked = { ...flights, timestampMs: 1000, leaderEpoch: -1 };
  const look = async () => {
    const answers = await Promise.all([
      cluster.broker(cluster.state(flights).leader).listOffsets([asked], callFrom("test")),
      cluster.time.advance(10),
    ]);
    return answers[0][0];
  };
  expect(await look()).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
  await cluster.time.until(() => cluster.state(flights).leader === 3 - leader);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2, 20_000);
  cluster.killAndFence(3 - leader);
  await cluster.time.advance(100);
  expect(await look()).toMatchObject({ offset: 0 });
});

test("one rotten batch moves one leadership, and its neighbours notice nothing", async () => {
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
  const [rotten, ...led] = refs.filter((ref) => cluster.state(ref).leader === 1);
  expect(led).toHaveLength(1);
  const neighbours = () => refs.filter((ref) => ref !== rotten).map((ref) => cluster.state(ref));
  const before = neighbours();
  await rot(cluster, 1, rotten!);
  expect(await cluster.at(1).fetch(rotten!)).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
  await cluster.time.until(() => cluster.state(rotten!).leader === 2, 100);
  await cluster.time.advance(10);
  expect((await cluster.at(2).read(rotten!)).join("")).toBe("abcde");
  await cluster.time.until(inSync, 20_000);
  expect(cluster.fencing.slice(-1)).toEqual([[1, false]]);
  expect(neighbours()).toEqual(before);
  cluster.killAndFence(2);
  await cluster.time.advance(100);
  expect((await cluster.at(1).read(rotten!)).join("")).toBe("abcde");
});

test("a replica that resigns is asked for again until it is out of the in-sync set", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const flights = await cluster.topic("flights", { replicas: [1, 2] });
  await produceAll(cluster, flights, { to: 1, values: "abcde" });
  await restart(cluster, 1);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  await restart(cluster, 2);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2, 20_000);
  const { leader } = cluster.state(flights);
  await rot(cluster, leader, flights);
  cluster.controller.alterPartitions = "hold";
  await cluster.at(leader).fetch(flights);
  await cluster.time.advance(5_000);
  expect(cluster.state(flights)).toMatchObject({ leader, isr: [1, 2] });
  expect(replicaOf(cluster, leader, flights).log?.logEnd).toBe(5); // not begun anew yet
  cluster.controller.alterPartitions = "answer";
  await cluster.time.until(() => cluster.state(flights).leader === 3 - leader, 20_000);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2, 20_000);
  expect((await cluster.at(3 - leader).read(flights)).join("")).toBe("abcde");
});

// The last one in sync stays the leader, and its files are all that a repair has left (seed 143).
test("no records are deleted of a damaged log, which a person may yet repair", async () => {
  const cluster = await TestCluster.start([1]);
  const flights = await cluster.topic("flights");
  await produceAll(cluster, flights, { to: 1, values: "abcde" });
  await restart(cluster, 1);
  await cluster.time.until(() => cluster.state(flights).leader === 1);
  await cluster.time.advance(50);
  await rot(cluster, 1, flights);
  expect(await cluster.at(1).fetch(flights)).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
  const before = cluster.disks.get(1)!.paths();
  const asked = { ...flights, leaderEpoch: -1, beforeOffset: -1 };
  const [answers] = await Promise.all([
    cluster.broker(1).deleteRecords([asked], callFrom("test")),
    cluster.time.advance(100),
  ]);
  expect(answers).toMatchObject([{ error: "KAFKA_STORAGE_ERROR" }]);
  expect(cluster.disks.get(1)!.paths()).toEqual(before);
});

test("a broken invariant is no trouble with a disk: it ends the process", async () => {
  const cluster = await TestCluster.start([1]);
  const flights = await cluster.topic("flights");
  await produceAll(cluster, flights, { to: 1, values: "a" });
  const broken = (): never => {
    throw new AssertionError("what cannot be");
  };
  Object.assign(replicaOf(cluster, 1, flights).log!, { read: broken, offsetForTimestamp: broken });
  await expect(cluster.at(1).fetch(flights)).rejects.toThrow("what cannot be");
  const asked = { ...flights, timestampMs: 1000, leaderEpoch: -1 };
  const listed = cluster.broker(1).listOffsets([asked], callFrom("test"));
  await expect(listed).rejects.toThrow("what cannot be");
});
