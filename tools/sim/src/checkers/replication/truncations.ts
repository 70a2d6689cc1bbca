import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks that no truncation removes committed records (I16). This includes replicas outside the
 * ISR, which would hide the bug by fetching them again (B26). Followers of a deposed leader are
 * exempt, because that leader may lack the records.
 */
export class Truncations implements ReplicaRule {
  check({ model, nodeId, log, now, before }: ReplicaObservation): void {
    const newEnd = now.logEnd;
    if (before === null || newEnd >= before.logEnd) return;
    if (now.leaderEpoch !== model.state?.leaderEpoch) return;
    // To free space, a full disk drops the appends that it never synced, and so never reported.
    if (!before.online && newEnd >= before.durableEnd) return;
    // A leader does not know the epochs of deleted or compacted offsets.
    if (newEnd < model.localStart || log.config.compaction !== null) return;
    if (newEnd >= model.highWatermark) return;
    if (before.epochs.epochOf(newEnd) !== model.epochs.epochOf(newEnd)) return;
    const text = `${model.name} on ${nodeId} truncated committed records from offset ${newEnd}`;
    throw new InvariantViolation("I16", text);
  }
}
