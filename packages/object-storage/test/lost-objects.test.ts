import { crc32c } from "@sordini/base";
import { remotePointerOf } from "@sordini/metadata";
import { BatchBuilder } from "@sordini/records";
import { expect, test } from "vitest";
import { callFrom } from "@sordini/broker/test-client";
import { TransactionalPartition } from "@sordini/broker/test-transactional-partition";
import { objectStorageOf } from "../src/feature.ts";
import { backupNamesOf, type BackupRef, getBackup, listBackups } from "../src/format/index.ts";
import { verifyBackup } from "../src/restore/verify.ts";
import { startReconciled } from "./reconciled-cluster.ts";
import { TieredTopic } from "./tiered-topic.ts";
import { startUploading } from "./uploading-cluster.ts";
import { remoteOf } from "./with-store.ts";

type Objects = Map<string, Uint8Array>;

const faults = {
  missing: (objects: Objects, name: string) => objects.delete(name),
  truncated: (objects: Objects, name: string) => objects.set(name, objects.get(name)!.slice(0, 9)),
  corrupt: (objects: Objects, name: string) => objects.set(name, objects.get(name)!.with(7, 99)),
};

test.each(["missing", "truncated"] as const)(
  "a %s object is uploaded again, and exactly its backups become incomplete",
  async (fault) => {
    const { store, backUp, objectOf, settle, restart, errorsOf, completeness, status } =
      await startReconciled();
    await backUp("a=1");
    const name = objectOf(await backUp("a=2"));
    await backUp("a=3");
    await settle();
    const content = store.objects.get(name)!;
    faults[fault](store.objects, name);
    await settle();
    expect([await errorsOf(await backUp()), status().lostRecords]).toEqual([[], []]);
    await restart(1, store);
    await settle();
    expect(await completeness()).toEqual([true, false, false, true]);
    store.objects.set(name, content);
    await settle();
    expect(await completeness()).toEqual([true, true, true, true]);
  },
);

test("the loss of an object or a document that only one old backup has is found", async () => {
  const { store, backUp, trim, objectOf, settle, completeness } = await startReconciled();
  const backups = [];
  for (let i = 0; i < 6; i++) {
    backups.push(await backUp(`a=${i}`));
    await trim();
  }
  store.objects.delete(backupNamesOf(backups[0]!).document);
  store.objects.delete(objectOf(backups[3]!));
  await settle();
  expect(await completeness()).toEqual([false, true, true, false, true, true]);
});

test.each(["emptied", "rolled back"])("the next backup heals a store that was %s", async (how) => {
  const { store, backUp, errorsOf } = await startReconciled({ collectGraceMs: 60_000 });
  await backUp("a=1");
  const snapshot = how === "emptied" ? [] : [...store.objects];
  for (let i = 0; i < 3; i++) await backUp("a=2");
  store.objects.clear();
  for (const [name, bytes] of snapshot) store.objects.set(name, bytes);
  const backup = await backUp();
  expect([backup.problems, await errorsOf(backup)]).toEqual([[], []]);
});

/** Starts a tiered topic with one object for each record. Five records have left the disk. */
async function startTiered(passMs = 500) {
  const limits = { collectIntervalMs: passMs, collectGraceMs: passMs };
  const topic = await TieredTopic.create([1, 2], limits);
  const { cluster, store, ref } = topic;
  const records: string[] = [];
  const add = async (count: number) => {
    for (let i = 0; i < count; i++) {
      records.push(...(await topic.fill(1)));
      await cluster.time.until(
        () => remotePointerOf(cluster.controller.image, ref)?.end === records.length,
      );
    }
  };
  await add(5);
  await topic.offload();
  const broker = () => cluster.broker(topic.leaderId);
  return {
    topic,
    objects: store.objects,
    records,
    add,
    nameAt: (index: number, kind = ".data") =>
      [...store.objects.keys()]
        .filter((name) => name.endsWith(kind))
        .sort()
        .at(index)!,
    settle: () => cluster.time.advance(2000),
    loss: () => objectStorageOf(broker())!.statistics()!.losses?.example,
    backUp: () => topic.settled(broker().api.createBackup({}, callFrom("test"))),
  };
}

test.each([
  ["missing", 5, ".data"],
  ["missing", -1, ".data"],
  ["missing", -1, ".page"],
  ["truncated", 6, ".data"],
  ["corrupt", 5, ".data"],
] as const)("tiering keeps the last copy of %s object %d%s", async (fault, index, kind) => {
  const { topic, objects, records, add, nameAt } = await startTiered(1_000_000);
  await add(5);
  faults[fault](objects, nameAt(index, kind));
  await topic.offload();
  await topic.failOver();
  expect(await topic.readAll()).toEqual(records);
});

test("tiering deletes nothing that it cannot verify", async () => {
  const { topic, add, settle } = await startTiered();
  await add(1);
  topic.store.onCall = ({ operation }) => (operation === "get" ? "unavailable" : undefined);
  topic.configure({ "local.retention.bytes": "0" });
  await settle();
  expect(topic.leader.localStart).toBe(5);
});

test("records that no disk has are reported until they are deleted", async () => {
  const { topic, objects, records, add, nameAt, settle, loss, backUp } = await startTiered();
  await add(2);
  for (const name of [nameAt(1), nameAt(5)]) objects.delete(name);
  await settle();
  expect(loss()).toContain("orders-0 within offsets 1 to 1");
  expect(await backUp()).toMatchObject({ problems: [loss()] });
  await topic.deleteBelow(2);
  expect(await backUp()).toMatchObject({ problems: [] });
  await topic.offload();
  await settle();
  expect([loss(), await topic.readAll()]).toEqual([undefined, records.slice(2)]);
});

test("the local half of a lost object is uploaded again, and the object may return", async () => {
  const { topic, objects, records, nameAt, settle, loss, backUp } = await startTiered();
  const { store, cluster } = topic;
  store.onCall = ({ operation }) => (operation === "put" ? "unavailable" : undefined);
  records.push(...(await topic.fill(6)));
  store.onCall = null;
  topic.configure({ "local.retention.bytes": "150" });
  await settle();
  const name = nameAt(5);
  const content = objects.get(name)!;
  objects.delete(name);
  await settle();
  await topic.offload();
  await settle();
  expect(loss()).toMatch(/offsets 5 to [5-9] /);
  objects.set(name, content);
  expect(await topic.readAll()).toEqual(records);
  const ports = { store, crc32c, timers: cluster.time };
  const backup = await getBackup(ports, (await backUp()) as BackupRef);
  expect((await topic.settled(verifyBackup(ports, backup))).errors).toEqual([]);
});

test("a retention that is raised during the verification deletes nothing", async () => {
  const { topic, add, settle } = await startTiered(1_000_000);
  await add(1);
  const download = Promise.withResolvers<undefined>();
  topic.store.onCall = ({ operation }) => (operation === "get" ? download.promise : undefined);
  topic.configure({ "local.retention.bytes": "0" });
  await settle();
  topic.configure({ "local.retention.bytes": null });
  await settle();
  download.resolve(undefined);
  await settle();
  expect(topic.leader.localStart).toBe(5);
});

test("a lost page of remote records is rebuilt from an earlier manifest", async () => {
  const { topic, objects, records, nameAt, settle, loss } = await startTiered();
  objects.delete(nameAt(0, ".page"));
  await settle();
  expect([loss(), await topic.readAll()]).toEqual([undefined, records]);
});

test.each([4, 0])(
  "uploads outlast the loss of objects from %d on, which may return",
  async (first) => {
    const { topic, objects, records, add, nameAt, settle, loss } = await startTiered();
    const lost = [...objects].filter(
      ([name]) => name.includes("/topics/") && name >= nameAt(first),
    );
    for (const [name] of lost) objects.delete(name);
    await topic.failOver();
    await add(4);
    await settle();
    expect(loss()).toContain(`offsets ${first} to 4`);
    for (const [name, bytes] of lost) objects.set(name, bytes);
    await settle();
    await topic.offload();
    expect([loss(), await topic.readAll()]).toEqual([undefined, records]);
  },
);

test("a pointer whose manifest was collected long ago is repaired from a later one", async () => {
  const { topic, objects, records, add, settle, loss } = await startTiered();
  const { controller } = topic.cluster;
  const current = () => controller.image.remote.pointers.get(topic.ref.topicId)!.get(0)!;
  await topic.deleteBelow(1);
  await settle();
  const { pointer } = current();
  await add(2);
  await settle();
  expect([...objects.keys()].filter((name) => name.endsWith(pointer.manifest))).toEqual([]);
  topic.cluster.killAndFence(topic.leaderId);
  controller.commit([{ ...current(), revision: current().revision + 1, pointer }]);
  await settle();
  expect([loss(), await topic.readAll()]).toEqual([undefined, records.slice(1)]);
});

test.each(["open", "ended"])("the lost tail of an %s transaction is found", async (state) => {
  const { cluster, ref, store, prefix, backUp, settle, errorsOf, completeness } =
    await startReconciled();
  const partition = new TransactionalPartition(cluster, ref);
  await backUp("a=1");
  await partition.write();
  const { topics } = await backUp("a=2");
  if (state === "ended") await partition.mark();
  await backUp();
  store.objects.delete(prefix + topics[0]!.partitions[0]!.tail![0]!.file);
  await settle();
  expect(await errorsOf(await backUp())).toEqual([]);
  await settle();
  expect(await completeness()).toEqual([true, false, state === "ended", true]);
});

test("corrupt content that tiering has found marks its backups until it is put back", async () => {
  const { topic, objects, add, nameAt, settle, loss, backUp } = await startTiered();
  const problemCounts = async () => {
    await settle();
    const backups = await listBackups({ store: topic.store, crc32c }, topic.cluster.clusterId);
    return backups.map(({ problems }) => problems.length);
  };
  for (let i = 0; i < 2; i++) await add(1).then(backUp);
  await settle();
  const name = nameAt(6);
  const content = objects.get(name)!;
  faults.corrupt(objects, name);
  await topic.offload();
  await backUp();
  expect([await problemCounts(), loss()]).toEqual([[0, 1, 0], undefined]);
  objects.set(name, content);
  expect(await problemCounts()).toEqual([0, 0, 0]);
  expect([...objects.keys()].join()).not.toContain("suspect");
});

test.each([
  ["missing", ".page"],
  ["truncated", ".data"],
] as const)("a %s %s that only a backup inside a span needs is found", async (fault, kind) => {
  const { store, prefix, files, upload, backUp, trim, settle, completeness } =
    await startReconciled();
  await backUp("a=1");
  for (let i = 0; i < 2; i++) await upload("a=2");
  await backUp("a=3");
  const name = prefix + files().findLast((file) => file.endsWith(kind))!;
  await trim();
  await backUp("a=4");
  faults[fault](store.objects, name);
  await settle();
  expect(await completeness()).toEqual([true, false, true]);
});

test("a corrupt manifest that tiering has found marks only its own backup", async () => {
  const { topic, objects, add, nameAt, settle, backUp } = await startTiered();
  for (let i = 0; i < 2; i++) await add(1).then(backUp);
  await settle();
  const newest = objects.get(nameAt(-1))!;
  objects.set(nameAt(-1), newest.with(newest.length - 1, 0));
  await topic.offload();
  await settle();
  const backups = await listBackups({ store: topic.store, crc32c }, topic.cluster.clusterId);
  expect(backups.map(({ problems }) => problems.length)).toEqual([1, 0]);
});

// Tiering can verify the object's records and delete the local ones. If the reconciler took them
// for lost, no backup would be complete.
test("an object that has lost only the end of its manifest marks only its own backup", async () => {
  const { topic, objects, add, nameAt, settle, loss, backUp } = await startTiered();
  for (let i = 0; i < 3; i++) await add(1).then(backUp);
  await topic.offload();
  objects.set(nameAt(-2), objects.get(nameAt(-2))!.slice(0, -1));
  await settle();
  const backups = await listBackups({ store: topic.store, crc32c }, topic.cluster.clusterId);
  expect(backups.map(({ problems }) => problems.length)).toEqual([0, 1, 0]);
  expect([loss(), await backUp()]).toMatchObject([undefined, { problems: [] }]);
});

test("the next leader repairs a corrupt object that it has not verified itself", async () => {
  const { topic, objects, add, nameAt, settle, backUp } = await startTiered();
  const { store, cluster } = topic;
  await add(1);
  faults.corrupt(objects, nameAt(5));
  store.onCall = ({ operation, name }) =>
    operation === "put" && name.includes("/topics/") ? "unavailable" : undefined;
  topic.configure({ "local.retention.bytes": "0" });
  await settle();
  topic.configure({ "local.retention.bytes": null });
  await topic.failOver();
  store.onCall = null;
  await settle();
  const ports = { store, crc32c, timers: cluster.time };
  const backup = await getBackup(ports, (await backUp()) as BackupRef);
  expect((await topic.settled(verifyBackup(ports, backup))).errors).toEqual([]);
});

test("corruption that reaches below the local log makes new backups incomplete", async () => {
  const { topic, objects, nameAt, settle, loss, backUp } = await startTiered();
  topic.store.onCall = ({ operation }) => (operation === "put" ? "unavailable" : undefined);
  await topic.fill(6);
  topic.store.onCall = null;
  topic.configure({ "local.retention.bytes": "150" });
  await settle();
  objects.set(nameAt(5), new Uint8Array(objects.get(nameAt(5))!.length));
  await topic.offload();
  await settle();
  expect(loss()).toMatch(/offsets 5 to [5-9] /);
  expect(await backUp()).toMatchObject({ problems: [loss()] });
});

test("a backup that is created during the pass that finds a loss is marked at once", async () => {
  const limits = { collectIntervalMs: 3000, collectGraceMs: 60_000 };
  const { store, time, backUp, objectOf, completeness } = await startReconciled(limits);
  store.objects.delete(objectOf(await backUp("a=1")));
  const resumed = Promise.withResolvers<void>();
  const list = store.list.bind(store);
  let isListing = false;
  store.list = async (prefix, options) => {
    isListing ||= prefix.endsWith("/topics/");
    if (prefix.endsWith("/topics/")) await resumed.promise;
    return list(prefix, options);
  };
  await time.until(() => isListing, 10_000);
  await backUp("a=2");
  resumed.resolve();
  await time.advance(1000);
  expect(await completeness()).toEqual([false, false]);
});

test("a new leader replaces a lost manifest once it knows its high watermark", async () => {
  const configs = {
    "cleanup.policy": "compact",
    "segment.ms": "1",
    "min.cleanable.dirty.ratio": "0.01",
    "min.insync.replicas": "1",
  };
  const { cluster, ref, time, store, prefix, leader, pointer, upload, copy } = await startUploading(
    { replicas: [1, 2, 3], configs },
  );
  await new TransactionalPartition(cluster, ref).configure("log.cleaner.backoff.ms", 100);
  await upload(`large=${"x".repeat(1_000)}`, "a=1", "a=2", "b=1", "c=1");
  await time.advance(2_000);
  const lost = pointer()!.manifest;
  store.objects.delete(prefix + lost);

  // Broker 3 stays in the ISR for a while, so the next leader cannot commit the last record.
  cluster.kill(3);
  const builder = new BatchBuilder({ bytesMax: 1_000 });
  builder.append({ key: "d", value: "1" }, time.wallMs());
  cluster.at(1).sendBatches(ref, builder.build({ crc32c }));
  await time.advance(10);
  cluster.killAndFence(1);

  await time.until(() => pointer()?.manifest !== lost, 60_000);
  expect(remoteOf(leader()).logOf(ref)?.leader.visibleHighWatermark).toBeDefined();
  expect((await copy()).records).toEqual(expect.arrayContaining(["a=2", "b=1", "c=1"]));
});
