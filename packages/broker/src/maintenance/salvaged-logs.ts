import { type NodeId, sleep } from "@sordini/base";
import { completeReplicas, partitionOf, type PartitionState } from "@sordini/metadata";
import type { PartitionLog, RangeSource } from "@sordini/storage";
import { slowRetryMs } from "../limits.ts";
import type { Partition } from "../replicas/partition.ts";
import { pollDelayMs } from "./other-replicas.ts";
import { type RangeRepairerOptions, repairMsMax } from "./range-repairer.ts";

type SalvageOptions = Pick<
  RangeRepairerOptions,
  "nodeId" | "view" | "otherReplicas" | "clock" | "timers"
>;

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

/** Marks the log as corrupt if it is a salvaged one, so that it is replaced. */
export function giveUpSalvagedLog(log: PartitionLog | undefined): void {
  if (log?.integrity.isSalvaged !== true) return;
  log.integrity.markCorrupt("`sordini log repair` dropped records that the leader may have");
}

/**
 * Keeps a salvaged log if this broker leads, and marks it as corrupt if another broker does. The
 * holes are filled before the replica takes its role, so that no consumer skips them, no follower
 * copies them, and the producer state includes the restored batches and markers.
 */
export function resolveSalvagedLog(
  partition: Partition,
  state: PartitionState,
  options: SalvageOptions,
): void {
  const { log } = partition;
  if (log?.online !== true || !log.integrity.isSalvaged || state.leader < 0) return;
  if (state.leader !== options.nodeId) return giveUpSalvagedLog(log);
  if (partition.isBusy) return;
  partition.exclusively(async () => {
    try {
      partition.producers?.unload();
      await fillHoles(log, options);
      const isLeader = partitionOf(options.view.image, log.id)?.leader === options.nodeId;
      if (isLeader && log.online) await log.integrity.acceptLosses();
    } catch (error) {
      partition.failed(error);
      await sleep(options.timers, slowRetryMs);
    }
  });
}

/** Retries for a limited time while an unfenced broker does not respond. */
async function fillHoles(log: PartitionLog, options: SalvageOptions): Promise<void> {
  const { otherReplicas, view, clock, timers } = options;
  const sinceMs = clock.monotonicMs();
  while (log.online) {
    const unreachable = new Set<NodeId>();
    const sourceOf = (id: NodeId): RangeSource => ({
      read: async (range) => {
        if (unreachable.has(id)) return null;
        const copy = await otherReplicas.readRange(id, { ...log.id, ...range, cleanedEndMin: 0 });
        if (copy === null) unreachable.add(id);
        return copy;
      },
      needsCleaning: () => undefined,
    });
    const sources = otherReplicas.sourcesOf(partitionOf(view.image, log.id));
    await log.integrity.fillHoles(sources.map(sourceOf));
    const mayRespond = [...unreachable].some((id) => view.image.brokers.get(id)?.fenced === false);
    const waitedMs = clock.monotonicMs() - sinceMs;
    if (!mayRespond || waitedMs >= repairMsMax) return;
    await sleep(timers, pollDelayMs(waitedMs));
  }
}
