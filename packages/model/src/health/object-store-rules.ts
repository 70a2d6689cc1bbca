import { counted, type Millis, type NodeId } from "@sordini/base";
import { inBytes, inLongTime } from "@sordini/base/amounts";
import type { BrokerReport, ClusterFacts } from "./facts.ts";
import { type Finding, finding } from "./findings.ts";
import { nodes, sampleOf } from "./wording.ts";

type Report = BrokerReport & { readonly nodeId: NodeId };

/** Uploads are overdue after this time. Even a quiet partition is uploaded in half of it. */
const uploadOverdueMs: Millis = 15 * 60_000;

/** A backup is overdue after two intervals and this time, which it may need for its uploads. */
const backupDurationMs: Millis = 5 * 60_000;

/** Finds the brokers that cannot use the object store, or do not keep up with their uploads. */
export function checkUploads(reports: readonly Report[]): Finding[] {
  if (reports.every(({ objectStore }) => !objectStore)) return [];
  const failing = reports.filter(({ objectStore }) => objectStore?.error !== null);
  const failingIds = failing.map(({ nodeId }) => nodeId);
  const reason = failing[0]?.objectStore?.error ?? "sordini.object.store.url is not set there";
  const behind = reports.flatMap(({ nodeId, objectStore }) =>
    objectStore && objectStore.behindMs > uploadOverdueMs ? { ...objectStore, nodeId } : [],
  );
  const behindIds = behind.map(({ nodeId }) => nodeId);
  const time = inLongTime(Math.max(0, ...behind.map(({ behindMs }) => behindMs)));
  const size = inBytes(behind.reduce((sum, { bytesBehind }) => sum + bytesBehind, 0));
  return [
    ...reports.flatMap(checkLosses),
    ...finding("object-store-failing", sampleOf(failingIds), {
      message: `The object store fails on ${nodes("broker", failingIds)}: ${reason}`,
      advice: "Fix the store; the brokers keep retrying. Watch the disks if topics are tiered.",
    }),
    ...finding("uploads-behind", sampleOf(behindIds), {
      message: `The uploads of ${nodes("broker", behindIds)} are ${time} and ${size} behind`,
      advice: "Check the store and the bandwidth to it. A first upload can also take this long.",
    }),
  ];
}

function checkLosses({ nodeId, objectStore }: Report): Finding[] {
  if (objectStore?.losses === undefined) return [];
  const { partitionCount, example } = objectStore.losses;
  return finding("objects-lost", sampleOf([nodeId]), {
    message: `${example}. No leader can repair ${counted(partitionCount, "partition")}`,
    advice: "Put the objects back, or delete the records up to the last lost offset.",
  });
}

/** Finds out whether a recent and complete backup exists. Manual backups may have any age. */
export function checkBackups(reports: readonly Report[]): Finding[] {
  const report =
    reports.find(({ objectStore }) => objectStore?.backups.error) ??
    reports.find(({ objectStore }) => objectStore);
  if (!report?.objectStore) return [];
  const { intervalMs, completeAgeMs, problemCount, error } = report.objectStore.backups;
  const sample = sampleOf([report.nodeId]);
  const advice = "See `sordini backup list`, fix the cause, and run `sordini backup create`.";
  const problem =
    problemCount === 0 ? null : `The newest backup has ${counted(problemCount, "problem")}`;
  const cause = error === null ? problem : `Creating a backup failed: ${error}`;
  const isOverdue =
    completeAgeMs === null
      ? cause !== null
      : intervalMs > 0 && completeAgeMs > 2 * intervalMs + backupDurationMs;
  if (!isOverdue) {
    return cause === null ? [] : finding("backup-incomplete", sample, { message: cause, advice });
  }
  const age =
    completeAgeMs === null
      ? "No complete backup is known"
      : `The newest complete backup is ${inLongTime(completeAgeMs)} old`;
  const message = cause === null ? age : `${age}. ${cause}`;
  return finding("backup-overdue", sample, { message, advice });
}

/**
 * Finds the topics that are being restored. A restore runs in a client, so the brokers cannot tell
 * whether it is still running.
 */
export function checkRestores({ restoring }: ClusterFacts): Finding[] {
  if (restoring === undefined) return [];
  const names =
    restoring.examples.length === 0 ? "" : `, including ${restoring.examples.join(", ")}`;
  return finding("restore-unfinished", restoring, {
    message: `An unfinished restore blocks ${counted(restoring.count, "topic")}${names}`,
    advice: "If `sordini restore` is no longer running, run it again or delete these topics.",
  });
}
