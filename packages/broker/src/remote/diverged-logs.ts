import { failure, type LogSink, type NodeId, type Offset, type Timers } from "@sordini/base";
import type { RemotePointer } from "@sordini/model";
import type { LogSnapshot, PartitionLog } from "@sordini/storage";
import type { ClusterView } from "../controller/cluster-view.ts";
import { mayBeOutdated } from "../downloads/outdated-pointers.ts";
import { IdleRole, type Partition } from "../replicas/partition.ts";
import { prepareDiscard } from "../replicas/quarantine.ts";

/** Returns the offset at which the next upload begins. */
export function uploadStartOf({ logStart, end }: Pick<RemotePointer, "logStart" | "end">): Offset {
  return Math.max(logStart, end);
}

/** Returns true if the log ends below the end of its copy, or has other records there. */
export function hasDiverged(log: PartitionLog, pointer: RemotePointer): boolean {
  const { logStart, end, lastEpoch, isTiered } = pointer;
  if (log.logEnd < uploadStartOf(pointer)) return true;
  // An empty copy has no epoch to compare, and replacing it costs nothing.
  if (end <= logStart) return !isTiered && log.logStart < logStart;
  return end > log.logStart && log.epochs.epochOf(end - 1) !== lastEpoch;
}

/** What `prepareTieredLeader` needs from the broker. */
export interface TieredLeaderHost {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly log: LogSink;
  readonly timers: Timers;
  readonly remote?: { readonly rebuilder: Rebuilder } | undefined;
}

/** See `TieredStateRebuilder`. */
interface Rebuilder {
  prepare(partition: Partition): boolean;
  takeProducers(partition: Partition): LogSnapshot | null;
}

/**
 * Returns true if the replica may begin a leader epoch. If the log of a tiered partition has
 * diverged from the store, the partition is instead busy until the log has been quarantined and
 * restarted at the remote end (I95), with the producer state of that offset (I27).
 */
export function prepareTieredLeader(partition: Partition, host: TieredLeaderHost): boolean {
  const { log, producers, tieredPointer: pointer, name } = partition;
  const lacksStore = host.remote === undefined && needsStoreToLead(partition, host.view);
  if (lacksStore) {
    const reason = "sordini.object.store.url is not set on this broker";
    host.log.error("A leader is waiting for the object store", { partition: name, reason });
  }
  if (lacksStore || host.remote?.rebuilder.prepare(partition) === false) {
    partition.goOffline(failure("NOT_LEADER_OR_FOLLOWER", `${name} is waiting for the store`));
    return false;
  }
  if (pointer === null || log === null || !hasDiverged(log, pointer)) return true;
  partition.goOffline(failure("NOT_LEADER_OR_FOLLOWER", `The log of ${name} is being restarted`));
  if (!log.online) return false;
  const at = uploadStartOf(pointer);
  const snapshot = host.remote?.rebuilder.takeProducers(partition) ?? null;
  const fields = { partition: name, leader: host.nodeId, logEnd: log.logEnd };
  partition.exclusively(async () => {
    await producers?.whileTruncating(async () => {
      const losses = { recoveryEpoch: Infinity, salvageEpoch: 0 };
      const everything = { at: log.logStart, provenEnd: log.logStart, losses };
      if (!(await prepareDiscard({ ...fields, ...everything, log }, host))) return;
      host.log.warn("Restarting a leader's log at the end of its tiered records", {
        ...fields,
        at,
      });
      await log.truncateFullyAndStartAt(at, snapshot);
      partition.role = new IdleRole({ ...partition.replica, highWatermark: at });
    });
  });
  return false;
}

/**
 * Returns true if a leader that has not read the store could reuse the offsets of tiered records,
 * or store a retry of them. An operator accepts that risk with `remote.log.delete.on.disable`.
 */
function needsStoreToLead(partition: Partition, view: ClusterView): boolean {
  const { ref, log, topicName, remotePointer, tieredPointer } = partition;
  if (tieredPointer === null && !view.topicSetting(topicName, "remote.storage.enable"))
    return false;
  if (view.topicSetting(topicName, "remote.log.delete.on.disable")) return false;
  if (mayBeOutdated(view.image, ref, remotePointer)) return true;
  return tieredPointer !== null && log !== null && hasDiverged(log, tieredPointer);
}
