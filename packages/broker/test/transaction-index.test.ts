import { crc32c } from "@sordini/base";
import {
  BatchBuilder,
  buildMarkerBatch,
  iterateBatches,
  type LocatedBatch,
  stampBatch,
  withoutRecords,
} from "@sordini/records";
import { expect, test } from "vitest";
import { followerReplicaOf } from "../src/replicas/follower-replica.ts";
import { callFrom } from "./client.ts";
import { retentionCheckMs } from "./cluster.ts";
import { TransactionalPartition } from "./transactional-partition.ts";

/** Producer 1 aborts offsets 0 to 2, producer 2 stays open from 1, and producer 3 aborts 3 to 4. */
async function writeInterleaved(partition: TransactionalPartition): Promise<void> {
  await partition.write({ id: 1 });
  await partition.write({ id: 2 });
  await partition.mark({ producerId: 1, coordinatorEpoch: 7 });
  await partition.write({ id: 3 });
  await partition.mark({ producerId: 3 });
  await partition.cluster.time.advance(100);
}

const interleaved = { lastStable: 1, aborted: ["1:0-2", "3:3-4"] };

async function restart({ cluster }: TransactionalPartition, nodeId: number): Promise<void> {
  cluster.kill(nodeId);
  await cluster.startBroker(nodeId);
  await cluster.time.advance(500);
}

test("leaders and followers have the same transactions, also after a restart (I38)", async () => {
  const partition = await TransactionalPartition.start([1, 2]);
  await writeInterleaved(partition);
  for (const nodeId of [2, 1]) {
    expect(partition.stateOn(nodeId)).toEqual(interleaved);
    await restart(partition, nodeId);
    expect(partition.stateOn(nodeId)).toEqual(interleaved);
  }
});

test("a marker that is not committed moves nothing, and a truncation undoes it (I33)", async () => {
  const partition = await TransactionalPartition.start([1, 2], { "min.insync.replicas": "1" });
  const { cluster } = partition;
  await partition.write();
  cluster.network.cut(1, 2);
  const marker = partition.sendMarker();
  await cluster.time.advance(100);
  expect([marker.outcome, partition.stateOn(1).lastStable]).toEqual([undefined, 0]);
  cluster.controller.fence(1);
  cluster.network.heal();
  await cluster.time.until(() => cluster.state(partition.ref).isr.length === 2);
  await cluster.time.advance(100);
  expect(marker.outcome).toBe("NOT_LEADER_OR_FOLLOWER");
  expect(partition.stateOn(1)).toEqual({ lastStable: 0, aborted: [] });
  await partition.mark();
  await cluster.time.advance(100);
  expect(partition.stateOn(1)).toEqual({ lastStable: 2, aborted: ["1:0-1"] });
});

test("deletion can pass an open transaction, but keeps an abort until its marker", async () => {
  const partition = await TransactionalPartition.start();
  await writeInterleaved(partition);
  await partition.deleteBelow(2);
  expect(partition.stateOn()).toEqual({ ...interleaved, lastStable: 2 });
  await partition.deleteBelow(3);
  await restart(partition, 1);
  expect(partition.stateOn()).toEqual({ lastStable: 3, aborted: ["3:3-4"] });
  await partition.mark({ producerId: 2 });
  expect(partition.stateOn()).toEqual({ lastStable: 6, aborted: ["3:3-4", "2:1-5"] });
});

test("a replica that starts inside a transaction learns of it from its leader", async () => {
  const partition = await TransactionalPartition.start([1, 2], { "min.insync.replicas": "1" });
  const { cluster } = partition;
  cluster.killAndFence(2);
  await writeInterleaved(partition);
  await partition.deleteBelow(4);
  await cluster.startBroker(2);
  await cluster.time.until(() => cluster.state(partition.ref).isr.length === 2);
  await cluster.time.advance(100);
  expect(partition.stateOn(2)).toEqual({ lastStable: 4, aborted: ["3:3-4"] });
});

test("a follower wakes its readers when its last stable offset becomes known", async () => {
  const partition = await TransactionalPartition.start([1, 2]);
  await writeInterleaved(partition);
  const replica = partition.replica(2);
  const follower = followerReplicaOf(replica);
  const seen: unknown[] = [];
  const onCommitted = () => void seen.push(follower?.lastStable);
  follower?.observe({ onCommitted, onEpochStarted: onCommitted, onEnded: onCommitted });
  replica.producers?.unload();
  expect(partition.stateOn(2)).toEqual({ lastStable: undefined, aborted: undefined });
  replica.loadProducersAsFollower();
  await partition.cluster.time.advance(100);
  expect(seen).toEqual([1]);
});

test("open and aborted transactions outlast the expiry of producers and a restart", async () => {
  const partition = await TransactionalPartition.start();
  const { cluster, ref } = partition;
  await writeInterleaved(partition);
  const describe = async () => {
    const [producers] = (await cluster
      .broker(1)
      .api.describeProducers([ref], callFrom("test"))) as unknown[];
    return producers;
  };
  const open = { producerId: 2, coordinatorEpoch: -1, transactionStart: 1 };
  expect(await describe()).toMatchObject([
    open,
    { producerId: 1, coordinatorEpoch: 7, transactionStart: null },
    { producerId: 3, coordinatorEpoch: 0, transactionStart: null },
  ]);
  await partition.configure("producer.id.expiration.ms", 1_000);
  await cluster.time.stall(retentionCheckMs);
  await cluster.time.advance(1_000);
  await restart(partition, 1);
  expect(await describe()).toMatchObject([open]);
  expect(partition.stateOn()).toEqual(interleaved);
});

test("batches and markers that compaction has emptied leave no transaction open", async () => {
  const partition = await TransactionalPartition.start();
  const { cluster, ref } = partition;
  const dataOf = (id: number) => {
    const builder = new BatchBuilder({ bytesMax: 1000 });
    builder.append({ value: "x" }, 0);
    const producer = { id, epoch: 0, baseSequence: 0, isTransactional: true };
    return builder.build({ crc32c, producer });
  };
  const emptied = (bytes: Uint8Array) =>
    withoutRecords(bytes, [...iterateBatches(bytes)][0] as LocatedBatch, crc32c);
  const commit = {
    producerId: 2,
    producerEpoch: 0,
    result: "commit",
    coordinatorEpoch: 0,
  } as const;
  const marker = buildMarkerBatch(commit, { timestamp: 0, crc32c });
  const { leaderEpoch } = cluster.state(ref);
  cluster.kill(1);
  await cluster.change(1, ref, (log) => {
    for (const [baseOffset, bytes] of [emptied(dataOf(1)), dataOf(2), emptied(marker)].entries()) {
      stampBatch(bytes, 0, { baseOffset, leaderEpoch });
      log.append({ bytes, baseOffset, nextOffset: baseOffset + 1 });
    }
  });
  await cluster.startBroker(1);
  await cluster.time.advance(100);
  expect(partition.stateOn()).toEqual({ lastStable: 3, aborted: [] });
});
