import { type LogSink, type NodeId, sleep } from "@sordini/base";
import { completeReplicas, partitionOf, type PartitionState } from "@sordini/metadata";
import type { PartitionLog, RangeSource } from "@sordini/storage";
import { slowRetryMs } from "../limits.ts";
import { awaitedCopyError } from "../replicas/log-outage.ts";
import type { Partition } from "../replicas/partition.ts";
import type { RangeRepairerOptions } from "./range-repairer.ts";
import { recordSalvage, type RecordSalvageOptions } from "./record-salvage.ts";

interface SalvageOptions
  extends Pick<RangeRepairerOptions, "nodeId" | "view" | "otherReplicas" | "timers">,
    RecordSalvageOptions {
  readonly log: LogSink;
}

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
 * copies them, and the producer state includes the restored batches and markers. The partition
 * therefore stays offline until every registered broker that may have a copy has responded.
 */
export function resolveSalvagedLog(
  partition: Partition,
  state: PartitionState,
  options: SalvageOptions,
): void {
  const { nodeId, view, timers } = options;
  const { log, name } = partition;
  if (log?.online !== true || !log.integrity.isSalvaged || state.leader < 0) return;
  if (state.leader !== nodeId) return giveUpSalvagedLog(log);
  if (partition.isBusy) return;
  partition.exclusively(async () => {
    try {
      partition.producers?.unload();
      const [awaitedId] = await fillHoles(log, options);
      if (!log.online || partitionOf(view.image, log.id)?.leader !== nodeId) return;
      if (awaitedId === undefined) {
        if (!(await recordSalvage(log, state, options))) return;
        await log.integrity.acceptLosses();
        partition.logError = null;
        return;
      }
      const error = awaitedCopyError({ name, nodeId, awaitedId });
      if (error.message !== partition.logError?.message) {
        const fields = { partition: name, message: error.message };
        options.log.warn("A salvaged log is waiting for another replica", fields);
      }
      partition.logError = error;
    } catch (error) {
      partition.failed(error);
    }
    await sleep(timers, slowRetryMs);
  });
}

/** Copies what the other replicas have, and resolves to the brokers that did not respond. */
async function fillHoles(log: PartitionLog, options: SalvageOptions): Promise<NodeId[]> {
  const { otherReplicas, view } = options;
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
  return [...unreachable];
}
