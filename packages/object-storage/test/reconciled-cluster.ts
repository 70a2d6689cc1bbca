import { crc32c, isFailure } from "@sordini/base";
import { callFrom } from "@sordini/broker/test-client";
import type { RemoteLimits } from "../src/context.ts";
import { type Backup, backupNamesOf, getBackup, listBackups } from "../src/format/index.ts";
import { verifyBackup } from "../src/restore/verify.ts";
import { remoteOf } from "./with-store.ts";
import { startUploading } from "./uploading-cluster.ts";

/** Starts one broker without periodic backups. Its reconciler runs twice a second. */
export async function startReconciled(limits: Partial<RemoteLimits> = {}) {
  const base = await startUploading({}, limits);
  const { cluster, store, time, ref, prefix, leader, finish, upload } = base;
  const ports = { store, crc32c, timers: time };
  const call = callFrom("test");
  const configure = (key: string, value: number) => {
    const changes = [{ resource: { type: "cluster", name: "" }, key, value: `${value}` }] as const;
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    return time.advance(10);
  };
  await configure("sordini.backup.interval.ms", 0);
  const list = async () => (await listBackups(ports, cluster.clusterId)).toReversed();
  return {
    ...base,
    ports,
    status: () => remoteOf(cluster.broker(1)).status(),
    setRetention: (retentionMs: number) => configure("sordini.backup.retention.ms", retentionMs),
    /** Returns the ids of the backups, oldest first. */
    ids: async () => (await list()).map(({ id }) => id),
    completeness: async () => (await list()).map(({ problems }) => problems.length === 0),
    backUp: async (...records: string[]) => {
      await base.write(...records);
      const created = await finish(leader().api.createBackup({}, call));
      if (isFailure(created)) throw new Error(created.message);
      return getBackup(ports, created);
    },
    errorsOf: async (backup: Backup) => (await finish(verifyBackup(ports, backup))).errors,
    remove: (backup: Backup) => {
      for (const name of Object.values(backupNamesOf(backup))) store.objects.delete(name);
    },
    /** Returns the name of the newest object of a backup. */
    objectOf: ({ topics }: Backup) => prefix + topics[0]!.partitions[0]!.manifest!,
    /** Deletes records, by default all, and removes them from the copy. */
    trim: async (beforeOffset = base.log().logEnd) => {
      await finish(leader().api.deleteRecords([{ ...ref, leaderEpoch: -1, beforeOffset }], call));
      await upload();
    },
    deleteTopic: () =>
      cluster.controller.commit([{ kind: "topicRemoved", v: 1, topicId: ref.topicId }]),
    /** Waits for three passes. */
    settle: () => time.advance(1700),
  };
}
