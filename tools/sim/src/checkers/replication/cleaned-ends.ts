import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks that no log is compacted beyond the high watermark (I44). A record there may still be
 * truncated, and its key would then have lost the earlier value as well.
 */
export class CleanedEnds implements ReplicaRule {
  check({ model, nodeId, now }: ReplicaObservation): void {
    if (now.cleanedEnd <= model.highWatermark) return;
    const what = `${model.name} on ${nodeId} is compacted up to ${now.cleanedEnd}`;
    throw new InvariantViolation("I44", `${what}, but only ${model.highWatermark} is committed`);
  }
}
