import type { Epoch, NodeId, Offset } from "@sordini/base";
import {
  completeReplicas,
  isTopicDeleted,
  partitionOf,
  type PartitionState,
  possibleRemovalEpochOf,
  predatesQuorumRecovery,
  provenRemovalEpochOf,
} from "@sordini/metadata";
import { isEpochStale, type ReplicaFacts, type UnassignedLogFacts } from "@sordini/replication";
import type { LogId, PartitionLog } from "@sordini/storage";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { ReplicaLogs } from "../maintenance/replica-logs.ts";
import type { Partition } from "../replicas/partition.ts";
import { latestLossEpochOf } from "../replicas/quarantine.ts";
import type { ManagedPartition } from "./managed-partition.ts";

// These functions read the facts for the table in `replication/src/lifecycle.ts`, which defines
// each value. They change nothing.

/** The parts of the broker from which the facts are read. */
export interface FactSources {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly logs: ReplicaLogs;
}

/** What a broker has learned from the remaining replicas since its own was removed. */
export interface RemovalEvidence {
  /** The brokers that have verified their logs. */
  readonly verified: Set<NodeId>;
  /** The leader epoch in which the log was last compared with the leader's, or -1. */
  comparedEpoch: Epoch;
}

/** Returns the facts of a replica whose partition has `state` in the latest metadata. */
export function replicaFactsOf(
  partition: ManagedPartition,
  state: PartitionState,
  sources: FactSources,
): ReplicaFacts {
  const { nodeId } = sources;
  const { log, replica, producers } = partition;
  const leader = leaderFactOf(state, nodeId);
  const isNewLeader = leader === "self" && state.leaderEpoch !== replica.leaderEpoch;
  const hasProducers = producers !== null && producers.table !== null;
  return {
    log: log === null ? unopenedLogFactOf(state, sources) : openLogFactOf(log, sources.logs),
    leader,
    membership: membershipOf(partition, state, nodeId),
    mayHaveLostMove: state.quorumRecoveryEpoch !== undefined && state.replicas.length > 1,
    store: isNewLeader ? partition.cold.compareLocalLog() : "agrees",
    isLoaded: hasProducers && missedLogStartOf(partition, state) === null,
    isEpochStale: log !== null && isEpochStale(replica, state, { log, nodeId }),
  };
}

/**
 * Returns the log start that an elected replica must adopt before it leads, or null. For example,
 * it may have been down while DeleteRecords was acknowledged by the other replicas (I43).
 */
export function missedLogStartOf(
  { log, replica }: Partition,
  state: PartitionState,
): Offset | null {
  if (log?.acceptsDeletions !== true || replica.role !== "offline") return null;
  const start = Math.min(state.recoveryLogStart ?? 0, log.online ? log.logEnd : log.durableEnd);
  return log.logStart < start ? start : null;
}

/**
 * Returns true if one image holds both the removal of a running replica and its return. Its log
 * then counts as unassigned, unless an unclean election has put it into the ISR. This never happens
 * within one leader epoch, in which the leader would still count on the old log.
 */
export function hasMissedRemoval(
  { assignedEpoch }: ManagedPartition,
  state: PartitionState,
  nodeId: NodeId,
): boolean {
  const isComplete = completeReplicas(state).includes(nodeId);
  return possibleRemovalEpochOf(state, nodeId) > assignedEpoch && !isComplete;
}

/**
 * Returns true if the broker is being added to a partition again, and its log may date from before
 * it was removed. That log counts as unassigned: the other replicas did not wait for it when they
 * removed tombstones and markers, so it could bring deleted records back
 * (docs/design/compaction.md#tombstones).
 */
export function hasLeftOverLog(state: PartitionState, { nodeId, logs }: FactSources): boolean {
  const isJoining = state.reassignment?.adding.includes(nodeId) === true;
  if (!isJoining || completeReplicas(state).includes(nodeId)) return false;
  const found = logs.find(state);
  return found?.online === true && found.epochs.lastEpoch < possibleRemovalEpochOf(state, nodeId);
}

/** Returns the facts of a log that belongs to no replica. */
export function unassignedLogFactsOf(
  id: LogId,
  { verified, comparedEpoch }: RemovalEvidence,
  sources: FactSources,
): UnassignedLogFacts {
  const { logs, view } = sources;
  const state = partitionOf(view.image, id);
  const { isr = [], leader = -1 } = state ?? {};
  const found = logs.find(id);
  const lastEpoch = found?.epochs.lastEpoch ?? -1;
  const content = found !== undefined && found.logEnd > 0 ? "records" : "empty";
  return {
    metadata: metadataFactOf(id, lastEpoch, sources),
    log: logs.isCorrupt(id) ? "corrupt" : content,
    mayBeOnlyCopy:
      state !== undefined && isr.length <= 1 && predatesQuorumRecovery(state, lastEpoch),
    isIsrVerified: leader >= 0 && isr.every((member) => verified.has(member)),
    // A later election from outside the ISR may have lost records that the earlier leader had.
    isCompared: state !== undefined && comparedEpoch >= latestLossEpochOf(state),
  };
}

function leaderFactOf({ leader }: PartitionState, nodeId: NodeId): ReplicaFacts["leader"] {
  if (leader < 0) return "none";
  return leader === nodeId ? "self" : "other";
}

function unopenedLogFactOf(
  state: PartitionState,
  { logs, nodeId }: FactSources,
): ReplicaFacts["log"] {
  if (logs.corruptionOf(state) !== undefined) return "corrupt";
  const found = logs.find(state);
  if (found !== undefined) {
    const isSalvaged = found.online && found.integrity.isSalvaged;
    const hasBetterCopy = isSalvaged && completeReplicas(state).some((id) => id !== nodeId);
    return hasBetterCopy ? "superseded" : "unopened";
  }
  // A corrupt log in an offline directory can be neither opened nor quarantined.
  if (logs.isCorrupt(state) && logs.logOutageOf(state) !== undefined) return "failed";
  const isNewPartition = state.partitionEpoch === 0 && state.leaderEpoch === 0;
  return logs.hasLostInventory && !isNewPartition ? "unlisted" : "absent";
}

function openLogFactOf(log: PartitionLog, logs: ReplicaLogs): ReplicaFacts["log"] {
  if (log.online) return log.integrity.isSalvaged ? "salvaged" : "intact";
  const kind = logs.logOutageOf(log.id)?.kind ?? "failed";
  if (kind !== "exhausted") return kind;
  // A full disk can neither replace a corrupt log nor fill the holes of a salvaged one, which
  // consumers would skip. Such a log must not become a read-only leader.
  return log.integrity.isSalvaged || logs.isCorrupt(log.id) ? "failed" : "full";
}

function membershipOf(
  { attachedEpoch }: ManagedPartition,
  state: PartitionState,
  nodeId: NodeId,
): ReplicaFacts["membership"] {
  if (completeReplicas(state).includes(nodeId)) {
    return state.replicas.length > 1 ? "complete" : "sole";
  }
  return attachedEpoch === state.leaderEpoch ? "attached" : "outside";
}

function metadataFactOf(
  id: LogId,
  lastEpoch: Epoch,
  { view, nodeId }: FactSources,
): UnassignedLogFacts["metadata"] {
  const state = partitionOf(view.image, id);
  if (state === undefined)
    return isTopicDeleted(view.image, id.topicId) ? "topicDeleted" : "nothing";
  if (completeReplicas(state).includes(nodeId)) return "complete";
  // A log with a later epoch than the removal belongs to a history that the metadata does not know.
  return lastEpoch < provenRemovalEpochOf(state, nodeId) ? "removed" : "nothing";
}
