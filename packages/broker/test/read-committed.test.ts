import { describe, expect, test } from "vitest";
import type { FetchCursor, FetchedPartition, FetchPartition, Isolation } from "../src/api.ts";
import { callerAt, callFrom } from "./client.ts";
import { committedRecordsOf, TransactionalTopic } from "./transactional-topic.ts";

const committed = { isolation: "readCommitted", maxWaitMs: 20_000 } as const;

describe.each([
  ["a leader", 1],
  ["a follower", 2],
])("%s", (_, id) => {
  test("serves nothing at or above the last stable offset (I33)", async () => {
    const topic = await TransactionalTopic.start([1, 2]);
    await topic.write(null, "a=plain");
    await topic.write(7, "b=open");
    await topic.write(null, "c=plain");
    const offsets = { highWatermark: 3, lastStable: 1 };
    expect(await topic.fetch(id)).toMatchObject({ ...offsets, nextOffset: 1 });
    expect(await topic.fetch(id, { offset: 2 })).toMatchObject({ ...offsets, sizeBytes: 0 });
    const uncommitted = await topic.fetch(id, { isolation: "readUncommitted" });
    expect(uncommitted).toMatchObject({ ...offsets, nextOffset: 3 });
  });

  test("wakes a waiting fetch when the marker is committed", async () => {
    const topic = await TransactionalTopic.start([1, 2]);
    const poll = topic.cluster.at(id).poll(topic.ref, { ...committed, rack: `${id}` });
    await topic.write(7, "a=1");
    await topic.write(null, "b=2");
    expect(poll.response).toBeUndefined();
    await topic.end(7, "commit");
    expect(poll.response).toMatchObject([{ lastStable: 3, nextOffset: 3 }]);
  });

  test("lists exactly the aborted transactions that have batches in the response", async () => {
    const topic = await TransactionalTopic.start([1, 2]);
    await topic.write(7, "a=aborted");
    await topic.write(8, "b=aborted");
    await topic.write(7, "c=aborted");
    await topic.end(7, "abort");
    await topic.write(7, "d=committed");
    await topic.end(8, "abort");
    await topic.end(7, "commit");
    const listedAt = async (offset: number) => {
      const { aborted = [] } = await topic.fetch(id, { offset });
      return aborted.map(({ producerId, firstOffset }) => `${producerId} from ${firstOffset}`);
    };
    expect(await listedAt(0)).toEqual(["7 from 0", "8 from 1"]);
    // kafkajs takes one entry from the list for each record, so it needs this order.
    expect(await listedAt(1)).toEqual(["8 from 1", "7 from 0"]);
    expect(await listedAt(2)).toEqual(["7 from 0"]);
    expect(await listedAt(3)).toEqual([]);
    expect(await topic.fetch(id, { isolation: "readUncommitted" })).not.toHaveProperty("aborted");
    expect(await topic.readCommitted(id)).toEqual(["d=committed"]);
    expect(await topic.readCommitted(id, 1)).toEqual(["d=committed"]);
  });

  test("serves the same records from disk after a restart", async () => {
    const topic = await TransactionalTopic.start([1, 2], { "segment.ms": "1" });
    await topic.write(7, "a=aborted");
    await topic.write(8, "b=committed");
    await topic.end(7, "abort");
    await topic.end(8, "commit");
    await topic.write(7, "c=open");
    await topic.cluster.shutdown(id);
    await topic.rejoin(id);
    expect(await topic.readCommitted(id)).toEqual(["b=committed"]);
    expect(await topic.fetch(id)).toMatchObject({ lastStable: 4, highWatermark: 5 });
  });
});

test("a transaction stays open until its marker is below the high watermark", async () => {
  const topic = await TransactionalTopic.start([1, 2]);
  await topic.write(7, "a=1");
  topic.cluster.network.cut(1, 2);
  await topic.end(7, "commit");
  expect(await topic.fetch(1)).toMatchObject({ highWatermark: 1, lastStable: 0, sizeBytes: 0 });
});

test("minBytes counts only the batches below the last stable offset", async () => {
  const topic = await TransactionalTopic.start([1]);
  const poll = topic.cluster.at(1).poll(topic.ref, { ...committed, minBytes: 1000 });
  await topic.write(7, "a=aborted");
  await topic.end(7, "abort");
  await topic.write(8, `b=${"large".repeat(200)}`);
  await topic.write(null, "c=plain");
  expect(poll.response).toBeUndefined();
  await topic.end(8, "abort");
  const fetched = poll.response?.[0] as FetchedPartition;
  expect(fetched.aborted).toMatchObject([{ producerId: 7 }, { producerId: 8 }]);
  expect(committedRecordsOf(fetched)).toEqual(["c=plain"]);
});

test("a response ends with a read that stops inside an aborted transaction", async () => {
  const topic = await TransactionalTopic.start([1]);
  await topic.write(7, "a=aborted");
  await topic.write(8, "b=open");
  const poll = topic.cluster.at(1).poll(topic.ref, { ...committed, minBytes: 1000 });
  await topic.end(7, "abort");
  expect(poll.response).toMatchObject([{ nextOffset: 1, aborted: [{ producerId: 7 }] }]);
});

test("B50: a disk read keeps the offsets that it started with", async () => {
  const topic = await TransactionalTopic.start([1]);
  await topic.write(null, "a=plain");
  await topic.write(7, "b=aborted");
  const { leader } = topic;
  const read = leader.read.bind(leader);
  const disk = Promise.withResolvers<void>();
  leader.read = (request) => disk.promise.then(() => read(request));
  const poll = topic.cluster.at(1).poll(topic.ref, committed);
  await topic.cluster.time.advance(10);
  await topic.end(7, "abort");
  disk.resolve();
  await topic.cluster.time.advance(10);
  const fetched = poll.response?.[0] as FetchedPartition;
  expect(fetched).toMatchObject({ highWatermark: 2, lastStable: 1, nextOffset: 1 });
});

test("a cursor that changes to readUncommitted gets the records of open transactions", async () => {
  const topic = await TransactionalTopic.start([1]);
  await topic.write(7, "a=open");
  const { api } = topic.cluster.broker(1);
  const cursor = api.openCursor(callerAt("test")) as FetchCursor<FetchPartition>;
  cursor.assign({ ...topic.ref, leaderEpoch: -1, offset: 0, bytesMax: 1 << 20 });
  const counts: number[] = [];
  for (const isolation of ["readCommitted", "readUncommitted"] as const) {
    const round = { isolation, minBytes: 1, maxWaitMs: 0, bytesMax: 1 << 20 };
    cursor.next(round, (results) => counts.push(results.length));
    await topic.cluster.time.advance(10);
  }
  expect(counts).toEqual([0, 1]);
});

test("a new leader does not report an end below the previous leader's (KIP-207)", async () => {
  const topic = await TransactionalTopic.start([1, 2, 3]);
  const { cluster, ref } = topic;
  await topic.write(7, "a=1");
  cluster.network.cut(1, 3);
  await topic.end(7, "commit");
  // Broker 2 has the marker, but cannot tell whether broker 1 has reported it as committed.
  cluster.network.cut(2, 3);
  cluster.killAndFence(1);
  await cluster.time.advance(50);
  expect(topic.leader).toMatchObject({ highWatermark: 1, logEnd: 2 });
  const fetched = await cluster.at(2).fetch(ref, { isolation: "readCommitted" });
  expect(fetched).toMatchObject({ error: "OFFSET_NOT_AVAILABLE" });
  cluster.network.heal();
  const poll = cluster.at(2).poll(ref, committed);
  await cluster.time.until(() => poll.response !== undefined);
  expect(poll.response).toMatchObject([{ lastStable: 2, nextOffset: 2 }]);
});

test("ListOffsets finds nothing at or above the last stable offset", async () => {
  const topic = await TransactionalTopic.start([1]);
  await topic.write(null, "a=plain", 2000);
  await topic.write(7, "b=open", 3000);
  const list = async (isolation: Isolation) => {
    const lookups = [-1, -2, -3, 1500, 2500].map((timestampMs) => ({
      ...topic.ref,
      leaderEpoch: -1,
      timestampMs,
      isolation,
    }));
    const listed = topic.cluster.at(1).listOffsets(lookups, callFrom("test"));
    await topic.cluster.time.advance(10);
    return (await listed).map((each) => ("error" in each ? each.error : each.offset));
  };
  expect(await list("readCommitted")).toEqual([1, 0, 0, 0, -1]);
  expect(await list("readUncommitted")).toEqual([2, 0, 1, 0, 1]);
});

test("DeleteRecords may pass an open transaction, whose remainder is still aborted", async () => {
  const topic = await TransactionalTopic.start([1, 2], { "segment.ms": "1" });
  await topic.write(7, "a=aborted");
  await topic.write(null, "b=deleted");
  await topic.write(7, "c=aborted");
  await topic.write(null, "d=plain");
  const request = [{ ...topic.ref, leaderEpoch: -1, beforeOffset: 2 }];
  const deleted = topic.cluster.at(1).deleteRecords(request, callFrom("test"));
  await topic.cluster.time.advance(100);
  expect(await deleted).toEqual([{ lowWatermark: 2 }]);
  for (const id of [1, 2]) {
    expect(await topic.fetch(id, { offset: 2 })).toMatchObject({ lastStable: 2, sizeBytes: 0 });
  }
  await topic.end(7, "abort");
  for (const id of [1, 2]) expect(await topic.readCommitted(id)).toEqual(["d=plain"]);
});
