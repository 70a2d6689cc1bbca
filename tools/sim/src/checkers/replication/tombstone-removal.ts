import type { NodeId, Offset } from "@sordini/base";
import { InvariantViolation } from "../cluster-view.ts";
import type { PartitionModel } from "./partition-model.ts";
import type { ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks that a leader releases tombstones for removal only below an offset that every assigned
 * replica has cleaned past (I44). Otherwise an absent replica could keep a value whose tombstone
 * the others remove. A replica that is added later copies the cleaned log, so only a new removal
 * end is checked.
 */
export class TombstoneRemoval implements ReplicaRule {
  /** The furthest that each replica has ever both cleaned and stored, in any of its processes. */
  readonly #cleanedEnds = new WeakMap<PartitionModel, Map<NodeId, Offset>>();

  check({ model, nodeId, replica, log, now, before }: ReplicaObservation): void {
    if (log.config.compaction === null) return;
    const cleanedEnds = this.#cleanedEnds.get(model) ?? new Map<NodeId, Offset>();
    this.#cleanedEnds.set(model, cleanedEnds);
    // Any one replica must be able to tell a rolled-back leader how far it has to clean again.
    const end = Math.min(Math.max(now.cleanedEnd, now.logStart), now.storedCleanedByAll);
    cleanedEnds.set(nodeId, Math.max(cleanedEnds.get(nodeId) ?? 0, end));
    const { removalEnd } = now;
    if (replica.role !== "leader" || removalEnd === before?.removalEnd) return;
    for (const other of replica.replicas) {
      const cleanedEnd = cleanedEnds.get(other) ?? 0;
      if (cleanedEnd >= removalEnd) continue;
      const released = `${model.name} on ${nodeId} releases tombstones below ${removalEnd}`;
      throw new InvariantViolation(
        "I44",
        `${released}, but ${other} cleaned and stored only ${cleanedEnd}`,
      );
    }
  }
}
