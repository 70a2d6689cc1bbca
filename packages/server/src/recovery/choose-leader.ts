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
  readonly keptEnd: Offset;
}

/**
 * Chooses a leader without knowing the ISR. Returns undefined if there is no candidate.
 *
 * The longest log of the latest leader epoch has every committed record. This also holds if that
 * epoch wrote nothing, because a leader can commit the records of earlier epochs. The leader is a
 * log that matches as much of that one as possible. Among several, the function prefers the one in
 * the best condition, then the longest one, and then the largest one, as gaps take no space.
 */
export function chooseLeader<T extends Candidate>(candidates: readonly T[]): Choice<T> | undefined {
  const [latest] = candidates.toSorted(
    (a, b) => b.epochs.lastEpoch - a.epochs.lastEpoch || b.logEnd - a.logEnd,
  );
  if (latest === undefined) return undefined;
  const [leader] = candidates
    .filter(({ condition }) => condition !== "missing")
    .toSorted((a, b) => commonEndOf(b, latest) - commonEndOf(a, latest) || byPreference(a, b));
  return { latest, leader, keptEnd: leader === undefined ? 0 : commonEndOf(leader, latest) };
}

/**
 * Returns the offset from which `follower` may have records that `leader` lacks, or undefined if it
 * has none. A leader that was once corrupt may have gaps anywhere.
 */
export function firstOffsetAtRisk(follower: Candidate, leader: Candidate): Offset | undefined {
  if (follower === leader || follower.condition === "missing") return undefined;
  const offset = leader.condition === "intact" ? commonEndOf(follower, leader) : 0;
  return offset < follower.logEnd ? offset : undefined;
}

/** Logs that have the same epoch at an offset are identical up to that offset (KIP-101). */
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
