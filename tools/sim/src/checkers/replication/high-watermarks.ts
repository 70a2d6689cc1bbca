import { clientHighWatermark } from "@sordini/replication";
import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaLook, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks I15: a replica's high watermark never decreases and never exceeds what a leader committed,
 * and the offset that clients see never decreases across leaders (KIP-207). This catches a new
 * leader that responds before its high watermark reaches the start of its epoch (B38), and a leader
 * that starts at zero.
 */
export class HighWatermarks implements ReplicaRule {
  look(look: ReplicaLook): void {
    const { ghost, nodeId, now, before } = look;
    const { highWatermark } = now;
    if (before !== null && highWatermark < before.highWatermark) {
      const text = `${ghost.name} on ${nodeId}: the high watermark went from`;
      throw new InvariantViolation("I15", `${text} ${before.highWatermark} to ${highWatermark}`);
    }
    // The disk may have failed during a truncation. Such a replica serves no requests (seed 14490).
    const isOutOfService = now.role === "offline" && !now.online;
    if (highWatermark > now.logEnd && !now.isBusy && !isOutOfService) {
      const text = `${ghost.name} on ${nodeId}: high watermark ${highWatermark}`;
      throw new InvariantViolation("I15", `${text}, but the log ends at ${now.logEnd}`);
    }
    if (now.role !== "leader" && highWatermark > ghost.highWatermark) {
      const text = `${ghost.name} on ${nodeId}: high watermark ${highWatermark}`;
      throw new InvariantViolation("I15", `${text}, but only ${ghost.highWatermark} is committed`);
    }
    this.#checkVisibleOffset(look);
  }

  #checkVisibleOffset({ ghost, nodeId, replica }: ReplicaLook): void {
    if (replica.role !== "leader") return;
    const { leaderEpoch: epoch } = replica;
    const offset = clientHighWatermark(replica);
    if (offset === undefined || epoch < ghost.visible.epoch) return;
    if (epoch > ghost.visible.epoch) {
      ghost.visibleBefore = Math.max(ghost.visibleBefore, ghost.visible.offset);
    }
    ghost.visible = { epoch, offset };
    if (offset >= ghost.visibleBefore) return;
    const text = `${ghost.name}: clients of ${nodeId} see a latest offset of ${offset}`;
    throw new InvariantViolation("I15", `${text}, but had already seen ${ghost.visibleBefore}`);
  }
}
