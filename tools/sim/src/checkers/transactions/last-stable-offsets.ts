import type { Offset } from "@sordini/base";
import type { PartitionLog } from "@sordini/storage";
import { InvariantViolation, type NodeView, type StateChecker } from "../cluster-view.ts";

/** Checks that the last stable offset never decreases or passes the high watermark (I33). */
export class LastStableOffsetChecker implements StateChecker {
  readonly name = "LastStableOffset";
  readonly #previous = new WeakMap<PartitionLog, Offset>();

  afterEvent({ nodeId, broker }: NodeView): void {
    for (const view of broker?.replicas ?? []) {
      const { log, replica, producers } = view;
      const lastStable = producers?.lastStable;
      if (log === null || lastStable === undefined) continue;
      const stored = this.#previous.get(log) ?? 0;
      // The checker of I15 decides whether the high watermark may have decreased.
      const previous = Math.min(stored, replica.highWatermark);
      if (lastStable < previous || lastStable > replica.highWatermark) {
        const moved = `the last stable offset went from ${previous} to ${lastStable}`;
        const text = `${moved}, with the high watermark at ${replica.highWatermark}`;
        throw new InvariantViolation("I33", `${view.name} on ${nodeId}: ${text}`);
      }
      if (lastStable !== stored) this.#previous.set(log, lastStable);
    }
  }
}
