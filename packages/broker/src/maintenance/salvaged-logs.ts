import type { NodeId } from "@sordini/base";
import { completeReplicas, type PartitionState } from "@sordini/metadata";
import type { PartitionLog } from "@sordini/storage";
import type { Partition } from "../replicas/partition.ts";

// `sordini log repair` leaves holes that no comparison of epochs and offsets reveals. Such a log
// is therefore only a last resort: it either leads, or is replaced like a corrupt one.

/** Returns true if the log has holes, and another replica should have the missing records. */
export function hasBetterCopy(
  log: PartitionLog | undefined,
  state: PartitionState,
  nodeId: NodeId,
): boolean {
  if (log?.online !== true || !log.integrity.isSalvaged) return false;
  return completeReplicas(state).some((id) => id !== nodeId);
}

/** Keeps a salvaged log if this broker leads, and marks it as corrupt if another broker does. */
export function resolveSalvagedLog(
  partition: Partition,
  state: PartitionState,
  nodeId: NodeId,
): void {
  const { log } = partition;
  if (log?.online !== true || !log.integrity.isSalvaged || state.leader < 0) return;
  if (state.leader !== nodeId) {
    log.integrity.markCorrupt("`sordini log repair` dropped records that the leader may have");
  } else {
    partition.exclusively(() => log.integrity.acceptLosses());
  }
}
