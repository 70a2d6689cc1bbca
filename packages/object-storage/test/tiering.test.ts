import { sleep } from "@sordini/base";
import { ClusterClock } from "@sordini/broker/feature";
import { expect, onTestFinished, test, vi } from "vitest";
import { DownloadCache } from "../src/tiering/download-cache.ts";
import { RemoteReader } from "../src/tiering/remote-reader.ts";
import { callFrom } from "@sordini/broker/test-client";
import { TestCluster } from "@sordini/broker/test-cluster";
import { Mover } from "@sordini/broker/test-moving-cluster";
import { RemoteLog } from "../src/upload/remote-log.ts";
import type { RetainedCut } from "../src/upload/retained-cut.ts";
import { TieredTopic } from "./tiered-topic.ts";
import { remoteOf } from "./with-store.ts";
import { tieredPointerOf } from "../src/pointers.ts";

const disable = { "remote.storage.enable": "false", "remote.log.delete.on.disable": "true" };
const enable = { "remote.storage.enable": "true" };
const retriable = { error: "OFFSET_NOT_AVAILABLE" };

/** Offsets 0 to 19 are only remote, and 20 to 23 are in both tiers. */
async function start(...options: Parameters<typeof TieredTopic.create>) {
  const topic = await TieredTopic.create(...options);
  const { cluster, ref, store } = topic;
  const records = await topic.fill(20);
  await topic.offload();
  records.push(...(await topic.fill(4)));
  await cluster.time.until(() => tieredPointerOf(topic.leader)?.end === 24);
  const at = (offset: number) => ({ ...ref, leaderEpoch: -1, offset, bytesMax: 1 << 20 });
  return { topic, cluster, ref, store, records, at, time: cluster.time };
}

test("the settings are validated as in Kafka, and need a store", async () => {
  const plain = await TestCluster.start([1]);
  await expect(plain.topic("a", { configs: enable })).rejects.toThrow("sordini.object.store.url");
  const topic = await TieredTopic.create([1]);
  expect(await topic.offsets(-5, -6)).toEqual([-1, 0]);
  expect(topic.configure({ "cleanup.policy": "delete,compact" })).toMatch("not compact");
  expect(topic.configure({ "retention.ms": "5", "local.retention.ms": "6" })).toMatch("more than");
  expect(topic.configure({ "retention.bytes": "5", "local.retention.bytes": "-1" })).toMatch(
    "more",
  );
  expect(topic.configure({ "remote.storage.enable": null })).toMatch("delete.on.disable");
  expect(topic.configure({ "local.retention.ms": "6" })).toBeNull();
  expect(topic.configure({ "remote.log.copy.disable": "true" })).toMatch("must be -2");
  expect(topic.configure({ ...disable, "cleanup.policy": "compact" })).toBeNull();
});

test("fetches, offsets and backlogs cover both tiers", async () => {
  const { topic, cluster, records, at, time } = await start([1]);
  expect(await topic.readAll()).toEqual(records);
  expect(await topic.readAll(1)).toEqual(records);
  expect(await topic.offsets(-1, -2, -3, -4, -5, -6)).toEqual([24, 0, 23, 20, 23, 24]);
  expect(await topic.offsets(0, 1007, 1019, 1020, 1024)).toEqual([0, 7, 19, 20, -1]);
  const ageMs = expect.closeTo(time.wallMs() - 1005, -1);
  const backlogs = cluster.broker(1).api.describeBacklogs([at(5)], callFrom("test"));
  expect(await topic.settled(backlogs)).toEqual([
    { logStart: 0, highWatermark: 24, ageMs, recordOffset: 5 },
  ]);
  await topic.write(null, "k=late", 5000);
  await topic.fill(2);
  await topic.offload();
  expect(await topic.offsets(-3)).toEqual([24]);
  await topic.deleteBelow(25);
  expect(await topic.offsets(-3, 0, 4000)).toEqual([26, 25, -1]);
});

test.each(["local", "remote"])("a deleted %s record has no largest timestamp", async (tier) => {
  const topic = await TieredTopic.create([1]);
  await topic.writeTimestamps([9000, 1000, 5000, 5000, 1000]);
  await topic.writeTimestamps([2000, 5000, 1000, 3000]);
  if (tier === "remote") await topic.offload();
  const found: (number | string)[] = [];
  for (const logStart of [1, 3, 4, 7]) {
    await topic.deleteBelow(logStart);
    found.push(...(await topic.offsets(-3)));
  }
  expect(found).toEqual([2, 3, 6, 8]);
});

test("total retention that waits for the store does not delay local retention", async () => {
  const { topic, time } = await start([1]);
  const read = vi.spyOn(RemoteReader.prototype, "run").mockReturnValue(new Promise(() => {}));
  onTestFinished(() => read.mockRestore());
  topic.configure({ "retention.bytes": "100000" });
  await time.until(() => read.mock.calls.length > 0, 1000);
  topic.configure({ "local.retention.bytes": "0" });
  await time.advance(1000);
  expect(topic.leader.localStart).toBe(24);
});

test("a store that hangs delays no local partition", async () => {
  const { cluster, ref, store, at, time } = await start([1]);
  const local = { ...at(0), ...(await cluster.topic("local")) };
  await cluster.at(1).produce(local, ["a"]);
  store.onCall = () => "hang";
  const poll = cluster.at(1).poll(ref, { partitions: [at(0), local], maxWaitMs: 5000 });
  await time.advance(5);
  expect(poll.response).toMatchObject([{ nextOffset: 0, logStart: 0 }, { nextOffset: 1 }]);
});

test.each(["unavailable", "missing", "corrupt", "partial"] as const)(
  "an object that is %s is a retriable error",
  async (fault) => {
    const { topic, cluster, ref, store, records, time } = await start([1]);
    store.onCall = ({ name }) => (name.endsWith(".data") ? fault : undefined);
    expect(await cluster.at(1).fetch(ref)).toMatchObject(retriable);
    expect(await topic.offsets(1005, 1030, -2)).toEqual([retriable.error, -1, 0]);
    store.onCall = null;
    await time.advance(1000);
    expect(await topic.readAll()).toEqual(records);
  },
);

test("readers share downloads, and all make progress with a cache of one block", async () => {
  const { cluster, ref, store, time } = await start([1], { cacheBytes: 1 });
  let gets = 0;
  store.onCall = () => sleep(time, 5).then(() => void gets++);
  const poll = (offset: number) => cluster.at(1).poll(ref, { offset });
  let polls = Array.from({ length: 100 }, (_, index) => poll(index % 20));
  await time.until(() => {
    polls = polls.flatMap((each) => {
      const [result] = each.response ?? [];
      if (result === undefined) return each;
      if ("error" in result) throw new Error(result.message);
      return result.nextOffset < 24 ? poll(result.nextOffset) : [];
    });
    return polls.length === 0;
  });
  expect(gets).toBeLessThan(200);
});

test("read-ahead hides the latency of the store", async () => {
  const topic = await TieredTopic.create([1], { blockBytes: 1, uploadDelayMs: 4000 });
  const { time } = topic.cluster;
  const records = await topic.fill(60);
  await topic.offload();
  topic.store.onCall = () => sleep(time, 100);
  const startMs = time.monotonicMs();
  expect(await topic.readAll()).toEqual(records);
  expect(time.monotonicMs() - startMs).toBeLessThan(1200);
});

test("the small objects of a quiet partition are read ahead, with one request each", async () => {
  const topic = await TieredTopic.create([1], { pageLength: 64 });
  const { time } = topic.cluster;
  const records: string[] = [];
  while (records.length < 60) {
    records.push(...(await topic.fill(1)));
    await time.until(() => tieredPointerOf(topic.leader)?.end === records.length);
  }
  await topic.offload();
  let downloads = 0;
  topic.store.onCall = ({ name }) => {
    if (name.endsWith(".data")) downloads += 1;
    return sleep(time, 100);
  };
  const startMs = time.monotonicMs();
  expect(await topic.readAll()).toEqual(records);
  expect(time.monotonicMs() - startMs).toBeLessThan(1000);
  expect(downloads).toBe(60);
});

test("the cache does not fill up with a year of tiny downloads", async () => {
  const cache = new DownloadCache({ timers: new TestCluster().time, bytesMax: 128 * 2 ** 20 });
  const download = { sizeBytes: 100, run: () => Promise.resolve() };
  for (let index = 0; index < 10_000; index++) await cache.get(`${index}`, download);
  expect([cache.has("0"), cache.has("9999")]).toEqual([false, true]);
});

test("aborted records stay hidden, also if their marker is local", async () => {
  const topic = await TieredTopic.create([1, 2]);
  await topic.write(1, "a=aborted");
  await topic.write(2, "b=committed");
  await topic.end(2, "commit");
  await topic.write(3, "c=open");
  await topic.write(1, "d=aborted");
  await topic.end(1, "abort");
  await topic.offload();
  expect(topic.leader.localStart).toBe(3);
  await topic.failOver();
  expect(await topic.readAll()).toEqual(["b=committed"]);
  await topic.end(3, "commit");
  await topic.write(1, "e=committed");
  await topic.end(1, "commit");
  const committed = ["b=committed", "c=open", "e=committed"];
  expect(await topic.readAll()).toEqual(committed);
  await topic.offload();
  expect(await topic.readAll()).toEqual(committed);
  expect(await topic.readAll(1)).toEqual(committed);
});

test("the epochs of remote offsets are exact", async () => {
  const { topic, cluster, ref, at } = await start([1, 2]);
  await topic.failOver();
  await topic.fill(4);
  await topic.offload();
  const ends = cluster.broker(2).api.findEpochEnds([{ ...at(0), epoch: 0 }], callFrom("test"));
  expect(await topic.settled(ends)).toEqual([{ epoch: 0, end: 24 }]);
  const fetch = (offset: number) =>
    cluster.at(2).fetch(ref, { partitions: [{ ...at(offset), lastEpoch: 0 }] });
  expect(await fetch(24)).not.toHaveProperty("error");
  expect(await fetch(25)).toMatchObject({ diverging: { epoch: 0, end: 24 } });
});

test("a consumer beyond the local start is rewound into the tiered records (I24)", async () => {
  const { topic, cluster, ref, at } = await start([1, 2]);
  await topic.failOver();
  await topic.fill(8);
  await topic.offload();
  const { localStart } = topic.leader;
  expect(localStart).toBeGreaterThan(24);
  for (const offset of [localStart + 50, localStart]) {
    const partitions = [{ ...at(offset), lastEpoch: 0 }];
    expect(await cluster.at(2).fetch(ref, { partitions })).toMatchObject({
      diverging: { epoch: 0, end: 24 },
    });
  }
});

test("a follower refers a consumer of remote offsets to the leader", async () => {
  const { cluster, ref } = await start([1, 2]);
  expect(await cluster.at(2).fetch(ref, { rack: "2" })).toMatchObject({
    error: "NOT_LEADER_OR_FOLLOWER",
  });
  expect(await cluster.at(1).fetch(ref, { rack: "2" })).not.toHaveProperty("preferredReplica");
  expect(await cluster.at(2).fetch(ref, { rack: "2", offset: 20 })).toMatchObject({ logStart: 0 });
});

test("DeleteRecords needs no store, and outlasts a leader change", async () => {
  const { topic, cluster, ref, store, records, time } = await start([1, 2]);
  await topic.readAll();
  store.onCall = () => "unavailable";
  expect(await topic.deleteBelow(7)).toEqual({ lowWatermark: 7 });
  expect(await cluster.at(1).fetch(ref, { offset: 6 })).toMatchObject({
    error: "OFFSET_OUT_OF_RANGE",
  });
  await topic.failOver();
  expect(await topic.offsets(-2)).toEqual([7]);
  records.push(...(await topic.fill(3)));
  expect(await topic.deleteBelow(25)).toEqual({ lowWatermark: 25 });
  store.onCall = null;
  await time.advance(200);
  await topic.offload();
  expect(await topic.readAll()).toEqual(records.slice(25));
});

test.each([0, 1, 2, 4, 8])("a deletion %i ms after enabling is never undone", async (delayMs) => {
  const { topic, records, time } = await start([1, 2]);
  topic.configure(disable);
  await time.until(() => tieredPointerOf(topic.leader) === null);
  expect(await topic.offsets(-2, -5)).toEqual([20, -1]);
  topic.configure(enable);
  await time.advance(delayMs);
  expect(await topic.deleteBelow(22)).toEqual({ lowWatermark: 22 });
  await topic.failOver();
  await topic.offload();
  expect(await topic.readAll()).toEqual(records.slice(22));
});

test("without uploads, only total retention goes beyond the remote end", async () => {
  const { topic, store, time } = await start([1, 2]);
  store.onCall = ({ operation }) => (operation === "put" ? "unavailable" : undefined);
  await topic.failOver();
  await topic.fill(4);
  topic.configure({ "local.retention.ms": "0" });
  await time.advance(300);
  expect(await topic.offsets(-2, -4)).toEqual([0, 24]);
  store.onCall = () => "unavailable";
  topic.configure({ "retention.bytes": "100" });
  await time.advance(300);
  expect(await topic.offsets(-2, -4)).toEqual([26, 26]);
});

test("total retention counts both tiers once, and distrusts a suspect clock", async ({
  onTestFinished,
}) => {
  const { topic, records, store, time } = await start([1]);
  topic.configure({ "retention.bytes": `${tieredPointerOf(topic.leader)!.bytes >> 1}` });
  await time.advance(300);
  const { logStart } = topic.leader;
  expect(logStart).toBeGreaterThan(7);
  expect(logStart).toBeLessThanOrEqual(12);
  const suspect = vi.spyOn(ClusterClock.prototype, "isSuspect", "get").mockReturnValue(true);
  onTestFinished(() => suspect.mockRestore());
  topic.configure({ "retention.ms": "1" });
  await time.advance(300);
  expect(await topic.readAll()).toEqual(records.slice(logStart));
  store.onCall = () => "unavailable";
  await topic.fill(2);
  suspect.mockRestore();
  await time.advance(300);
  expect(await topic.offsets(-2, -4)).toEqual([26, 26]);
});

test("a retention that is raised while the store is slow deletes nothing", async () => {
  const { topic, records, store, time } = await start([1]);
  const response = Promise.withResolvers<void>();
  let isWaiting = false;
  store.onCall = async ({ operation, name }) => {
    if (operation !== "get" || !name.endsWith(".page")) return;
    isWaiting = true;
    await response.promise;
  };
  topic.configure({ "retention.bytes": `${tieredPointerOf(topic.leader)!.bytes >> 1}` });
  await time.until(() => isWaiting);
  topic.configure({ "retention.bytes": "1000000" });
  await time.advance(50);
  response.resolve();
  await time.advance(300);
  expect(await topic.readAll()).toEqual(records);
});

test("a new leader reads the object that also has its manifest", async () => {
  const { topic, records, store } = await start([1, 2]);
  await topic.offload();
  store.onCall = ({ operation }) => (operation === "put" ? "unavailable" : undefined);
  await topic.cluster.time.advance(200);
  // The uploader must not get the manifest first, since the reader would then use that one.
  const known = vi.spyOn(RemoteLog.prototype, "knownManifest").mockReturnValue(undefined);
  onTestFinished(() => known.mockRestore());
  await topic.failOver();
  expect(await topic.readAll()).toEqual(records);
});

test("total retention waits for the upload of a cut", async () => {
  const { topic, cluster, ref, store, time } = await start([1]);
  store.onCall = ({ operation }) => (operation === "put" ? sleep(time, 1000) : undefined);
  await topic.fill(1);
  const cut = remoteOf(cluster.broker(1)).retain(ref, { retainMs: 60_000 }) as RetainedCut;
  topic.configure({ "retention.ms": "1" });
  await time.until(() => topic.leader.logStart === 25);
  expect(await topic.settled(cut.upload(1000))).toMatchObject({ logStart: 0, end: 25 });
});

test("a moved replica copies only the local tail, and then serves everything", async () => {
  const { topic, cluster, ref, records } = await start([1]);
  await cluster.startBroker(2);
  await new Mover(cluster).move(ref, [2]);
  expect(await topic.contents(2)).toEqual(records.slice(20));
  expect(await topic.readAll()).toEqual(records);
});

test("local records stay until a manifest says that the partition is tiered", async () => {
  const topic = await TieredTopic.create([1]);
  const { cluster, store } = topic;
  store.onCall = ({ operation }) =>
    operation === "put" && tieredPointerOf(topic.leader) !== null ? "unavailable" : undefined;
  topic.configure({ "local.retention.bytes": "0" });
  await topic.fill(3);
  await cluster.time.advance(2000);
  expect(tieredPointerOf(topic.leader)?.end).toBeGreaterThan(0);
  expect(topic.leader.localStart).toBe(0);
  store.onCall = null;
  await cluster.time.until(() => topic.leader.localStart === 3);
});
