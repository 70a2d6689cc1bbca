import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks that nothing is appended to an offline log directory (I26, B37). The durable end may still
 * advance, because a sync that was already in flight can succeed.
 */
export class FailedLogs implements ReplicaRule {
  check({ model, nodeId, now, before }: ReplicaObservation): void {
    if (now.online || before === null || before.online) return;
    // A closing log finishes a running reset, which moves its start and end but appends nothing.
    if (now.logEnd <= Math.max(before.logEnd, now.logStart)) return;
    const text = `${model.name} on ${nodeId} is offline, and its log end went from`;
    throw new InvariantViolation("I26", `${text} ${before.logEnd} to ${now.logEnd}`);
  }
}
