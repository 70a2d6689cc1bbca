import { InvariantViolation } from "../cluster-view.ts";
import { firstDifference } from "./partition-model.ts";
import type { ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks that a replica holds the committed records below its high watermark (I20). It compares
 * epochs, because an epoch writes each offset once; convergence.ts compares the bytes at the end.
 * This catches a follower that adopts a high watermark before it truncates (B31), or truncates to
 * the wrong offset (B26, B27). Also checks that no uncommitted record is deleted (I43).
 */
export class CommittedPrefix implements ReplicaRule {
  check({ model, nodeId, log, now, before }: ReplicaObservation): void {
    if (now.isBusy) return;
    if (now.logStart > model.highWatermark) {
      const text = `${model.name} on ${nodeId} starts at ${now.logStart}`;
      throw new InvariantViolation("I43", `${text}, but only ${model.highWatermark} is committed`);
    }
    // Offsets that compaction removed have no defined epoch, so only the bytes are compared later.
    if (log.config.compaction !== null) return;
    const isSameHistory = before?.epochs === now.epochs && before.role === now.role;
    const from = Math.max(now.logStart, isSameHistory ? before.highWatermark : 0);
    // An offset beyond the log end has no epoch to compare. I15 and I16 check the log's length.
    const to = Math.min(now.highWatermark, model.highWatermark, now.logEnd);
    const offset = firstDifference(model.epochs, log.epochs, { from, to });
    if (offset === null) return;
    const [committed, own] = [model.epochs, log.epochs].map((epochs) => epochs.epochOf(offset));
    const text = `${model.name}: offset ${offset} is committed in epoch ${committed}`;
    throw new InvariantViolation("I20", `${text}, but broker ${nodeId} committed it in ${own}`);
  }
}
