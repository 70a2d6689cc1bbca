import { offsetsTopic, transactionStateTopic } from "@sordini/broker";
import { scheduledRecordsTopic } from "@sordini/metadata";
import { InvariantViolation } from "../cluster-view.ts";
import type { ReplicaFacts, ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks that a coordinator, which writes with `acks=all`, appends nothing while the ISR is smaller
 * than `min.insync.replicas` (B36). Such a record cannot commit, and would take effect long after
 * its client received COORDINATOR_NOT_AVAILABLE.
 */
export class CoordinatorAppends implements ReplicaRule {
  check({ model, nodeId, replica, now, before }: ReplicaObservation): void {
    if (replica.role !== "leader" || before?.role !== "leader") return;
    if (now.logEnd <= before.logEnd || now.leaderEpoch !== before.leaderEpoch) return;
    const isUnderMinIsr = ({ isr, minInSyncReplicas }: ReplicaFacts) =>
      isr.length < Math.min(minInSyncReplicas, replica.replicationFactor);
    const isInternal = [offsetsTopic, transactionStateTopic, scheduledRecordsTopic].some((it) =>
      model.name.startsWith(it),
    );
    if (!isInternal || ![before, now].every(isUnderMinIsr)) return;
    const text = `${model.name}: coordinator ${nodeId} appends with ${now.isr.length} in sync`;
    throw new InvariantViolation("B36", `${text}; min.insync.replicas is ${now.minInSyncReplicas}`);
  }
}
