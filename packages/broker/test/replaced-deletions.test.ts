import type { PartitionRef } from "@sordini/metadata";
import { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { batchOf, callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

const configs = { "unclean.leader.election.enable": "true", "min.insync.replicas": "1" };

async function send(
  cluster: TestCluster,
  ref: PartitionRef,
  { broker = 1, baseSequence = 0 } = {},
) {
  const batch = batchOf(["once"], { id: 7, epoch: 0, baseSequence });
  const { responses } = cluster.at(broker).sendBatches(ref, batch);
  await cluster.time.until(() => responses.length > 0);
  return responses[0];
}

/** Broker 1 alone commits two records and deletes a prefix. Then broker 2 is elected uncleanly. */
async function replaceRecords(cluster: TestCluster, ref: PartitionRef, beforeOffset: number) {
  const { time } = cluster;
  for (const value of ["replaced", "too"]) await cluster.at(1).produce(ref, [value]);
  void cluster.at(1).deleteRecords([{ ...ref, leaderEpoch: -1, beforeOffset }], callFrom("a"));
  await time.advance(50);
  await cluster.shutdown(1, 100);
  cluster.killAndFence(1);

  await cluster.startBroker(2);
  await time.until(() => cluster.state(ref).leader === 2, 25_000);
  await time.advance(50);
}

async function copyOf(disk: MemoryFiles): Promise<MemoryFiles> {
  const copy = new MemoryFiles();
  for (const path of disk.paths()) {
    await copy.makeDirectory(path.slice(0, path.lastIndexOf("/")));
    copy.plant(path, disk.bytesOf(path).slice());
  }
  return copy;
}

/** Lets broker 1 catch up and lead again. */
async function handBack(cluster: TestCluster, ref: PartitionRef) {
  const { time } = cluster;
  await cluster.startBroker(1);
  await time.until(() => cluster.state(ref).isr.length === 2);
  await cluster.shutdown(2, 100);
  await time.advance(50);
}

test.each([
  ["some", 2],
  ["all", 3],
])("a replica that deleted %s of its replaced records stores no retry", async (_, beforeOffset) => {
  const cluster = await TestCluster.start([1, 2]);
  const ref = await cluster.topic("flights", { replicas: [1, 2], configs });
  await cluster.at(1).produce(ref, ["a"]);
  await cluster.shutdown(2, 100);
  await replaceRecords(cluster, ref, beforeOffset);
  expect(await send(cluster, ref, { broker: 2 })).toMatchObject({ baseOffset: 1 });
  await cluster.at(2).produce(ref, ["b"]);

  await handBack(cluster, ref);
  expect(await send(cluster, ref)).toMatchObject({ baseOffset: 1 });
  expect(await cluster.at(1).read(ref)).toEqual(["a", "once", "b"]);
});

test("a replica whose snapshot covers replaced records keeps its earlier producers", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const ref = await cluster.topic("flights", { replicas: [1, 2], configs });
  await send(cluster, ref);
  await cluster.at(1).produce(ref, ["a"]);
  await cluster.shutdown(2, 100);
  await send(cluster, ref, { baseSequence: 1 });
  await replaceRecords(cluster, ref, 1);
  await cluster.at(2).produce(ref, ["b"]);

  await handBack(cluster, ref);
  expect(await send(cluster, ref)).toMatchObject({ baseOffset: 0 });
  // The replaced batch of the same producer is forgotten, so its retry is stored.
  expect(await send(cluster, ref, { baseSequence: 1 })).toMatchObject({ baseOffset: 3 });
});

test.each([2, 3])("an eligible replica whose log starts at %i stores no retry", async (start) => {
  const cluster = await TestCluster.start([1, 2]);
  const { time, disks } = cluster;
  const ref = await cluster.topic("flights", {
    replicas: [1, 2],
    configs: { "min.insync.replicas": "2" },
  });
  await cluster.at(1).produce(ref, ["a"]);
  const backup = await copyOf(disks.get(2)!);
  for (const value of ["replaced", "too"]) await cluster.at(1).produce(ref, [value]);
  const deletion = { ...ref, leaderEpoch: -1, beforeOffset: start };
  void cluster.at(1).deleteRecords([deletion], callFrom("a"));
  await time.advance(50);
  for (const id of [2, 1]) cluster.killAndFence(id);

  // Broker 2 is rolled back and elected. Its ISR is too small, so broker 1 stays eligible.
  disks.set(2, backup);
  await cluster.startBroker(2);
  await cluster.electAlone(ref, 2);
  await time.advance(50);
  const batch = batchOf(["once"], { id: 7, epoch: 0, baseSequence: 0 });
  cluster.at(2).sendBatches(ref, batch, { acks: 1 });
  await cluster.at(2).produce(ref, ["b"], { acks: 1 });
  expect(cluster.state(ref).elr).toEqual([1]);

  await handBack(cluster, ref);
  await cluster.startBroker(2);
  await time.until(() => cluster.state(ref).isr.length === 2);
  await time.advance(50);
  expect(await send(cluster, ref)).toMatchObject({ baseOffset: 1 });
  expect(await cluster.at(1).read(ref)).toEqual(["a", "once", "b"]);
});

test("an emptied eligible replica notices that an older tail replaced its records", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const { time, disks, network } = cluster;
  const ref = await cluster.topic("flights", {
    replicas: [2, 1],
    configs: { "min.insync.replicas": "2" },
  });
  await cluster.at(2).produce(ref, ["a"]);
  network.cut(1, 2);
  cluster.at(2).sendBatches(ref, batchOf(["once"], { id: 7, epoch: 0, baseSequence: 0 }));
  await cluster.at(2).produce(ref, ["b"], { acks: 0 });
  await time.advance(50);
  const withTail = await copyOf(disks.get(2)!);
  cluster.killAndFence(2);
  network.heal();
  await cluster.startBroker(2);
  await time.until(() => cluster.state(ref).isr.length === 2);
  await time.advance(50);
  for (const value of ["replaced", "too"]) await cluster.at(1).produce(ref, [value]);
  void cluster.at(1).deleteRecords([{ ...ref, leaderEpoch: -1, beforeOffset: 3 }], callFrom("a"));
  await time.advance(50);
  for (const id of [2, 1]) cluster.killAndFence(id);

  // Both logs now end at offset 3, and only the epoch of offset 2 tells them apart.
  disks.set(2, withTail);
  await cluster.startBroker(2);
  await cluster.electAlone(ref, 2);
  expect(cluster.state(ref).elr).toEqual([1]);

  await handBack(cluster, ref);
  await cluster.startBroker(2);
  await time.until(() => cluster.state(ref).isr.length === 2);
  await time.advance(50);
  expect(await send(cluster, ref)).toMatchObject({ baseOffset: 1 });
});

test("a replica that has only ever copied an emptied log stores no retry", async () => {
  const cluster = await TestCluster.start([1, 2, 3]);
  const { time } = cluster;
  const ref = await cluster.topic("flights", { replicas: [3, 1, 2], configs });
  await cluster.at(3).produce(ref, ["a"]);
  for (const id of [1, 2]) await cluster.shutdown(id, 100);
  for (const value of ["replaced", "too"]) await cluster.at(3).produce(ref, [value]);
  void cluster.at(3).deleteRecords([{ ...ref, leaderEpoch: -1, beforeOffset: 3 }], callFrom("a"));
  await time.advance(50);
  await cluster.startBroker(1);
  await time.until(() => cluster.state(ref).isr.length === 2);
  for (const id of [1, 3]) cluster.killAndFence(id);
  await cluster.startBroker(2);
  await time.until(() => cluster.state(ref).leader === 2, 25_000);
  await time.advance(50);
  await send(cluster, ref, { broker: 2 });
  await cluster.at(2).produce(ref, ["b"]);

  await handBack(cluster, ref);
  expect(await send(cluster, ref)).toMatchObject({ baseOffset: 1 });
});
