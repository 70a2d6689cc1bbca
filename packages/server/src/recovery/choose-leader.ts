import type { EpochHistory, NodeId, Offset } from "@sordini/base";

/**
 * The condition of a replica's log, from the best to the worst. A repaired log is readable, but may
 * have gaps. A corrupt log cannot lead until it has been repaired.
 */
const conditions = ["intact", "repaired", "corrupt"] as const;

/** What the choice of a leader needs to know about a replica. */
export interface Candidate {
  readonly nodeId: NodeId;
  readonly condition: (typeof conditions)[number];
  readonly logEnd: Offset;
  readonly epochs: EpochHistory;
}

/**
 * Chooses a leader without knowing the ISR. Returns undefined if there is no candidate.
 *
 * The longest log of the latest leader epoch has every committed record. This also holds if that
 * epoch wrote nothing, because a leader can commit the records of earlier epochs. Any log that
 * begins with the same records is as safe, so the function prefers the one in the best condition,
 * and then the longest one.
 */
export function chooseLeader<T extends Candidate>(candidates: readonly T[]): T | undefined {
  const [latest] = candidates.toSorted(
    (a, b) => b.epochs.lastEpoch - a.epochs.lastEpoch || b.logEnd - a.logEnd,
  );
  if (latest === undefined) return undefined;
  const complete = candidates.filter((candidate) => includesLog(candidate, latest));
  return complete.toSorted(byPreference)[0];
}

/** Logs that have the same epoch at an offset are identical up to that offset (KIP-101). */
function includesLog(log: Candidate, other: Candidate): boolean {
  if (log.logEnd < other.logEnd) return false;
  const lastOffset = other.logEnd - 1;
  return log.epochs.epochOf(lastOffset) === other.epochs.epochOf(lastOffset);
}

function byPreference(a: Candidate, b: Candidate): number {
  const byCondition = conditions.indexOf(a.condition) - conditions.indexOf(b.condition);
  return byCondition || b.logEnd - a.logEnd || a.nodeId - b.nodeId;
}
