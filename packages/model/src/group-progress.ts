// The rules for a consumer group that is stuck or has lost records, and for what a reset of its
// offsets does. The SDK, the CLI and the console all use them, and therefore agree.

import { counted } from "@sordini/base/counted";

/** For how long a record must have waited without progress before its partition is stalled. */
export const stalledFromMs = 60_000;

/**
 * A group without a consumer is reported for this long after its last commit. Offsets cannot tell a
 * crash from the end of a batch job, so the report is a fact, and never needs attention.
 */
export const idleFromMs = 6 * 60 * 60_000;

/** The most urgent kind comes first. */
const kinds = [
  "stalled",
  "neverCommitted",
  "waitingKeys",
  "beyondEnd",
  "deleted",
  "noConsumer",
  "uncommitted",
] as const;

/** What keeps a group from finishing the records of one partition. */
export interface GroupProblem {
  readonly topic: string;
  readonly partition: number;
  /**
   * - "stalled": a member has had a record to handle for a minute, and has made no progress.
   * - "neverCommitted": a member reads the topic, in which the group has no committed offset.
   * - "waitingKeys": with `orderBy: "key"`, some keys wait while the others continue.
   * - "beyondEnd": the committed offset is beyond the end, for example after a restore.
   * - "deleted": records were deleted before the group had committed them.
   * - "noConsumer": like "stalled", but without a member, for six hours after the last commit.
   * - "uncommitted": any other partition of the group's topics with records but no commit.
   */
  readonly kind: (typeof kinds)[number];
  /** The first offset that is affected. */
  readonly offset: number;
  /** The number of offsets that are affected, or null if it is unknown. */
  readonly count: number | null;
  /** The age of the oldest unfinished record, or null if it is unknown or deleted. */
  readonly ageMs: number | null;
  /** The offset of that record, after any markers and aborted records. Null if it is unknown. */
  readonly recordOffset: number | null;
  /** Present if an open transaction hides that record. Its id is null if it is unknown. */
  readonly transaction?: { readonly id: string | null };
  /** Present if keys wait. The other keys have reached the offset `frontier`. */
  readonly keys?: { readonly waiting: number; readonly frontier: number };
}

/** What is known about a group in one partition. Without a commit, the lag is the whole log. */
export interface PartitionProgress extends Pick<GroupProblem, "topic" | "partition"> {
  readonly offset: number | null;
  /** The committed offset after the log's bounds were read, if it was read again. */
  readonly laterOffset?: number | undefined;
  readonly endOffset: number | null;
  readonly lag: number | null;
  readonly lagMs: number | null;
  readonly commitAgeMs: number | null;
  /** Whether a member of the group reads the partition. */
  readonly isAssigned: boolean;
  readonly recordOffset: number | null;
  readonly isBehindTransaction: boolean;
  readonly hasNoRecords?: boolean;
  readonly frontier?: number;
  readonly waitingKeys?: number;
}

/**
 * Returns the problems of a group's partitions, the most urgent one first. The readings of the
 * group's lag matter only if `needsReadings` is true.
 */
export function findProblems(
  partitions: readonly PartitionProgress[],
  readings: readonly LagReading[] = [],
): GroupProblem[] {
  const isStill = hasStoodStill(readings);
  // A consumer that starts at the end commits nothing in a quiet partition, which is no alarm.
  const committedTopics = new Set(
    partitions.filter(({ offset }) => offset !== null).map(({ topic }) => topic),
  );
  return partitions
    .flatMap((each) => [
      ...unfinishedIn(each, kindOf(each, { isStill, hasCommits: committedTopics.has(each.topic) })),
      ...deletedIn(each),
      ...beyondEndIn(each),
    ])
    .sort(compareProblems);
}

type Remainder = Pick<PartitionProgress, "lag" | "hasNoRecords">;

/** Whether no record is left to read. The lag itself also counts markers and aborted records. */
export function isCaughtUp(progress: Remainder): boolean {
  return progress.lag === 0 || progress.hasNoRecords === true;
}

/** Whether partitions have a lag, but only of transaction markers and aborted records. */
export function hasOnlyMarkers(partitions: readonly Remainder[]): boolean {
  return partitions.every(isCaughtUp) && partitions.some(({ lag }) => lag !== 0);
}

/** Whether records seem lost, but the group may have committed them since its offset was read. */
export function needsLaterOffset(progress: PartitionProgress): boolean {
  const isActive = progress.isAssigned || !isOld(progress.commitAgeMs);
  return isActive && deletedIn(progress).length > 0;
}

/** Whether a stall cannot be ruled out, because a member has a record of an unknown age. */
export function mayBeStalled(progress: PartitionProgress): boolean {
  const { offset, isAssigned, lag, lagMs, commitAgeMs } = progress;
  const isWaiting = offset !== null && isAssigned && lag !== 0;
  return isWaiting && lagMs === null && (commitAgeMs === null || isOld(commitAgeMs));
}

/** Whether an old record waits despite recent commits, which may all repeat the same offset. */
export function needsReadings(partitions: readonly PartitionProgress[]): boolean {
  return partitions.some((each) => hasOldRecord(each) && !isOld(each.commitAgeMs));
}

function hasOldRecord({ offset, lagMs }: PartitionProgress): boolean {
  return offset !== null && isOld(lagMs);
}

function isOld(ageMs: number | null): boolean {
  return ageMs !== null && ageMs >= stalledFromMs;
}

function kindOf(
  progress: PartitionProgress,
  { isStill, hasCommits }: { isStill: boolean; hasCommits: boolean },
) {
  const { offset, isAssigned, lag, commitAgeMs, waitingKeys = 0 } = progress;
  if (offset === null) {
    if (isCaughtUp(progress)) return null;
    return isAssigned && !hasCommits && lag !== null ? "neverCommitted" : "uncommitted";
  }
  // While keys wait, the others make progress without changing the lag.
  const isStopped = isOld(commitAgeMs) || (isStill && waitingKeys === 0);
  if (hasOldRecord(progress) && isStopped) {
    if (isAssigned) return "stalled";
    if ((commitAgeMs ?? 0) < idleFromMs) return "noConsumer";
  }
  return waitingKeys > 0 ? "waitingKeys" : null;
}

function unfinishedIn(progress: PartitionProgress, kind: GroupProblem["kind"] | null) {
  if (kind === null) return [];
  const { topic, partition, lag, lagMs, recordOffset, frontier, waitingKeys = 0 } = progress;
  const problem: GroupProblem = {
    topic,
    partition,
    kind,
    offset: firstRemaining(progress),
    count: lag,
    ageMs: lagMs,
    recordOffset,
    ...(progress.isBehindTransaction && { transaction: { id: null } }),
    ...(waitingKeys > 0 && frontier !== undefined && { keys: { waiting: waitingKeys, frontier } }),
  };
  return [problem];
}

function deletedIn(progress: PartitionProgress): GroupProblem[] {
  const { topic, partition } = progress;
  if (progress.offset === null) return [];
  const offset = Math.max(progress.offset, progress.laterOffset ?? 0);
  const count = firstRemaining(progress) - offset;
  if (count <= 0) return [];
  return [{ topic, partition, kind: "deleted", offset, count, ageMs: null, recordOffset: null }];
}

/** The end must have been read after the commit, because the log may have grown in between. */
function beyondEndIn({ topic, partition, offset, endOffset }: PartitionProgress): GroupProblem[] {
  if (offset === null || endOffset === null || offset <= endOffset) return [];
  const missing = { offset: endOffset, count: offset - endOffset, ageMs: null, recordOffset: null };
  return [{ topic, partition, kind: "beyondEnd", ...missing }];
}

/** Returns the first offset that is left to read. The lag excludes deleted records. */
export function firstRemaining(progress: Pick<PartitionProgress, "offset" | "endOffset" | "lag">) {
  const { offset, endOffset, lag } = progress;
  return endOffset !== null && lag !== null ? endOffset - lag : (offset ?? 0);
}

/** Orders problems by their kind, and then by the age of their record. */
export function compareProblems(a: GroupProblem, b: GroupProblem): number {
  return kinds.indexOf(a.kind) - kinds.indexOf(b.kind) || (b.ageMs ?? 0) - (a.ageMs ?? 0);
}

/** Whether a problem is more than what a healthy group has now and then. */
export function needsAttention({ kind, count, ageMs }: GroupProblem): boolean {
  // A group that has read everything often stops at a transaction marker, which may be deleted.
  if (kind === "deleted") return count !== 1;
  if (kind === "waitingKeys") return isOld(ageMs);
  // Every new group is without a commit for a few seconds.
  if (kind === "neverCommitted") return ageMs === null || isOld(ageMs);
  return kind !== "uncommitted" && kind !== "noConsumer";
}

const labels: Readonly<Record<GroupProblem["kind"], string>> = {
  stalled: "Stalled",
  neverCommitted: "No commit",
  waitingKeys: "Keys waiting",
  beyondEnd: "Beyond end",
  deleted: "Records lost",
  noConsumer: "No consumer",
  uncommitted: "No commit",
};

/** Returns the name of a problem in a word or two. */
export function problemLabel({ kind }: Pick<GroupProblem, "kind">): string {
  return labels[kind];
}

/** Whether the group's lag leaves out records, because their partition has no committed offset. */
export function isLagPartial(problems: readonly GroupProblem[]): boolean {
  return problems.some(({ kind }) => kind === "neverCommitted" || kind === "uncommitted");
}

/**
 * Returns the age of a group's oldest unread record, including the first records on which members
 * may hang. It is null if an age is unknown, and never 0 if the lag leaves out records.
 */
export function timeLagOf(group: {
  readonly partitions: readonly Pick<PartitionProgress, "offset" | "lagMs">[];
  readonly problems: readonly GroupProblem[];
}): number | null {
  const { partitions, problems } = group;
  const agesMs = [
    ...partitions.filter(({ offset }) => offset !== null).map(({ lagMs }) => lagMs),
    ...problems
      // A partition that no member reads has no age.
      .filter(({ kind, ageMs }) => kind === "neverCommitted" || (kind === "uncommitted" && ageMs))
      .map(({ ageMs }) => ageMs),
  ];
  if (agesMs.length === 0 || agesMs.includes(null)) return null;
  const oldestMs = agesMs.reduce<number>((max, ageMs) => Math.max(max, ageMs ?? 0), 0);
  return oldestMs === 0 && isLagPartial(problems) ? null : oldestMs;
}

/** Explains a problem in complete sentences. It leaves the names of transactions to the caller. */
export function explainProblem(problem: GroupProblem): string {
  const { topic, partition, kind, offset, count, keys, transaction } = problem;
  const name = `${topic}-${partition}`;
  if (kind === "deleted" && count !== null) {
    const cause = "deleted before the group had committed";
    return count === 1
      ? `${name}: offset ${offset}, perhaps only a transaction marker, was ${cause} it.`
      : `${name}: the records from offset ${offset} to ${offset + count - 1} are gone. ` +
          `They were ${cause} them.`;
  }
  if (kind === "beyondEnd" && count !== null) {
    return (
      `${name} ends at offset ${offset}, but the group has committed offset ${offset + count}. ` +
      "It may skip or repeat records, unless you reset its offset."
    );
  }
  const records = count === null ? "an unknown number of records" : upTo(count);
  const next = problem.recordOffset ?? offset;
  const sentences = [
    kind === "stalled" && `${name} is stalled at offset ${next}.`,
    kind === "noConsumer" && `${name} has ${records} from offset ${next}, and no member reads it.`,
    kind === "neverCommitted" &&
      `${name} has ${records}, but the group has never committed an offset in this topic.`,
    kind === "neverCommitted" &&
      transaction === undefined &&
      "Its consumer may hang on its first record, or may have started at the end.",
    kind === "uncommitted" && `${name} has ${records} and no committed offset.`,
    keys !== undefined &&
      `${name} has ${counted(keys.waiting, "waiting key")}, and others have reached offset ` +
        `${keys.frontier}.`,
    transaction !== undefined &&
      "An open transaction hides the next record from consumers that read only committed records.",
  ];
  return sentences.filter(Boolean).join(" ");
}

/** A group's lag at one time. It is null if it was unknown. */
export interface LagReading {
  readonly timeMs: number;
  readonly lag: number | null;
}

/**
 * Whether a lag has not changed for a minute. This reveals a stall where the time of a commit is
 * unknown, as on Kafka, or proves nothing, because the client commits the same offset again.
 */
export function hasStoodStill(readings: readonly LagReading[]): boolean {
  const last = readings.at(-1);
  if (!last?.lag) return false;
  const first = readings[readings.findLastIndex(({ lag }) => lag !== last.lag) + 1] ?? last;
  return last.timeMs - first.timeMs >= stalledFromMs;
}

/** One partition of a reset. The fields are those of the SDK's `ResetOffset`. */
export interface PlannedOffset {
  readonly previousOffset: number | null;
  readonly previousFrontier?: number;
  readonly startOffset: number;
  readonly offset: number;
}

/** What a reset does, in offsets. These include transaction markers and compacted records. */
export interface ResetEffect {
  /** The records that the group will never read. Without a commit, it could have read them all. */
  readonly skipped: number;
  /** This includes what `orderBy: "key"` had finished beyond the committed offset. */
  readonly repeated: number;
  /** The records after the previous offset that were already deleted. */
  readonly lost: number;
}

/** Adds up what a reset does in the given partitions. */
export function effectOf(plan: readonly PlannedOffset[]): ResetEffect {
  const effect = { skipped: 0, repeated: 0, lost: 0 };
  for (const { previousOffset, previousFrontier, startOffset, offset } of plan) {
    const previous = previousOffset ?? startOffset;
    effect.skipped += Math.max(0, offset - Math.max(previous, startOffset));
    effect.repeated += Math.max(0, (previousFrontier ?? previous) - offset);
    effect.lost += Math.max(0, startOffset - previous);
  }
  return effect;
}

/** Says in complete sentences what a reset does. It is true both before and after the reset. */
export function explainReset(plan: readonly PlannedOffset[]): string {
  const { skipped, repeated, lost } = effectOf(plan);
  const effects = [
    skipped > 0 && `skip ${upTo(skipped)}`,
    repeated > 0 && `read ${upTo(repeated)} again`,
  ].filter(Boolean);
  const firstCommits = plan.filter(({ previousOffset }) => previousOffset === null).length;
  const sentences = [
    `The group will ${effects.length > 0 ? effects.join(" and ") : "skip and repeat no records"}.`,
    firstCommits > 0 && `It had no committed offset in ${counted(firstCommits, "partition")}.`,
    lost > 0 && `It has already lost ${upTo(lost)}, deleted before it could commit.`,
  ];
  return sentences.filter(Boolean).join(" ");
}

function upTo(count: number): string {
  const digits = String(count).replace(/\B(?=(\d{3})+$)/g, ",");
  return `up to ${digits} ${count === 1 ? "record" : "records"}`;
}
