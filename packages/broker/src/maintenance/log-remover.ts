import type { Epoch, LogSink, NodeId } from "@sordini/base";
import {
  completeReplicas,
  partitionOf,
  type PartitionState,
  possibleRemovalEpochOf,
  provenRemovalEpochOf,
  recoveryEpochGap,
} from "@sordini/metadata";
import { asStorageError, type LogId } from "@sordini/storage";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import type { ReplicaLogs } from "./replica-logs.ts";

export interface LogRemoverOptions {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly partitions: PartitionTable;
  readonly logs: ReplicaLogs;
  readonly log: LogSink;
}

/** The end of a log, as far as it is known. Both values are -1 for a corrupt log. */
interface LogEnd {
  readonly endOffset: number;
  readonly lastEpoch: Epoch;
}

/**
 * Disposes of the logs that the metadata no longer assigns to this broker (docs/adr/0050). The
 * absence of an assignment proves nothing: after a quorum recovery, or in a directory from another
 * cluster, such a log may be the only copy. It is deleted only if the metadata records its removal,
 * and is quarantined otherwise.
 */
export class LogRemover {
  readonly #options: LogRemoverOptions;

  constructor(options: LogRemoverOptions) {
    this.#options = options;
  }

  /** Disposes of every log that has no replica. Call it once all assigned logs have one. */
  removeStrays(): void {
    const { logs, partitions } = this.#options;
    const healthy = [...logs.all()].filter(({ id }) => logs.find(id) !== undefined);
    const corrupt = [...logs.corruptLogs()].map(({ log }) => log);
    for (const { id } of [...healthy, ...corrupt]) {
      if (partitions.get(id) !== undefined) continue;
      this.remove(id).catch((error: unknown) => {
        const { message } = asStorageError(error);
        this.#options.log.error("Failed to remove a stray log", { ...id, error: message });
      });
    }
  }

  /**
   * Deletes or quarantines a log. The operation is queued before this method returns, so it never
   * affects a log that is created later. Rejects on a storage error.
   */
  async remove(id: LogId): Promise<void> {
    const { logs, view, log } = this.#options;
    const state = partitionOf(view.image, id);
    const { endOffset, lastEpoch } = this.#endOf(id);
    const wasRemoved = state !== undefined && this.#wasRemovedAfter(state, lastEpoch);
    if (wasRemoved && !mayBeOnlyCopy(state, lastEpoch)) {
      const partition = `${view.topicName(id.topicId)}-${id.partition}`;
      log.info("Deleting a replica that a reassignment has removed", { partition, endOffset });
      await logs.delete(id);
      return;
    }
    const path = await logs.quarantine(id, "stray");
    if (path !== null) log.warn("Quarantined a stray log", { ...id, endOffset, path });
  }

  /**
   * Returns true if the broker is being added to a partition again, and its log may date from
   * before it was removed. The other replicas did not wait for that log when they removed
   * tombstones and markers, so it could bring deleted or aborted records back (docs/adr/0029).
   */
  isLeftOver(state: PartitionState): boolean {
    const { nodeId, logs } = this.#options;
    const isJoining = state.reassignment?.adding.includes(nodeId) === true;
    if (!isJoining || completeReplicas(state).includes(nodeId)) return false;
    const found = logs.find(state);
    return found?.online === true && found.epochs.lastEpoch < possibleRemovalEpochOf(state, nodeId);
  }

  /**
   * Returns true if a log that is missing may have been deleted for a move that a quorum recovery
   * has forgotten. The metadata then lists this broker as in sync again. If it led with an empty
   * log, the other replicas would truncate theirs, which may be the only copies.
   */
  mayHaveDeleted(state: PartitionState): boolean {
    const { replicas, leaderEpoch } = state;
    const { nodeId, view } = this.#options;
    // A recovery advances both epochs. Without one, that takes thousands of elections and restarts.
    const predatesRecovery = Math.min(leaderEpoch, view.image.lastBrokerEpoch) >= recoveryEpochGap;
    return predatesRecovery && replicas.length > 1 && completeReplicas(state).includes(nodeId);
  }

  /** A log with a later epoch belongs to a history that the metadata does not know. */
  #wasRemovedAfter(state: PartitionState, lastEpoch: Epoch): boolean {
    return lastEpoch < provenRemovalEpochOf(state, this.#options.nodeId);
  }

  #endOf(id: LogId): LogEnd {
    const found = this.#options.logs.find(id);
    return { endOffset: found?.logEnd ?? -1, lastEpoch: found?.epochs.lastEpoch ?? -1 };
  }
}

/**
 * Returns true if the log predates a quorum recovery and the partition has one in-sync replica.
 * That replica may have deleted its own log for a move that the recovery has forgotten.
 */
function mayBeOnlyCopy({ isr, leaderEpoch }: PartitionState, lastEpoch: Epoch): boolean {
  const recoveriesBefore = (epoch: Epoch) => Math.trunc(epoch / recoveryEpochGap);
  return isr.length <= 1 && recoveriesBefore(lastEpoch) < recoveriesBefore(leaderEpoch);
}
