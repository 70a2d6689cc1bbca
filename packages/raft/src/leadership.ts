import type { Rng } from "@sordini/base";

// A voter whose disk was rolled back has forgotten its votes, so a term can have a second leader,
// or the same leader twice. An index and a term therefore do not identify an entry. Each elected
// leader draws a random id, which log matching compares too (I3,
// docs/design/metadata-quorum.md#rolled-back-disks).

/** A random integer from 1 to 2^48 that identifies the result of one election. */
export type LeadershipId = number;

/** An entry, a snapshot or a message that belongs to one leadership. */
export interface OfLeadership {
  /** It is absent or 0 if a quorum recovery wrote the data. */
  readonly leadershipId?: LeadershipId | undefined;
}

/** Returns the id for a leader that has just been elected. */
export function randomLeadershipId(random: Rng): LeadershipId {
  return (random.uint32() >>> 16) * 2 ** 32 + random.uint32() + 1;
}

/** Returns true if both leaderships are known and they differ. */
export function isOtherLeadership(
  { leadershipId: a = 0 }: OfLeadership,
  { leadershipId: b = 0 }: OfLeadership,
): boolean {
  return a !== 0 && b !== 0 && a !== b;
}
