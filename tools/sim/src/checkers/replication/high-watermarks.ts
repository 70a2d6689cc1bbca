import { clientHighWatermark } from "@sordini/replication";
import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks I15: a replica's high watermark never decreases and never exceeds what a leader committed,
 * and the offset that clients see never decreases across leaders (KIP-207). This catches a new
 * leader that responds before its high watermark reaches the start of its epoch (B38), and a leader
 * that starts at zero.
 */
export class HighWatermarks implements ReplicaRule {
  check(observation: ReplicaObservation): void {
    const { model, nodeId, now, before } = observation;
    const { highWatermark } = now;
    if (before !== null && highWatermark < before.highWatermark && !isCopyingAgain(observation)) {
      const text = `${model.name} on ${nodeId}: the high watermark went from`;
      throw new InvariantViolation("I15", `${text} ${before.highWatermark} to ${highWatermark}`);
    }
    // The disk may have failed during a truncation. Such a replica serves no requests.
    const isOutOfService = now.role === "offline" && !now.online;
    if (highWatermark > now.logEnd && !now.isBusy && !isOutOfService) {
      const text = `${model.name} on ${nodeId}: high watermark ${highWatermark}`;
      throw new InvariantViolation("I15", `${text}, but the log ends at ${now.logEnd}`);
    }
    if (now.role !== "leader" && highWatermark > model.highWatermark) {
      const text = `${model.name} on ${nodeId}: high watermark ${highWatermark}`;
      throw new InvariantViolation("I15", `${text}, but only ${model.highWatermark} is committed`);
    }
    const { committedEnd } = observation.log;
    if (committedEnd > model.highWatermark) {
      const text = `${model.name} on ${nodeId}: stored high watermark ${committedEnd}`;
      throw new InvariantViolation("I80", `${text}, but only ${model.highWatermark} is committed`);
    }
    this.#checkVisibleOffset(observation);
  }

  #checkVisibleOffset({ model, nodeId, replica }: ReplicaObservation): void {
    if (replica.role !== "leader") return;
    const { leaderEpoch: epoch } = replica;
    const offset = clientHighWatermark(replica);
    if (offset === undefined || epoch < model.visible.epoch) return;
    if (epoch > model.visible.epoch) {
      model.visibleBefore = Math.max(model.visibleBefore, model.visible.offset);
    }
    model.visible = { epoch, offset };
    if (offset >= model.visibleBefore) return;
    const text = `${model.name}: clients of ${nodeId} see a latest offset of ${offset}`;
    throw new InvariantViolation("I15", `${text}, but had already seen ${model.visibleBefore}`);
  }
}

/**
 * Returns true if a follower has started again like a new replica. It does so with a compacted log,
 * or after an election by logs if it cannot compare the records that it has deleted (I27). I16
 * still checks that it was neither in sync nor eligible.
 */
function isCopyingAgain({ model, log, now, before }: ReplicaObservation): boolean {
  if (now.role !== "follower" || now.logEnd > 0) return false;
  if (log.config.compaction !== null) return true;
  if (before === null || before.highWatermark > model.localStart) return false;
  return before.epochs.lastEpoch < (model.state?.recoveryEpoch ?? -1);
}
