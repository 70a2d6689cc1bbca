import type { Millis } from "@sordini/base";
import type { Backup } from "@sordini/object-storage";
import { InvariantViolation } from "../cluster-view.ts";
import { type Bucket, copiesOf } from "./bucket.ts";
import { type RemoteHistory, storeGroup, storeTopics } from "./history.ts";
import { findDifference } from "./records.ts";

/** Checks that a backup has exactly the committed records of the offsets that it declares (I99). */
export function checkBackupRecords(backup: Backup, bucket: Bucket, history: RemoteHistory): void {
  for (const copy of copiesOf(backup)) {
    const { topic, partition, logStart: from, end: to } = copy;
    const policy = { ...topic.inheritedConfigs, ...topic.configs }["cleanup.policy"] ?? "";
    const required = policy.includes("compact") ? "last values" : "all";
    const range = { from, to, records: bucket.recordsOf(copy) };
    const difference =
      from > history.logStartOf(copy)
        ? `lacks the records below ${from}, which were not deleted`
        : findDifference(range, history.recordsOf(copy), required);
    if (difference !== null) fail(backup, `${topic.name}-${partition} up to ${to} ${difference}`);
  }
}

/**
 * Checks that a backup without problems has everything that was acknowledged before it began, and
 * that the group is not ahead of the records (I99).
 */
export function checkBackupComplete(backup: Backup, history: RemoteHistory, beganMs: Millis): void {
  if (backup.problems.length > 0) return;
  const offsets = backup.groups.find(({ groupId }) => groupId === storeGroup)?.offsets ?? [];
  for (const name of Object.values(storeTopics)) {
    const copy = copiesOf(backup).find(({ topic }) => topic.name === name);
    if (copy === undefined && (backup.isPartial === true || name === storeTopics.temporary))
      continue;
    const end = Math.max(copy?.end ?? 0, copy?.logStart ?? 0);
    const acknowledged = history.acknowledgedEndOf(name, beganMs);
    if (end < acknowledged) {
      fail(backup, `${name} ends at ${end}, but was acknowledged up to ${acknowledged}`);
    }
    const stored = offsets.find(({ topicId }) => topicId === copy?.topicId)?.offset ?? -1;
    if (stored > end) fail(backup, `${name} ends at ${end}, but its group is at ${stored}`);
    const commit = history.commits.findLast(({ topic, atMs }) => topic === name && atMs < beganMs);
    if (commit !== undefined && stored < commit.offset) {
      fail(backup, `the group of ${name} is at ${stored}, but had committed ${commit.offset}`);
    }
  }
}

function fail({ id }: Backup, text: string): never {
  throw new InvariantViolation("I99", `in the backup ${id}, ${text}`);
}
