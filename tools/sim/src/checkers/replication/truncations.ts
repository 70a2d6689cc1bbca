import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaLook, ReplicaRule } from "./replica-observation.ts";

/**
 * I16: no truncation takes what is committed, also not from a replica outside of the ISR, which
 * would fetch it again and hide that it cuts too much (B26). Only a leader that was replaced may
 * lack it, and so ask for that.
 */
export class Truncations implements ReplicaRule {
  look({ ghost, nodeId, log, now, before }: ReplicaLook): void {
    const cut = now.logEnd;
    if (before === null || cut >= before.logEnd) return;
    if (now.leaderEpoch !== ghost.state?.leaderEpoch) return;
    // Of deleted and of cleaned offsets no leader can tell the epoch.
    if (cut < ghost.logStart || log.config.compaction !== null) return;
    if (cut >= ghost.highWatermark) return;
    if (before.epochs.epochOf(cut) !== ghost.epochs.epochOf(cut)) return;
    const text = `${ghost.name} on ${nodeId} was cut at ${cut}, where it held what is committed`;
    throw new InvariantViolation("I16", text);
  }
}
