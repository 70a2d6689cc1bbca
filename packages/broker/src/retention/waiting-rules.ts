// The pure rules by which the default retention waits for readers
// (I113, docs/design/compaction.md#waiting-for-readers).

import { type Millis, type Offset, retentionWaitMsMax } from "@sordini/base";
import type { Activity } from "@sordini/coordinators";
import type { DirectoryFacts } from "@sordini/model/health";
import type { QueueHold, RetentionHold } from "../ports/retention-hold.ts";

const dayMs = 86_400_000;

/** A group holds no records once it has had no member for this long. */
const absentMsMax = 30 * dayMs;
/** A group whose members have all come and gone within this time is a throw-away group. */
const establishedMs = dayMs;
/** Retention waits only while every replica's disk is used less than this. */
const diskUsedMax = 0.7;

/** Health warns this long before the wait ends, and from this use of a disk on. */
const warningMs = 7 * dayMs;
const warningDiskUsed = 0.6;

/** A group or a queue, and its position in one partition. */
export interface Reader {
  /** Null for the jobs of a topic whose first worker has not started yet. */
  readonly groupId: string | null;
  /** The first unread offset, or null if the reader has no position and so needs every record. */
  readonly offset: Offset | null;
  /** The Unix time from which it holds nothing unless a member returns. Null for a queue. */
  readonly holdsUntilMs: Millis | null;
}

/** Returns the Unix time up to which a group holds records, or null if it is not established. */
export function holdsUntil(activity: Activity | null): Millis | null {
  if (activity === null || activity.lastMs - activity.firstMs < establishedMs) return null;
  return activity.lastMs + absentMsMax;
}

/** Returns whether retention waits for the reader at the Unix time `nowMs`. */
export function isHolding({ holdsUntilMs }: Reader, nowMs: Millis): boolean {
  return holdsUntilMs === null || nowMs < holdsUntilMs;
}

/** Returns the used fraction of the fullest disk, as `df` does. An unknown size counts as empty. */
export function fullestOf(directories: readonly DirectoryFacts[]): number {
  const fractions = directories.map(({ state, totalBytes, usableBytes, reservedBytes = 0 }) => {
    if (state === "full") return 1;
    const capacityBytes = totalBytes - reservedBytes;
    if (state === "failed" || capacityBytes <= 0) return 0;
    return (capacityBytes - usableBytes) / capacityBytes;
  });
  return Math.max(0, ...fractions);
}

export interface WaitingFacts {
  /** The established groups that read the topic. */
  readonly groups: readonly Reader[];
  /** False if a coordinator has not responded, so that `groups` may lack some. */
  readonly isComplete: boolean;
  readonly queues: readonly QueueHold[];
  /** The used fraction of the fullest disk among the replicas. */
  readonly diskUsed: number;
  /** The Unix time by which records expire. */
  readonly nowMs: Millis;
}

/** Returns the holds of a partition whose `retention.ms` is unset at every level. */
export function waitingHolds(facts: WaitingFacts): readonly RetentionHold[] {
  const { groups, isComplete, queues, diskUsed, nowMs } = facts;
  if (diskUsed >= diskUsedMax) return queues;
  const holding = groups.filter((group) => isHolding(group, nowMs));
  const unread = isComplete ? Math.min(...holding.map(({ offset }) => offset ?? 0)) : 0;
  const ofGroups =
    unread === Infinity ? [] : [{ delayMs: retentionWaitMsMax, firstOffset: () => unread }];
  const ofQueues = queues.map((queue) =>
    queue.isExtensible ? { ...queue, delayMs: Math.max(queue.delayMs, retentionWaitMsMax) } : queue,
  );
  return [...ofGroups, ...ofQueues];
}

/** A reader, and what the leader has found at its position before a deletion. */
export interface ObservedReader extends Reader {
  /**
   * How long ago the first unread record passed `retention.ms`. It is negative if there is no such
   * record, as when only transaction markers are unread. It is null if the leader has not seen it.
   */
  readonly overdueMs: Millis | null;
}

/** The state of a partition after a check. */
export interface CheckedLog extends Pick<WaitingFacts, "diskUsed" | "nowMs"> {
  readonly logStart: Offset;
  /** The log start that retention would have chosen without any reader. */
  readonly expiredEnd: Offset;
}

/** Returns what health should say about a reader, or null if retention does not affect it. */
export function stateOfReader(
  reader: ObservedReader,
  { logStart, expiredEnd, diskUsed, nowMs }: CheckedLog,
): "waiting" | "expiring" | "deleted" | null {
  const { offset, overdueMs, holdsUntilMs } = reader;
  if (overdueMs !== null && overdueMs < 0) return null;
  // A queue counts its own lost jobs.
  if (holdsUntilMs !== null && offset !== null && offset < logStart) {
    // A consumer of transactions that has read everything stays one marker behind.
    if (overdueMs !== null || logStart - offset > 1) return "deleted";
  }
  if (!isHolding(reader, nowMs) || Math.max(offset ?? 0, logStart) >= expiredEnd) return null;
  const leftMs = Math.min(
    retentionWaitMsMax - (overdueMs ?? 0),
    (holdsUntilMs ?? Infinity) - nowMs,
  );
  return leftMs < warningMs || diskUsed >= warningDiskUsed ? "expiring" : "waiting";
}
