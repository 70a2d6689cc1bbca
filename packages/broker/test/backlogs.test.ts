import { crc32c } from "@sordini/base";
import { BatchBuilder, iterateBatches } from "@sordini/records";
import { expect, test, vi } from "vitest";
import { backlogReadBytes, backlogReadsMax } from "../src/limits.ts";
import { callFrom } from "./client.ts";
import { TransactionalTopic } from "./transactional-topic.ts";

async function backlogsAt(
  topic: TransactionalTopic,
  offsets: number[],
  { timeoutMs = 5_000 } = {},
) {
  const positions = offsets.map((offset) => ({ ...topic.ref, leaderEpoch: -1, offset }));
  let results: unknown;
  void topic.cluster
    .broker(1)
    .api.describeBacklogs(positions, callFrom("test", timeoutMs))
    .then((described) => (results = described));
  await topic.cluster.time.settle();
  return results as { readonly ageMs: number | null }[];
}

/** Returns the timestamp from which each age was computed, or the age if it is 0 or null. */
async function timestampsAt(topic: TransactionalTopic, offsets: number[]) {
  const nowMs = topic.cluster.time.wallMs();
  return (await backlogsAt(topic, offsets)).map(({ ageMs }) => ageMs && nowMs - ageMs);
}

test("the age is that of the first unread record, and 0 at or beyond the end", async () => {
  const topic = await TransactionalTopic.start([1]);
  await topic.write(null, "a=1", 100);
  await topic.write(null, "b=2", 200);
  expect(await timestampsAt(topic, [1, 0, 2, 99])).toEqual([200, 100, 0, 0]);
  expect(await backlogsAt(topic, [2])).toEqual([{ logStart: 0, highWatermark: 2, ageMs: 0 }]);
});

test.each([
  { written: [100, 200, 300], measured: [100, 300, 300] },
  { written: [100, 200, 9_000], measured: [100, 200, 9_000] },
])("inside a batch, the age is less than a second too low: %j", async ({ written, measured }) => {
  const topic = await TransactionalTopic.start([1]);
  const builder = new BatchBuilder({ bytesMax: 1_000 });
  for (const timestamp of written) builder.append({ value: "x" }, timestamp);
  const bytes = builder.build({ crc32c });
  topic.leader.append(bytes, [...iterateBatches(bytes)]);
  await topic.cluster.time.advance(50);
  expect(await timestampsAt(topic, [0, 1, 2])).toEqual(measured);
});

test("markers and aborted records have no age, but an open transaction has", async () => {
  const topic = await TransactionalTopic.start([1]);
  await topic.write(7, "a=committed", 100);
  await topic.end(7, "commit");
  await topic.write(7, "b=aborted", 200);
  await topic.end(7, "abort");
  expect(await timestampsAt(topic, [0, 1, 2, 3])).toEqual([100, 0, 0, 0]);
  expect(await backlogsAt(topic, [1])).toMatchObject([{ hasNoRecords: true }]);
  await topic.write(7, "c=open", 300);
  expect(await timestampsAt(topic, [1])).toEqual([300]);
  const [committed, open] = await backlogsAt(topic, [0, 1]);
  expect(committed).toMatchObject({ recordOffset: 0 });
  expect(committed).not.toHaveProperty("isBehindTransaction");
  expect(open).not.toHaveProperty("hasNoRecords");
  expect(open).toMatchObject({ recordOffset: 4, isBehindTransaction: true });
});

test("an offset below the log start has the age of the first remaining record", async () => {
  const topic = await TransactionalTopic.start([1]);
  await topic.write(null, "a=1", 100);
  await topic.write(null, "b=2", 200);
  const deletion = [{ ...topic.ref, leaderEpoch: -1, beforeOffset: 1 }];
  void topic.cluster.at(1).deleteRecords(deletion, callFrom("test"));
  await topic.cluster.time.until(() => topic.leader.logStart === 1);
  expect(await timestampsAt(topic, [0, -2])).toEqual([200, 200]);
});

test("an offset in a compacted gap has the age of the next record that remains", async () => {
  const topic = await TransactionalTopic.start([1], {
    "cleanup.policy": "compact",
    "segment.ms": "1",
    "min.cleanable.dirty.ratio": "0",
  });
  await topic.write(null, "a=old", 100);
  await topic.write(null, "a=new", 200);
  await topic.write(null, "b=1", 300);
  await topic.cluster.time.until(() => topic.logOn(1).cleanedEnd >= 2);
  expect(await timestampsAt(topic, [0])).toEqual([200]);
});

test("a timestamp in the future has the age 0, and a missing one has none", async () => {
  const topic = await TransactionalTopic.start([1]);
  await topic.write(null, "a=1", topic.cluster.time.wallMs() + 60_000);
  await topic.write(null, "b=2", -1);
  expect(await timestampsAt(topic, [0, 1])).toEqual([0, null]);
});

test("the work is bounded, and the offsets are reported even without an age", async () => {
  const topic = await TransactionalTopic.start([1]);
  const large = `a=${"x".repeat(backlogReadBytes)}`;
  for (let count = 0; count <= backlogReadsMax; count++) await topic.write(7, large);
  await topic.end(7, "abort");
  const read = vi.spyOn(topic.leader, "read");
  const highWatermark = backlogReadsMax + 2;
  const late = await backlogsAt(topic, [0, highWatermark], { timeoutMs: 0 });
  expect(late).toMatchObject([{ highWatermark, ageMs: null }, { ageMs: 0 }]);
  expect(read).not.toHaveBeenCalled();
  expect(await backlogsAt(topic, [0])).toMatchObject([{ highWatermark, ageMs: null }]);
  expect(read).toHaveBeenCalledTimes(backlogReadsMax);
});

test("a follower names the leader", async () => {
  const topic = await TransactionalTopic.start([2, 1]);
  expect(await backlogsAt(topic, [0])).toMatchObject([
    { error: "NOT_LEADER_OR_FOLLOWER", currentLeader: { leaderId: 2 } },
  ]);
});
