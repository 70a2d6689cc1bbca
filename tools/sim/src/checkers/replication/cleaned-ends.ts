import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaLook, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks that no log is compacted beyond the high watermark (I44). A record there may still be
 * truncated, and its key would then have lost the earlier value as well.
 */
export class CleanedEnds implements ReplicaRule {
  look({ ghost, nodeId, now }: ReplicaLook): void {
    if (now.cleanedEnd <= ghost.highWatermark) return;
    const what = `${ghost.name} on ${nodeId} is compacted up to ${now.cleanedEnd}`;
    throw new InvariantViolation("I44", `${what}, but only ${ghost.highWatermark} is committed`);
  }
}
