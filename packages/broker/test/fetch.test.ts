import { describe, expect, test } from "vitest";
import { fetchOnce } from "../src/requests/fetch-once.ts";
import { batchOf, callerAt, callFrom, valuesOf } from "./client.ts";
import { TestCluster } from "./cluster.ts";

async function withRecords(values: readonly string[]) {
  const cluster = await TestCluster.start([1]);
  const flights = await cluster.topic("flights");
  for (const value of values) await cluster.at(1).produce(flights, [value]);
  return { cluster, flights };
}

describe("fetch", () => {
  test("returns whole batches, starting with the one that contains the offset", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    await cluster.at(1).produce(flights, ["a", "b", "c"]);
    await cluster.at(1).produce(flights, ["d"]);
    const result = await cluster.at(1).fetch(flights, { offset: 1 });
    expect(result).toMatchObject({ highWatermark: 4, logStart: 0, nextOffset: 4 });
    expect("recordSets" in result && result.recordSets.flatMap(valuesOf)).toEqual([
      "a",
      "b",
      "c",
      "d",
    ]);
  });

  test("returns only the first batch if it exceeds the size limit (KIP-74)", async () => {
    const { cluster, flights } = await withRecords(["a", "b"]);
    expect(await cluster.at(1).fetch(flights, { bytesMax: 1 })).toMatchObject({ nextOffset: 1 });
  });

  test("returns nothing at the log end, and an error outside the log", async () => {
    const { cluster, flights } = await withRecords(["a", "b"]);
    expect(await cluster.at(1).fetch(flights, { offset: 2 })).toMatchObject({
      recordSets: [],
      sizeBytes: 0,
    });
    for (const offset of [3, -1]) {
      const result = await cluster.at(1).fetch(flights, { offset });
      expect(result).toMatchObject({ error: "OFFSET_OUT_OF_RANGE" });
    }
  });

  test("stale and unknown leader epochs are fenced (I22)", async () => {
    const { cluster, flights } = await withRecords(["a"]);
    const { leaderEpoch } = cluster.state(flights);
    const fetch = (epoch: number) => cluster.at(1).fetch(flights, { leaderEpoch: epoch });
    expect(await fetch(leaderEpoch)).toMatchObject({ nextOffset: 1 });
    expect(await fetch(leaderEpoch + 1)).toMatchObject({ error: "UNKNOWN_LEADER_EPOCH" });
    expect(await fetch(leaderEpoch - 2)).toMatchObject({ error: "FENCED_LEADER_EPOCH" });
  });

  test("a broker without a replica refuses the fetch (B39)", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [2] });
    expect(await cluster.at(1).fetch(flights)).toMatchObject({
      error: "NOT_LEADER_OR_FOLLOWER",
      currentLeader: { leaderId: 2 },
    });
  });

  test("nothing above the high watermark is served (I24)", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    await cluster.at(1).produce(flights, ["a"]);
    cluster.network.cut(1, 2);
    await cluster.at(1).produce(flights, ["b"], { acks: 0 });
    expect(await cluster.at(1).read(flights)).toEqual(["a"]);
    expect(await cluster.at(1).fetch(flights, { offset: 2 })).toMatchObject({ recordSets: [] });
  });

  test("records that are no longer cached are read from the disk", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    const values = Array.from({ length: 60 }, (_, i) => `${i}`.padEnd(100_000, "."));
    for (const value of values) await cluster.at(1).produce(flights, [value]);
    expect(await cluster.at(1).read(flights)).toEqual(values);
  });
});

describe("long poll", () => {
  test("returns as soon as a record arrives", async () => {
    const { cluster, flights } = await withRecords([]);
    const poll = cluster.at(1).poll(flights, { maxWaitMs: 5000 });
    await cluster.time.advance(100);
    expect(poll.response).toBeUndefined();
    await cluster.at(1).produce(flights, ["a"]);
    await cluster.time.settle();
    expect(poll.response).toMatchObject([{ nextOffset: 1, highWatermark: 1 }]);
  });

  test("returns an empty response after maxWaitMs, and not earlier", async () => {
    const { cluster, flights } = await withRecords([]);
    const poll = cluster.at(1).poll(flights, { maxWaitMs: 300 });
    await cluster.time.advance(299);
    expect(poll.response).toBeUndefined();
    await cluster.time.advance(20);
    expect(poll.response).toMatchObject([{ sizeBytes: 0, nextOffset: 0 }]);
  });

  test("waits for minBytes", async () => {
    const { cluster, flights } = await withRecords([]);
    const size = batchOf(["a"]).length;
    const poll = cluster.at(1).poll(flights, { minBytes: 3 * size, maxWaitMs: 5000 });
    for (let i = 0; i < 2; i++) await cluster.at(1).produce(flights, ["a"]);
    await cluster.time.advance(10);
    expect(poll.response).toBeUndefined();
    await cluster.at(1).produce(flights, ["a"]);
    await cluster.time.settle();
    expect(poll.response).toMatchObject([{ sizeBytes: 3 * size, nextOffset: 3 }]);
  });

  test("caps minBytes at the response's size limit", async () => {
    const { cluster, flights } = await withRecords(["a"]);
    const poll = cluster.at(1).poll(flights, { minBytes: 1000, bytesMax: 10, maxWaitMs: 5000 });
    await cluster.time.settle();
    expect(poll.response).toMatchObject([{ nextOffset: 1 }]);
  });

  test("returns immediately if one partition has an error", async () => {
    const { cluster, flights } = await withRecords([]);
    const handle = fetchOnce(cluster.broker(1).api, {
      caller: callerAt("test"),
      isolation: "readCommitted",
      minBytes: 1,
      maxWaitMs: 5000,
      bytesMax: 1000,
      partitions: [
        { ...flights, leaderEpoch: -1, offset: 0, bytesMax: 1000 },
        { ...flights, partition: 9, leaderEpoch: -1, offset: 0, bytesMax: 1000 },
      ],
    });
    await cluster.time.advance(1);
    expect(await handle.response).toMatchObject([
      { sizeBytes: 0 },
      { error: "UNKNOWN_TOPIC_OR_PARTITION" },
    ]);
  });

  test("never responds after it is cancelled", async () => {
    const { cluster, flights } = await withRecords([]);
    const poll = cluster.at(1).poll(flights, { maxWaitMs: 300 });
    poll.cancel();
    await cluster.at(1).produce(flights, ["a"]);
    await cluster.time.advance(1000);
    expect(poll.response).toBeUndefined();
  });

  test("returns an error when its topic is deleted", async () => {
    const { cluster, flights } = await withRecords([]);
    const poll = cluster.at(1).poll(flights, { maxWaitMs: 5000 });
    cluster.controller.run({ kind: "deleteTopics", names: ["flights"], topicIds: [] });
    await cluster.time.advance(10);
    expect(poll.response).toMatchObject([{ error: "UNKNOWN_TOPIC_ID" }]);
  });
});

describe("a consumer that sends the epoch of its last record (KIP-595)", () => {
  test("learns where the log diverges from what it has read", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    await cluster.at(1).produce(flights, ["a"]);
    const { leaderEpoch: lastEpoch } = cluster.state(flights);
    cluster.killAndFence(1);
    const read = async (offset: number) => {
      const partitions = [{ ...flights, leaderEpoch: -1, offset, lastEpoch, bytesMax: 1_000 }];
      return cluster.at(2).fetch(flights, { partitions });
    };
    await cluster.time.until(() => cluster.state(flights).leader === 2);
    await cluster.time.advance(50);
    await cluster.at(2).produce(flights, ["b"]);
    await cluster.at(2).produce(flights, ["c"]);
    expect(await read(1)).toMatchObject({ nextOffset: 3, lastStable: 3 });
    const diverging = { epoch: lastEpoch, end: 1 };
    expect(await read(2)).toMatchObject({ error: "OFFSET_OUT_OF_RANGE", diverging });
    expect(await read(9)).toMatchObject({ error: "OFFSET_OUT_OF_RANGE", diverging });
  });

  test("continues to read records of later epochs", async () => {
    const cluster = await TestCluster.start([1, 2]);
    const flights = await cluster.topic("flights", { replicas: [1, 2] });
    await cluster.at(1).produce(flights, ["a"]);
    const { leaderEpoch: lastEpoch } = cluster.state(flights);
    cluster.killAndFence(1);
    await cluster.time.until(() => cluster.state(flights).leader === 2);
    await cluster.time.advance(50);
    const size = 2 * 70;
    const partitions = [{ ...flights, leaderEpoch: -1, offset: 1, lastEpoch, bytesMax: 1_000 }];
    const poll = cluster.at(2).poll(flights, { partitions, minBytes: size, maxWaitMs: 5_000 });
    for (const value of ["b", "c"]) await cluster.at(2).produce(flights, [value]);
    await cluster.time.until(() => poll.response !== undefined);
    expect(poll.response).toMatchObject([{ nextOffset: 3 }]);
  });
});

describe("list offsets", () => {
  const at = (timestampMs: number) => ({ timestampMs, leaderEpoch: -1 });

  test("latest, earliest, largest timestamp, by time", async () => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights");
    await cluster.at(1).produce(flights, ["a", "b"]); // timestamps 1000, 1001
    await cluster.at(1).produce(flights, ["c"]); // 1000
    const { leaderEpoch } = cluster.state(flights);
    const requests = [-1, -2, -3, 0, 1001, 1002].map((each) => ({ ...flights, ...at(each) }));
    expect(await cluster.at(1).listOffsets(requests, callFrom("test"))).toEqual([
      { offset: 3, timestampMs: -1, leaderEpoch },
      { offset: 0, timestampMs: -1, leaderEpoch },
      { offset: 1, timestampMs: 1001, leaderEpoch },
      { offset: 0, timestampMs: 1000, leaderEpoch },
      { offset: 1, timestampMs: 1001, leaderEpoch },
      { offset: -1, timestampMs: -1, leaderEpoch: -1 },
    ]);
  });

  test("a new leader never reports a stale high watermark (I15, KIP-207, B38)", async () => {
    const cluster = await TestCluster.start([1, 2, 3]);
    const flights = await cluster.topic("flights", { replicas: [1, 2, 3] });
    cluster.network.hasBackpressure = true; // The followers get "a", but not its commit.
    await cluster.at(1).produce(flights, ["a"]);
    cluster.network.cut(2, 3); // The new leader cannot reach the other ISR member.
    cluster.killAndFence(1);
    await cluster.time.advance(50);
    const { leader } = cluster.state(flights);
    const latest = async () =>
      (await cluster.at(leader).listOffsets([{ ...flights, ...at(-1) }], callFrom("test")))[0];
    const notYet = { error: "OFFSET_NOT_AVAILABLE" };
    expect(await latest()).toMatchObject(notYet);
    expect(await cluster.at(leader).fetch(flights)).toMatchObject(notYet);
    const poll = cluster.at(leader).poll(flights, { maxWaitMs: 5000 });
    await cluster.time.advance(50);
    expect(poll.response).toBeUndefined();
    cluster.network.hasBackpressure = false;
    cluster.network.heal();
    await cluster.time.until(() => poll.response !== undefined);
    expect(poll.response).toMatchObject([{ nextOffset: 1 }]);
    expect(await latest()).toMatchObject({ offset: 1 });
  });
});
