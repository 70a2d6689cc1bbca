import type { EpochHistory, NodeId, Offset } from "@sordini/base";

/**
 * The condition of a replica's log, from the best to the worst:
 *
 * - `intact`: The log is readable, and there is no sign of earlier corruption.
 * - `suspect`: The log is readable, but was corrupt once. A repair may have left gaps in it.
 * - `corrupt`: The log cannot lead until it has been repaired.
 * - `missing`: The log's segment files are gone. Only its end offset and its epochs are known.
 */
const conditions = ["intact", "suspect", "corrupt", "missing"] as const;

/** What the choice of a leader needs to know about a replica. */
export interface Candidate {
  readonly nodeId: NodeId;
  readonly condition: (typeof conditions)[number];
  readonly logStart: Offset;
  readonly logEnd: Offset;
  readonly epochs: EpochHistory;
  readonly sizeBytes: number;
}

export interface Choice<T> {
  /** The longest log of the latest leader epoch. */
  readonly latest: T;
  /** Undefined if every log is missing. */
  readonly leader: T | undefined;
  /** The offset up to which the leader matches `latest`. */
  readonly commonEnd: Offset;
}

/**
 * Chooses a leader without knowing the ISR. Returns undefined if there is no candidate.
 *
 * If no log was lost or corrupted, the longest log of the latest leader epoch has every committed
 * record. This also holds if that epoch wrote nothing, because a leader can commit the records of
 * earlier epochs. The function chooses the replica that shares the longest prefix with that log,
 * and skips missing replicas. It breaks ties by condition, then by log end offset, and then by size
 * in bytes, because a log with gaps is smaller.
 */
export function chooseLeader<T extends Candidate>(candidates: readonly T[]): Choice<T> | undefined {
  const [latest] = candidates.toSorted(
    (a, b) => b.epochs.lastEpoch - a.epochs.lastEpoch || b.logEnd - a.logEnd,
  );
  if (latest === undefined) return undefined;
  const [leader] = candidates
    .filter(({ condition }) => condition !== "missing")
    .toSorted((a, b) => commonEndOf(b, latest) - commonEndOf(a, latest) || byPreference(a, b));
  return { latest, leader, commonEnd: leader === undefined ? 0 : commonEndOf(leader, latest) };
}

/**
 * Returns the offset from which `follower` may have records that `leader` lacks, or undefined if it
 * has none. An intact leader has deleted the records before its log start offset on purpose, but a
 * leader that was once corrupt may have lost records anywhere.
 */
export function firstOffsetAtRisk(follower: Candidate, leader: Candidate): Offset | undefined {
  if (follower === leader || follower.condition === "missing") return undefined;
  const isIntact = leader.condition === "intact";
  const safeEnd = isIntact ? Math.max(leader.logStart, commonEndOf(follower, leader)) : 0;
  const offset = Math.max(safeEnd, follower.logStart);
  return offset < follower.logEnd ? offset : undefined;
}

/**
 * Returns the end offset (exclusive) of the prefix that both logs share. Logs that have the same
 * epoch at an offset are identical up to that offset (KIP-101), so they can diverge only where an
 * epoch starts.
 */
function commonEndOf(a: Candidate, b: Candidate): Offset {
  const endMax = Math.min(a.logEnd, b.logEnd);
  const epochStarts = [...a.epochs.entries, ...b.epochs.entries].map(({ start }) => start);
  const ends = [endMax, ...epochStarts.filter((start) => start < endMax)];
  const isCommon = (end: Offset) => a.epochs.epochOf(end - 1) === b.epochs.epochOf(end - 1);
  return Math.max(0, ...ends.filter(isCommon));
}

function byPreference(a: Candidate, b: Candidate): number {
  const byCondition = conditions.indexOf(a.condition) - conditions.indexOf(b.condition);
  return byCondition || b.logEnd - a.logEnd || b.sizeBytes - a.sizeBytes || a.nodeId - b.nodeId;
}
