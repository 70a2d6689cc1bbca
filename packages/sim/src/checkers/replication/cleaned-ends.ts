import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaLook, ReplicaRule } from "./replica-sight.ts";

/**
 * I44: no log is compacted beyond what is committed. A record there may yet be truncated, and the
 * earlier value of its key would be gone with it.
 */
export class CleanedEnds implements ReplicaRule {
  look(look: ReplicaLook): void {
    const { ghost, nodeId, log, now } = look;
    if (log.config.compaction !== null) noteWhoLagsBehindCleaners(look);
    if (now.cleanedEnd <= ghost.highWatermark) return;
    const what = `${ghost.name} on ${nodeId} is compacted up to ${now.cleanedEnd}`;
    throw new InvariantViolation("I44", `${what}, committed is ${ghost.highWatermark}`);
  }
}

/** Not by `cleanedEnd`: a pass that ends early has removed records, and has not moved it. */
function noteWhoLagsBehindCleaners({ ghost, log, now, before }: ReplicaLook): void {
  const copiesFrom = Math.min(now.logEnd, (before ?? now).logEnd);
  if (copiesFrom < ghost.cleanableEnd) ghost.staleEnd = ghost.cleanableEnd;
  ghost.cleanableEnd = Math.max(ghost.cleanableEnd, log.dirtyPart(now.highWatermark)?.to ?? 0);
}
