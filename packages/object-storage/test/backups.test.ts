import { coordinatorPartitionOf, crc32c, type Failure, isFailure, joinBytes } from "@sordini/base";
import { ClusterClock, type Groups, MetadataSync } from "@sordini/broker/feature";
import { topicByName } from "@sordini/metadata";
import { restorePendingKey, type TransactionRef } from "@sordini/model";
import { stampBatch, withoutProducer } from "@sordini/records";
import { backupNamesOf, getBackup, listBackups } from "../src/format/index.ts";
import { copyRecords, storedPartitionsOf, verifyBackup } from "../src/restore/index.ts";
import { fillerBatch } from "@sordini/storage";
import { expect, onTestFinished, test, vi } from "vitest";
import { batchOf, callFrom } from "@sordini/broker/test-client";
import { recoverQuorum, restoreOne, startUploading } from "./uploading-cluster.ts";
import { remoteOf, withStore } from "./with-store.ts";

const call = callFrom("test");
const pending = { [restorePendingKey]: "true" };

function succeeded<T extends object>(result: T | Failure): T {
  if (isFailure<T>(result)) throw new Error(result.message);
  return result;
}

async function start(replicas = [1]) {
  const limits = { backupWaitMs: 500, collectGraceMs: 6000, collectIntervalMs: 3000 };
  const base = await startUploading({ replicas }, limits);
  const { cluster, store, time, finish } = base;
  const { api, groups } = cluster.broker(1);
  const remote = remoteOf(cluster.broker(1));
  await time.until(() => remote.ownership.isResponsible, 10_000);
  const ports = { store, crc32c, timers: time };
  const configure = (values: Record<string, string | null>, topic = "") => {
    const resource = { type: topic === "" ? "cluster" : "topic", name: topic } as const;
    const changes = Object.entries(values).map(([key, value]) => ({ resource, key, value }));
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    return time.advance(10);
  };
  await configure({ "offsets.topic.num.partitions": "1", "offsets.topic.replication.factor": "1" });
  const tryCreate = () => finish(api.createBackup({}, call));
  return {
    ...base,
    api,
    groups: groups as Groups,
    ports,
    configure,
    tryCreate,
    create: async () => getBackup(ports, succeeded(await tryCreate())),
    ids: async () => (await listBackups(ports, cluster.clusterId)).map(({ id }) => id),
    commit: async (offset: number, transaction?: TransactionRef, topic = "a") => {
      await groups.coordinatorOf("app", call);
      const offsets = [{ topic, partition: 0, offset, leaderEpoch: -1, metadata: "" }];
      const sender = { groupId: "app", memberId: "", instanceId: null, generation: -1 };
      const command = { kind: "commitOffsets", ...sender, retentionMs: -1, offsets } as const;
      const reply = await groups.submit({ ...command, transaction }, call).reply;
      return succeeded(reply).offsets[0]?.failure;
    },
  };
}

test("a backup names offline partitions and missing groups", async () => {
  const { cluster, groups, create, write, configure, finish } = await start([1, 2]);
  await write("a=1");
  await cluster.topic("b", { replicas: [2] });
  await configure({ "offsets.topic.num.partitions": "2" });
  await finish(groups.coordinatorOf("app", call));
  expect((await create()).problems).toEqual([]);
  cluster.killAndFence(2);
  expect((await create()).problems).toEqual([
    expect.stringMatching(/^The groups of __consumer_offsets-\d are missing: It has no leader/),
    "b-0 ends at offset 0: It has no leader",
  ]);
});

test("a backup with two corrupt objects is listed as such, and expires", async () => {
  const { api, store, time, create, ids, configure, finish } = await start();
  const names = Object.values(backupNamesOf(await create()));
  for (const name of names) store.objects.set(name, new Uint8Array(1));
  const listed = await finish(api.listBackups({ limit: 1 }, call));
  expect(listed).toMatchObject([{ problems: [expect.stringContaining("corrupt")] }]);
  await configure({ "sordini.backup.retention.ms": "1000" });
  await time.advance(2000);
  const { id } = await create();
  await time.advance(500);
  expect(await ids()).toEqual([id]);
});

test("a backup has inherited settings, and all values in their canonical form", async () => {
  const { create, configure } = await start();
  await configure({ "log.cleaner.delete.retention.ms": "7", "log.local.retention.ms": "8000" });
  await configure({ "remote.storage.enable": "TRUE" }, "a");
  expect((await create()).topics[0]).toMatchObject({
    configs: { "remote.storage.enable": "true" },
    inheritedConfigs: {
      "delete.retention.ms": "7",
      "local.retention.ms": "8000",
      "max.compaction.lag.ms": "604800000",
    },
    chosenKeys: ["delete.retention.ms", "local.retention.ms"],
  });
});

test("a reupload replaces a lost object, but never a tiered copy", async () => {
  const { api, store, prefix, files, upload, copy, finish, configure } = await start();
  const reupload = (topic: string) => finish(api.createBackup({ reupload: topic }, call));
  await upload("a=1");
  store.objects.delete(prefix + files().find((file) => file.endsWith(".data")));
  await upload("b=1");
  await expect(copy()).rejects.toMatchObject({ kind: "missing" });
  expect(await reupload("a")).toMatchObject({ problems: [] });
  expect((await copy()).records).toEqual(["a=1", "b=1"]);
  expect(await reupload("b")).toMatchObject({ error: "INVALID_REQUEST" });
  await configure({ "remote.storage.enable": "true" }, "a");
  expect(await reupload("a")).toMatchObject({ message: expect.stringContaining("is tiered") });
});

test("a backup whose document is stored too late is not listed", async () => {
  const { store, time, tryCreate, ids } = await start();
  store.onCall = async ({ name }) => {
    if (name.endsWith(".backup")) await new Promise<void>((done) => void time.after(3500, done));
  };
  expect(await tryCreate()).toMatchObject({ message: expect.stringContaining("took so long") });
  expect(await ids()).toEqual([]);
});

test("no object is deleted early while a broker has a longer interval, or is down", async () => {
  const limits = { collectGraceMsMax: 20_000 };
  const { cluster, store, time, upload, pointer, files, restart, log, finish } =
    await startUploading({}, limits);
  const isReplacedManifestKept = async (waitMs: number) => {
    const { manifest } = pointer()!;
    await finish(log().raiseLogStart(log().logEnd));
    await upload("a=2");
    await time.advance(waitMs);
    return files().includes(manifest);
  };
  await upload("a=1");
  cluster.brokerOptions = withStore(store, { ...limits, collectGraceMs: 20_000 });
  await cluster.startBroker(2);
  expect(await isReplacedManifestKept(3000)).toBe(true);
  await restart(2, store);
  expect(await isReplacedManifestKept(3000)).toBe(false);
  await cluster.shutdown(2);
  expect(await isReplacedManifestKept(3000)).toBe(true);
  expect(await isReplacedManifestKept(45_000)).toBe(false);
});

test("backups expire, but not by a suspect clock, and never the newest complete one", async () => {
  const { cluster, time, create, configure, ids } = await start();
  await create();
  const complete = await create();
  await cluster.topic("b", { configs: pending });
  const suspect = vi.spyOn(ClusterClock.prototype, "isSuspect", "get").mockReturnValue(true);
  onTestFinished(() => suspect.mockRestore());
  await configure({ "sordini.backup.interval.ms": "500", "sordini.backup.retention.ms": "1" });
  await time.advance(3000);
  expect((await ids()).length).toBeGreaterThan(4);
  suspect.mockRestore();
  await configure({ "sordini.backup.interval.ms": "0" });
  await time.advance(1000);
  expect(await ids()).toEqual([expect.any(String), complete.id]);
});

test("verify names every corrupt or missing object", async () => {
  const { store, ports, prefix, copy, upload, create, finish } = await start();
  for (let i = 0; i < 8; i++) await upload(`a=${i}`);
  const backup = await create();
  expect(await finish(verifyBackup(ports, backup))).toMatchObject({ objectCount: 8, errors: [] });
  const { extents } = await copy();
  const page = extents.find(({ level }) => level > 0)!.file;
  const [missing, corrupt] = extents.filter(({ level }) => level === 0).map(({ file }) => file);
  for (const file of [page, missing]) store.objects.delete(prefix + file);
  store.objects.get(prefix + corrupt)![7]! ^= 1;
  const { errors } = await finish(verifyBackup(ports, backup));
  expect(errors).toEqual([missing!, page, corrupt!].map((file) => expect.stringContaining(file)));
});

test.each([
  { logStart: 1, end: 3, values: ["1", "2"] },
  { logStart: 9e9, end: 9e9, values: [] },
])("offsets $logStart to $end survive repeated appends and a failover", async (range) => {
  const { cluster, api, ports, time, write, create, configure, finish } = await start([1, 2]);
  const { logStart, end, values } = range;
  await write("a=0", "a=1", "a=2");
  const backup = await create();
  const source = { ...storedPartitionsOf(ports, backup, backup.topics[0]!)[0]!, logStart, end };
  const ref = await cluster.topic("b", { replicas: [1, 2], configs: pending });
  const append = async (batches: Uint8Array) => {
    const send = () => restoreOne(api, { ...ref, leaderEpoch: -1, logStart, batches });
    return succeeded((await Promise.all([send(), send()]))[1]).logEnd;
  };
  await finish(copyRecords(source, { append, onLost: () => false, isStopped: () => false }));
  await configure({ [restorePendingKey]: null }, "b");
  cluster.killAndFence(1);
  await time.advance(100);
  expect(await cluster.at(2).produce(ref, ["new"])).toMatchObject({ baseOffset: end, logStart });
  expect(await cluster.at(2).read(ref, logStart)).toEqual([...values, "new"]);
});

test("only a marked topic accepts a restore, and clients must wait for it", async () => {
  const { cluster, api, groups, ref: ordinary, commit, finish } = await start();
  await finish(commit(0));
  const ref = await cluster.topic("b", { configs: pending });
  const append = (batches: Uint8Array, to = ref) =>
    finish(restoreOne(api, { ...to, leaderEpoch: -1, logStart: 0, batches }));
  const refused = { error: "POLICY_VIOLATION" };
  expect(await append(batchOf(["x"]), ordinary)).toMatchObject(refused);
  const group = { groupId: "app", offsets: [{ ...ordinary, offset: 9, metadata: "" }], shares: [] };
  expect(await finish(api.restoreGroup(group, call))).toMatchObject(refused);

  const later = batchOf(["x"]);
  stampBatch(later, 0, { baseOffset: 5, leaderEpoch: 0 });
  const badHeaders = batchOf(["x"]).fill(2, -1);
  for (const batches of [
    batchOf(["x"]).subarray(0, 20),
    badHeaders,
    withoutProducer(badHeaders, crc32c),
    withoutProducer(badHeaders.with(26, 5), crc32c), // It looks compacted.
    batchOf(["x"], { id: 1, epoch: 0, baseSequence: 0 }),
    joinBytes([batchOf(["x"]), later]),
    fillerBatch({ from: 0, to: 2e9, epoch: 0 }, crc32c),
  ]) {
    expect(await append(batches)).toMatchObject({ error: "INVALID_RECORD" });
  }
  expect(await append(later)).toEqual({ logEnd: 0 });
  expect(await append(withoutProducer(batchOf(["x"]).with(26, 5), crc32c))).toEqual({ logEnd: 6 });

  const waits = { error: "REPLICA_NOT_AVAILABLE" };
  expect(await cluster.at(1).produce(ref, ["x"])).toMatchObject(waits);
  expect(await cluster.at(1).fetch(ref)).toMatchObject(waits);
  const partitions = [{ topic: "b", partition: 0 }];
  const request = { groupId: "app", partitions, member: null, requireStable: false };
  const [fetched] = await finish(groups.fetchOffsets([request], call));
  expect(fetched).toMatchObject({ error: "COORDINATOR_LOAD_IN_PROGRESS" });
});

test("clients cannot move a restored position, and health names its topic", async () => {
  const { api, groups, ref, commit, configure, finish } = await start();
  await finish(commit(0));
  await configure(pending, "a");
  const offsets = [{ ...ref, offset: 3, metadata: "" }];
  await finish(api.restoreGroup({ groupId: "app", offsets, shares: [] }, call));
  const refused = { error: "POLICY_VIOLATION" };
  expect(await finish(commit(9))).toMatchObject(refused);
  expect(await finish(commit(3))).toBeNull();
  const items = [{ topic: "a", partition: 0, offset: 9 }];
  const reset = groups.submit({ kind: "alterShareOffsets", groupId: "queue", items }, call);
  expect(await finish(reset.reply)).toMatchObject({ results: [refused] });
  const health = await finish(api.describeClusterHealth({ brokerId: null }, call));
  expect(health).toMatchObject({ restoring: { count: 1, examples: ["a"] } });
  await configure({ [restorePendingKey]: null }, "a");
  expect(await finish(commit(9))).toBeNull();
});

/** Returns a request that schedules a record whose id and value are its due time. */
function scheduling({ topic, sequence, atMs }: { topic: string; sequence: number; atMs: number }) {
  const content = { partition: 0, key: null, value: Buffer.from(`${atMs}`), headers: [] };
  const changes = [{ ...content, id: `${atMs}`, action: "schedule", atMs, delayMs: 0 }];
  return { topic, writerId: "writer", sequence, changes };
}

test("I90: jobs and offsets survive a quorum recovery that loses their topic", async () => {
  const { cluster, api, time, commit, finish } = await start();
  await finish(commit(0));
  const job = { sequence: 0, atMs: time.wallMs() + 60_000 };
  succeeded(await finish(api.alterSchedule(scheduling({ ...job, topic: "a" }), call)));
  const withoutTopic = cluster.controller.image;
  await cluster.topic("b");
  succeeded(await finish(api.alterSchedule(scheduling({ ...job, topic: "b" }), call)));
  await finish(commit(7, undefined, "b"));
  for (const salvaged of [withoutTopic, cluster.controller.image]) {
    await recoverQuorum(cluster, salvaged);
    await time.advance(5000);
  }
  const counts = await finish(cluster.broker(1).api.describeSchedule({ topic: "b" }, call));
  expect(counts).toMatchObject({ scheduled: 1 });
  const partitions = [{ topic: "b", partition: 0 }];
  const request = { groupId: "app", partitions, member: null, requireStable: false };
  const [fetched] = await finish(cluster.broker(1).groups.fetchOffsets([request], call));
  expect(fetched).toMatchObject([{ committed: { offset: 7 } }]);
});

test("restored overdue jobs are delivered in the order of their due times", async () => {
  const { cluster, api, time, configure, finish } = await start();
  const ref = await cluster.topic("b", { configs: pending });
  for (const [sequence, atMs] of [3, 1, 2].entries()) {
    const request = { ...scheduling({ topic: "b", sequence, atMs }), isImport: true };
    succeeded(await finish(api.alterSchedule(request, call)));
    await time.advance(1000);
  }
  await configure({ [restorePendingKey]: null }, "b");
  await time.advance(3000);
  expect(await cluster.at(1).read(ref, 0)).toEqual(["1", "2", "3"]);
});

test("only a restore schedules jobs for a pending topic, and only until it opens", async () => {
  const { cluster, api, configure, finish } = await start();
  await cluster.topic("b", { configs: { ...pending, "cleanup.policy": "compact" } });
  const send = (sequence: number, isImport: boolean) => {
    const request = { ...scheduling({ topic: "b", sequence, atMs: 1 }), isImport };
    return finish(api.alterSchedule(request, call));
  };
  expect(await send(0, false)).toMatchObject({ error: "REPLICA_NOT_AVAILABLE" });
  // The job has no key, so the compacted topic refuses it. That must not stop the restore.
  expect(await send(1, true)).toMatchObject([{ isRemoved: false }]);
  await configure({ [restorePendingKey]: null }, "b");
  expect(await send(2, true)).toMatchObject({ error: "POLICY_VIOLATION" });
});

test("the restore of a tiered topic waits for its uploads", async () => {
  const { cluster, api, store, time, finish } = await start();
  const configs = { ...pending, "remote.storage.enable": "true", "retention.ms": "-1" };
  const ref = await cluster.topic("b", { configs });
  const request = { ...ref, leaderEpoch: -1, logStart: 0, batches: batchOf(["x".repeat(4000)]) };
  const append = () => finish(restoreOne(api, request));
  store.onCall = () => "unavailable";
  expect(await append()).toEqual({ logEnd: 1 });
  expect(await append()).toMatchObject({ error: "THROTTLING_QUOTA_EXCEEDED" });
  store.onCall = null;
  await time.advance(1000);
  expect(await append()).toEqual({ logEnd: 1 });
});

test("a backup waits for a short restore, and pauses commits only once", async () => {
  const { cluster, time, ref, create } = await start();
  await cluster.topic("b", { configs: pending });
  const resource = { type: "topic", name: "b" } as const;
  const changes = [{ resource, key: restorePendingKey, value: null }];
  time.after(200, () =>
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false }),
  );
  // Each cut retains the only partition of the topic "a" once.
  const retain = vi.spyOn(remoteOf(cluster.broker(1)), "retain");
  const { problems, topics } = await create();
  expect(problems).toEqual([]);
  expect(topics.map(({ name }) => name)).toContain("b");
  expect(retain.mock.calls.filter(([{ topicId }]) => topicId === ref.topicId)).toHaveLength(1);
});

test("a backup is incomplete if a long restore ends while it runs", async () => {
  const { cluster, store, ref, create, write } = await start();
  await cluster.topic("b", { configs: pending });
  await create();
  await write("a=1");
  store.onCall = async ({ name }) => {
    if (!name.includes(ref.topicId)) return;
    const resource = { type: "topic", name: "b" } as const;
    const changes = [{ resource, key: restorePendingKey, value: null }];
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  };
  expect((await create()).problems).toEqual(["Topic b is still being restored"]);
});

test("replacing all settings of a topic does not end its restore", async () => {
  const { cluster, time } = await start();
  const ref = await cluster.topic("b", { configs: pending });
  const replaced = [{ type: "topic", name: "b" }] as const;
  cluster.controller.run({ kind: "alterConfigs", changes: [], replaced, validateOnly: false });
  await time.advance(10);
  expect(await cluster.at(1).produce(ref, ["x"])).toMatchObject({ error: "REPLICA_NOT_AVAILABLE" });
});

test("a broker whose retention setting may be outdated expires no backup", async () => {
  const { time, create, configure, ids } = await start();
  await configure({ "sordini.backup.retention.ms": "3000" });
  await create();
  await create();
  const barrier = vi.spyOn(MetadataSync.prototype, "barrier").mockResolvedValue(false);
  onTestFinished(() => barrier.mockRestore());
  await configure({ "sordini.backup.interval.ms": "500" });
  await time.advance(5000);
  expect(await ids()).toHaveLength(2);
});

test("a missing scheduler partition is a gap in the topics whose jobs it has", async () => {
  const { cluster, api, time, ref, create, finish } = await start([1, 2]);
  const job = { topic: "a", sequence: 0, atMs: time.wallMs() + 60_000 };
  await finish(api.alterSchedule(scheduling(job), call));
  const { name: topic, partitions: shards } = topicByName(
    cluster.controller.image,
    "__scheduled_records",
  )!;
  const own = coordinatorPartitionOf(ref.topicId, shards.size);
  const partitions = shards
    .values()
    .map(({ partition }) => ({ topic, partition, replicas: [partition === own ? 2 : 1] }));
  const options = { allowReplicationFactorChange: true, validateOnly: false };
  cluster.controller.run({ kind: "alterReassignments", partitions, ...options });
  await time.advance(1000);
  cluster.killAndFence(2);
  expect((await create()).gaps).toMatchObject([{ topics: ["__scheduled_records", "a"] }]);
});
