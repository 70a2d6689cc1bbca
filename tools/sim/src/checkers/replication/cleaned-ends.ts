import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaLook, ReplicaRule } from "./replica-observation.ts";

/**
 * I44: no log is compacted beyond what is committed. A record there may yet be truncated, and the
 * earlier value of its key would be gone with it.
 */
export class CleanedEnds implements ReplicaRule {
  look({ ghost, nodeId, now }: ReplicaLook): void {
    if (now.cleanedEnd <= ghost.highWatermark) return;
    const what = `${ghost.name} on ${nodeId} is compacted up to ${now.cleanedEnd}`;
    throw new InvariantViolation("I44", `${what}, committed is ${ghost.highWatermark}`);
  }
}
