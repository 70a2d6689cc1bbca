import type { NodeId, Offset } from "@sordini/base";
import type { CleaningProgress, FollowerProgress, Leader, TombstoneBounds } from "./types.ts";

// Coordinated tombstone removal (docs/design/compaction.md#tombstones). A tombstone may be removed
// only when no replica still has an older record with its key. That is certain once every replica
// has cleaned past it.
//
// The bounds belong to one leader epoch. An unclean election can reuse offsets, so a new leader
// starts at 0 and counts only the reports of followers whose logs are prefixes of its own.
// Only `cleanedByAll` is inherited. If it is too high, that costs a pass but removes no tombstone.

export const noTombstoneBounds: TombstoneBounds = {
  cleanedByAll: 0,
  removalEnd: 0,
  cleaningTarget: 0,
};

export const noCleaningProgress: CleaningProgress = {
  cleanedEnd: 0,
  heldTombstoneEnd: 0,
  storedCleanedByAll: 0,
};

/** Raises `cleanedByAll`. Returns the same object if it is already that high. */
export function withCleanedByAll(bounds: TombstoneBounds, cleanedByAll: Offset): TombstoneBounds {
  return cleanedByAll > bounds.cleanedByAll ? { ...bounds, cleanedByAll } : bounds;
}

/**
 * Recomputes the bounds from the leader's `own` progress and the latest reports of all assigned
 * followers, whether or not they are in the ISR or alive. Returns true if a bound rose.
 *
 * The removal end does not fall when a follower is rebuilt from an empty log. Every replica has
 * already removed the records that those tombstones delete, so the follower cannot copy them.
 */
export function advanceTombstoneBounds(leader: Leader, own: CleaningProgress): boolean {
  const all = [own, ...leader.followers.map(({ cleaning }) => cleaning)];
  const cleanedByAll = Math.min(...all.map(({ cleanedEnd }) => cleanedEnd));
  const storedByAll = Math.min(...all.map(({ storedCleanedByAll }) => storedCleanedByAll));
  const heldByAny = Math.max(...all.map(({ heldTombstoneEnd }) => heldTombstoneEnd));
  const before = leader.tombstoneBounds;
  const removalEnd = Math.max(before.removalEnd, Math.min(cleanedByAll, storedByAll));
  const cleaningTarget = Math.max(before.cleaningTarget, Math.min(heldByAny, leader.highWatermark));
  const isSame = removalEnd === before.removalEnd && cleaningTarget === before.cleaningTarget;
  const bounds = isSame ? before : { ...before, removalEnd, cleaningTarget };
  leader.tombstoneBounds = withCleanedByAll(bounds, cleanedByAll);
  return leader.tombstoneBounds !== before;
}

/** A replica that has not yet cleaned past the tombstones that another replica is retaining. */
export interface LaggingCleaner {
  readonly nodeId: NodeId;
  /** The latest report in this leader epoch; 0 if there was none. */
  readonly cleanedEnd: Offset;
  readonly isConnected: boolean;
}

/** Returns the replicas that delay tombstone removal, which may include the leader. */
export function laggingCleaners(leader: Leader, own: CleaningProgress): LaggingCleaner[] {
  const { removalEnd, cleaningTarget } = leader.tombstoneBounds;
  if (cleaningTarget <= removalEnd) return [];
  const self = { nodeId: leader.nodeId, cleanedEnd: own.cleanedEnd, isConnected: true };
  const all = [self, ...leader.followers.map(cleanerOf)];
  return all.filter(({ cleanedEnd }) => cleanedEnd < cleaningTarget);
}

function cleanerOf({ nodeId, cleaning, attached }: FollowerProgress): LaggingCleaner {
  return { nodeId, cleanedEnd: cleaning.cleanedEnd, isConnected: attached };
}
