import { crc32c, Prng } from "@sordini/base";
import { replay } from "@sordini/metadata";
import { type Backup, backupNamesOf, newBackupId, putDocument } from "../src/format/index.ts";
import { expect, test } from "vitest";
import { recoverQuorum, startUploading } from "./uploading-cluster.ts";
import { remoteOf } from "./with-store.ts";

/** Stores a backup that pins the current manifest, and returns the name of its document. */
async function pin(started: Awaited<ReturnType<typeof startUploading>>): Promise<string> {
  const { cluster, time, store, ref, pointer } = started;
  const createdAtMs = time.wallMs();
  const topic = { name: "a", ...ref, replicationFactor: 1, configs: {}, inheritedConfigs: {} };
  const backup: Backup = {
    id: newBackupId(createdAtMs, new Prng(1)),
    clusterId: cluster.clusterId,
    createdAtMs,
    topics: [{ ...topic, partitions: [pointer()!] }],
    problems: [],
    groups: [],
    configs: [],
    users: [],
    acls: [],
    quotas: [],
  };
  const name = backupNamesOf(backup).document;
  await putDocument({ store, crc32c }, name, backup);
  return name;
}

test("replaced manifests and orphans are deleted, a few names at a time", async () => {
  const { time, store, upload, copy, files } = await startUploading({}, { collectWindow: 5 });
  let puts = 0;
  store.onCall = ({ operation, name }) =>
    operation === "put" && name.includes("/topics/") && ++puts % 4 === 0
      ? "lose-response"
      : undefined;
  const records = Array.from({ length: 11 }, (_, i) => `a=${i}`);
  for (const record of records) await upload(record);
  await time.advance(5000);
  expect(await copy()).toMatchObject({ records, files: files() });
});

test("an object stays while its commit is still possible", async () => {
  const { time, store, write, upload, copy } = await startUploading();
  store.onCall = ({ name }) => (name.endsWith(".manifest") ? "unavailable" : undefined);
  await write("a=1");
  await time.advance(3000);
  store.onCall = null;
  await upload();
  expect((await copy()).records).toEqual(["a=1"]);
});

test("a backup stored between the passes keeps a deleted topic until it expires", async () => {
  const started = await startUploading();
  const { cluster, time, store, ref, upload, pointer, copy, files } = started;
  await upload("a=1");
  await time.until(() => remoteOf(started.leader()).ownership.isResponsible);
  const pinned = pointer()!;
  cluster.controller.commit([{ kind: "topicRemoved", v: 1, topicId: ref.topicId }]);
  expect(pointer()).toBeUndefined();
  await time.advance(499);
  const backup = await pin({ ...started, pointer: () => pinned });
  await time.advance(3000);
  expect((await copy(pinned.manifest)).records).toEqual(["a=1"]);
  store.objects.delete(backup);
  await time.until(() => files().length === 0);
});

test.each([".backup", ".manifest", ".page"])("an unreadable %s frees nothing", async (suffix) => {
  const started = await startUploading();
  const { time, store, upload, files, status } = started;
  for (let i = 0; i < 4; i++) await upload("a=1");
  await pin(started);
  store.onCall = ({ name }) => (name.endsWith(suffix) ? "corrupt" : undefined);
  const before = files();
  await time.advance(3000);
  expect(files()).toEqual(before);
  expect(status().collectorError).toContain("corrupt");
  store.onCall = null;
  await time.until(() => status().deletedObjects > 0 && status().collectorError === null);
});

test("the objects of a topic that a quorum recovery has lost are kept", async () => {
  const { cluster, time, ref, upload, files } = await startUploading();
  const { image } = cluster.controller;
  const without = replay(image, { kind: "topicRemoved", v: 1, topicId: ref.topicId });
  await upload("a=1");
  await recoverQuorum(cluster, { ...without, deletedTopics: image.deletedTopics });
  await time.advance(3000);
  expect(files()).toHaveLength(2);
});

test("a pointer that a quorum recovery has set back frees nothing until its rebuild", async () => {
  const { cluster, time, store, prefix, leader, upload, copy, files, status } =
    await startUploading();
  await upload("a=1");
  const salvaged = cluster.controller.image;
  await upload("a=2");
  const before = files();
  // Only the rebuild lists a single partition, so the collector still works.
  store.onCall = ({ operation, name }) =>
    operation === "list" && name.startsWith(prefix) ? "unavailable" : undefined;
  await recoverQuorum(cluster, salvaged);
  await time.until(() => remoteOf(leader()).ownership.isResponsible);
  await time.advance(3000);
  expect(files()).toEqual(before);
  expect(status().collectorError).toBeNull();
  store.onCall = null;
  await time.until(() => status().deletedObjects > 0, 60_000);
  expect((await copy()).records).toEqual(["a=1", "a=2"]);
});
