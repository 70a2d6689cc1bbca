// Every decision that deletes something from the store is a row of one of these tables. The first
// row that applies decides (docs/design/object-storage.md#deletion).

import type { Millis } from "@sordini/base";
import type { FileOrigin } from "../format/index.ts";

export interface Row<Facts> {
  readonly name: string;
  readonly applies: (facts: Facts) => boolean;
  readonly action: "keep" | "delete";
}

/** What one version of the metadata says about a partition. */
export type PartitionFacts =
  | { readonly state: "unknown" | "deleted" }
  /** A quorum recovery may have set the pointer back. */
  | { readonly state: "outdated" }
  /** `sequence` is that of the pointer, or 0 without one. */
  | ({ readonly state: "live" } & FileOrigin);

export interface ObjectFacts {
  readonly origin: FileOrigin;
  readonly now: PartitionFacts;
  /** The partition at the previous pass, which was at least the grace period ago. */
  readonly before: PartitionFacts;
  readonly areBackupsKnown: boolean;
  /** Whether either pointer, a kept copy, or a backup at an end of a span reaches the object. */
  readonly isReached: boolean;
  readonly hasCopyLosses: boolean;
  /** The highest sequence of a manifest that is in use and reaches a lost object, or -1. */
  readonly lossSequence: number;
  /** The spans that have further backups between their ends. */
  readonly spans: readonly { readonly first: FileOrigin; readonly last: FileOrigin }[];
}

/** Decides about a data object, a page or a manifest (I97). */
export const objectTable: readonly Row<ObjectFacts>[] = [
  keep("a pointer or a backup reaches it", ({ isReached }) => isReached),
  keep("a backup is unreadable", ({ areBackupsKnown }) => !areBackupsKnown),
  // A quorum recovery may have lost the topic, so only a recorded deletion frees its objects.
  keep("its partition is unknown", ({ now }) => now.state === "unknown"),
  keep("its pointer may be outdated", ({ now }) => now.state === "outdated"),
  keep("it can still be committed", ({ origin, now }) => mayBeCommitted(origin, now)),
  // A backup that is being written, or a consumer, may use any pointer since the previous pass.
  keep(
    "it may have been in use since the previous pass",
    ({ origin, before }) =>
      before.state === "unknown" || before.state === "outdated" || mayBeCommitted(origin, before),
  ),
  keep("the repair of the copy may need it", ({ hasCopyLosses }) => hasCopyLosses),
  keep("a lost object may list it", ({ origin, lossSequence }) => origin.sequence <= lossSequence),
  // A backup's tail has the sequence after that of its manifest.
  keep("a backup inside a span may reach it", ({ origin, spans }) =>
    spans.some(
      ({ first, last }) =>
        (origin.sequence > first.sequence || origin.leaderEpoch > first.leaderEpoch) &&
        origin.sequence <= last.sequence + 1,
    ),
  ),
  { name: "nothing needs it", applies: () => true, action: "delete" },
];

export interface BackupFacts {
  readonly ageMs: Millis;
  readonly isClockSuspect: boolean;
  readonly isPinned: boolean;
  /** `unfinished` has no summary, and `partial` has only topics that were about to be deleted. */
  readonly state: "complete" | "incomplete" | "unreadable" | "partial" | "unfinished";
  /** The best of the later backups of the whole cluster. */
  readonly successor: "complete" | "incomplete" | "none";
  readonly retentionMs: Millis;
  /** The retention under which the backup was created, or 0 if it does not say. */
  readonly ownRetentionMs: Millis;
  /** Whether `retentionMs` is known to have been in force for a day. */
  readonly isRetentionSettled: boolean;
  /** How long after its backup began a summary can arrive. */
  readonly summaryDelayMs: Millis;
}

/** Decides whether a backup expires. */
export const backupTable: readonly Row<BackupFacts>[] = [
  keep("the clock is suspect", ({ isClockSuspect }) => isClockSuspect),
  keep("it is within the retention", ({ ageMs, retentionMs }) => ageMs <= retentionMs),
  keep("a restore has pinned it", ({ isPinned }) => isPinned),
  keep(
    "the retention may have been shortened by mistake",
    ({ ageMs, ownRetentionMs, isRetentionSettled }) =>
      !isRetentionSettled && ageMs <= ownRetentionMs,
  ),
  keep(
    "its summary may still arrive",
    ({ state, ageMs, retentionMs, summaryDelayMs }) =>
      state === "unfinished" && ageMs <= retentionMs + summaryDelayMs,
  ),
  keep(
    "it is the newest",
    ({ state, successor }) => state === "incomplete" && successor === "none",
  ),
  // An unreadable backup may only have been corrupted in transit.
  keep(
    "it may be the newest complete one",
    ({ state, successor }) =>
      (state === "complete" || state === "unreadable") && successor !== "complete",
  ),
  { name: "it has expired", applies: () => true, action: "delete" },
];

/** Returns the first row that applies. The last row of a table always does. */
export function decide<Facts>(table: readonly Row<Facts>[], facts: Facts): Row<Facts> {
  return table.find((row) => row.applies(facts)) as Row<Facts>;
}

function keep<Facts>(name: string, applies: (facts: Facts) => boolean): Row<Facts> {
  return { name, applies, action: "keep" };
}

function mayBeCommitted(origin: FileOrigin, partition: PartitionFacts): boolean {
  if (partition.state !== "live") return false;
  const { leaderEpoch, sequence } = partition;
  if (origin.leaderEpoch !== leaderEpoch) return origin.leaderEpoch > leaderEpoch;
  return origin.sequence > sequence;
}
