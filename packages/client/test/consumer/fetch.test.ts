import { errorCode } from "@sordini/base";
import { magicAtByte } from "@sordini/records";
import { expect, test } from "vitest";
import { followerChoiceMs } from "../../src/limits.ts";
import { type ConsumerOptions, string } from "../../src/index.ts";
import { clientWithClock } from "../fake/client-with-clock.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";
import { collect } from "./collect.ts";

const topic = { name: "t", value: string } as const;
const values = ["0", "1", "2"];

/** Broker 0 leads a partition with three batches, and redirects any rack to broker 1. */
async function setUp() {
  const cluster = await FakeCluster.start(2);
  cluster.createTopic("t", 1);
  cluster.log("t").isr = [0, 1];
  for (const value of values) cluster.log("t").write([{ value }]);
  const [leader, follower] = [cluster.broker(0), cluster.broker(1)];
  leader.fetches.override = (_, { rackId }) => (rackId === "" ? null : { preferredReadReplica: 1 });
  const { client, advanceClock } = clientWithClock({ bootstrap: cluster.bootstrap });
  const readAll = (options: ConsumerOptions = {}) => {
    const consumer = client.consumer({ from: 0, stopAtEnd: true, ...options });
    return collect(consumer.subscribe(topic), ({ value }) => value);
  };
  const dispose = () => client.close().then(() => cluster.close());
  return {
    cluster,
    client,
    leader,
    follower,
    readAll,
    advanceClock,
    [Symbol.asyncDispose]: dispose,
  };
}

test("a consumer with a rack reads from the follower that the leader names", async () => {
  await using w = await setUp();
  expect(await w.readAll({ rack: "b" })).toEqual(values);
  expect(w.leader.fetches.requests).toHaveLength(1);
});

test.each([
  { errorCode: errorCode("OFFSET_OUT_OF_RANGE") },
  { divergingEpoch: { epoch: 0, endOffset: 0 } },
])("a follower cannot move the position with %j", async (result) => {
  await using w = await setUp();
  w.follower.fetches.override = () => result;
  expect(await w.readAll({ rack: "b", from: 1, outOfRange: "latest" })).toEqual(["1", "2"]);
  expect(w.follower.fetches.requests).toHaveLength(1);
});

test("the leader serves a consumer that cannot reach its follower", async () => {
  await using w = await setUp();
  w.follower.close();
  expect(await w.readAll({ rack: "b" })).toEqual(values);
});

test.each(["expires", "leaves the ISR"])(
  "the leader chooses again if its choice %s",
  async (event) => {
    await using w = await setUp();
    await w.client.consumer({ from: 0, rack: "b" }).subscribe(topic).next();
    if (event === "expires") w.advanceClock(followerChoiceMs);
    else w.cluster.log("t").isr = [0];
    w.cluster.createTopic("other", 1);
    await w.client.producer().ready("other"); // Any lookup refreshes the metadata.
    await expect.poll(() => w.leader.fetches.requests.length).toBeGreaterThan(1);
  },
);

test("topics are named for a broker that predates topic ids in Fetch", async () => {
  await using w = await setUp();
  w.leader.fetches.serve(12);
  expect(await w.readAll()).toEqual(values);
});

test("an old message format fails the iteration after the records before it", async () => {
  await using w = await setUp();
  w.cluster.log("t").batches[1]!.bytes[magicAtByte] = 1;
  const records = w.client.consumer({ from: 0 }).subscribe(topic);
  expect((await records.next()).value?.value).toBe("0");
  await expect(records.next()).rejects.toThrow("t-0 has records in message format v1");
});

test("stopAtEnd does not wait for records that were truncated", async () => {
  await using w = await setUp();
  const truncated = { divergingEpoch: { epoch: 0, endOffset: 1 }, highWatermark: 1 };
  w.leader.fetches.override = ({ fetchOffset }) => (fetchOffset === 2 ? truncated : null);
  expect(await w.readAll({ fetchBytes: 1 })).toEqual(["0", "1"]);
});

test.each([
  { before: [0, 2, 3, 3], after: [0, 2, 2, 2, 2], firstReplaced: 2 },
  { before: [0, 0, 3, 3], after: [0, 2, 2, 2, 2], firstReplaced: 1 },
  { before: [3, 3, 4, 4], after: [2, 2, 2, 2, 2], firstReplaced: 0 },
])("nothing is skipped if the epochs $after replace $before (KIP-279)", async (each) => {
  await using w = await setUp();
  const log = w.cluster.log("t");
  const replaceLog = (epochs: number[]) => {
    log.batches.length = 0;
    log.logEnd = 0;
    for (const epoch of epochs) {
      log.leaderEpoch = epoch;
      log.write([{ value: "" }]);
    }
    log.leaderEpoch = 5;
  };
  replaceLog(each.before);
  const records = w.client.consumer({ from: 0 }).subscribe(topic);
  for (const _ of each.before) await records.next();
  replaceLog(each.after);
  w.leader.fetches.override = ({ fetchOffset, lastFetchedEpoch }) => {
    const endOffset = each.after.findLastIndex((epoch) => epoch <= lastFetchedEpoch) + 1;
    const epoch = each.after[endOffset - 1]!;
    if (epoch === lastFetchedEpoch && endOffset >= fetchOffset) return null;
    return { divergingEpoch: { epoch, endOffset } };
  };
  w.leader.fetches.pump();
  expect((await records.next()).value?.offset).toBe(each.firstReplaced);
});

test.each([
  ["Sordini", 1],
  ["Kafka", 2],
])("repeated seeks on %s take %i connections", async (product, count) => {
  await using w = await setUp();
  w.leader.listener.isSordini = product === "Sordini";
  const consumer = w.client.consumer({ from: 2, maxWaitMs: 300_000 });
  const records = consumer.subscribe(topic);
  const sockets = new Set();
  for (let seek = 0; seek < 5; seek++) {
    expect((await records.next()).value?.value).toBe("2");
    for (const socket of w.leader.fetches.connections.keys()) sockets.add(socket);
    await consumer.seek({ topic: "t", partition: 0, to: 2 });
  }
  expect(sockets.size).toBe(count);
});

test("a quiet partition's record does not keep the whole response in memory", async () => {
  await using w = await setUp();
  w.cluster.createTopic("uneven", 3); // Partitions 0 and 2 have the same leader.
  w.cluster.log("uneven", 0).write([{ value: "x".repeat(500_000) }]);
  w.cluster.log("uneven", 2).write([{ value: "x" }]);
  const records = w.client.consumer({ from: 0, stopAtEnd: true }).subscribe("uneven");
  const sizes = await collect(records, ({ rawValue }) => rawValue!.buffer.byteLength);
  expect(Math.min(...sizes)).toBeLessThan(1000);
});

test.each(["gzip", "snappy", "lz4", "zstd"] as const)(
  "a small record does not keep the output buffer of %s in memory",
  async (compression) => {
    await using w = await setUp();
    await w.client.producer({ compression }).send(topic, { value: "x".repeat(1500) });
    const records = w.client.consumer({ from: values.length, stopAtEnd: true }).subscribe(topic);
    const [size] = await collect(records, ({ rawValue }) => rawValue!.buffer.byteLength);
    expect(size).toBeLessThan(8000);
  },
);
