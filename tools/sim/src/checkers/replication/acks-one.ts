import { requiredIsrSize } from "@sordini/base";
import type { ReplicaView } from "@sordini/broker";
import { type AcksOneResponse, InvariantViolation } from "../cluster-view.ts";
import type { PartitionModel } from "./partition-model.ts";

/**
 * Checks I152 at the moment of a response: a record that is acknowledged with `acks=1` is below the
 * leader's high watermark, so the other rules hold it to the promise of `acks=all`. Only a leader
 * with too few replicas in sync may respond earlier, once each of them has synced the record.
 * A member whose process has ended is not in sync. `page-cache` durability promises neither.
 */
export function checkAcksOne(
  { nodeId, baseOffset }: AcksOneResponse,
  { replica, log }: ReplicaView,
  model: PartitionModel,
): void {
  const text = `${model.name}: ${nodeId} acknowledges offset ${baseOffset} with acks=1`;
  if (replica.role !== "leader" || log === null) {
    throw new InvariantViolation("I152", `${text}, but does not lead`);
  }
  if (log.config.durability !== "fsync" || baseOffset < replica.highWatermark) return;
  const { config, replicationFactor, leaderEpoch } = replica;
  const isr = replica.isr.filter((member) => !model.endedReplicas.has(member));
  if (isr.length >= requiredIsrSize(config.minInSyncReplicas, replicationFactor)) {
    throw new InvariantViolation("I152", `${text} before its commit, with ${isr.length} in sync`);
  }
  for (const member of isr) {
    const end = member === nodeId ? log.durableEnd : model.heldIn(leaderEpoch, member);
    if (end > baseOffset) continue;
    throw new InvariantViolation("I152", `${text}, but ${member} is only durable to ${end}`);
  }
}
