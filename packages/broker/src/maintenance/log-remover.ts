import {
  type Clock,
  type Epoch,
  type LogSink,
  type NodeId,
  partitionKey,
  type PartitionKey,
  sleep,
  type Timers,
} from "@sordini/base";
import {
  completeReplicas,
  partitionOf,
  type PartitionState,
  possibleRemovalEpochOf,
  predatesQuorumRecovery,
  provenRemovalEpochOf,
  remotePointerOf,
} from "@sordini/metadata";
import { asStorageError, type LogId, yieldToEventLoop } from "@sordini/storage";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import { latestLossEpochOf, possibleLossesOf, prepareDiscard } from "../replicas/quarantine.ts";
import { type OtherReplicas, pollDelayMs } from "./other-replicas.ts";
import type { ReplicaLogs } from "./replica-logs.ts";

export interface LogRemoverOptions {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly partitions: PartitionTable;
  readonly logs: ReplicaLogs;
  readonly otherReplicas: OtherReplicas;
  readonly clock: Clock;
  readonly timers: Timers;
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
 * and is quarantined otherwise. Until the remaining replicas have verified their logs, it is kept
 * as a source for their repairs (I78). Records that an election has lost are quarantined (I80).
 */
export class LogRemover {
  readonly #options: LogRemoverOptions;
  /** The deletions that wait for the remaining replicas. */
  readonly #waiting = new Map<PartitionKey, Promise<void>>();
  /** The logs whose partitions have disappeared without a record of their deletion. */
  readonly #vanished = new Set<PartitionKey>();
  #isStopped = false;

  constructor(options: LogRemoverOptions) {
    this.#options = options;
  }

  /** Abandons the waiting deletions. The next start finds their logs again. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Returns true if the log is kept only until the remaining replicas have verified theirs. */
  isWaiting(id: LogId): boolean {
    return this.#waiting.has(partitionKey(id));
  }

  /**
   * Call it when a snapshot has replaced the image. A partition that the snapshot lacks may not
   * have been deleted: the quorum may have lost the entry that created it (docs/adr/0077).
   */
  onSnapshot(): void {
    const { logs, view } = this.#options;
    const corrupt = [...logs.corruptLogs()].map(({ log }) => log);
    this.#vanished.clear();
    for (const { id } of [...logs.all(), ...corrupt]) {
      if (partitionOf(view.image, id) === undefined) this.#vanished.add(partitionKey(id));
    }
  }

  /** Disposes of the log of a partition that has left the image. Rejects on a storage error. */
  removeUnlisted(id: LogId): Promise<void> {
    if (this.#vanished.delete(partitionKey(id))) return this.#quarantine(id);
    return this.#options.logs.delete(id);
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
   * Deletes or quarantines a log. It never affects a log that is created later, because a replica
   * that returns meanwhile waits for it (`isLeftOver`). Rejects on a storage error.
   */
  async remove(id: LogId): Promise<void> {
    const { logs, view } = this.#options;
    const waiting = this.#waiting.get(partitionKey(id));
    if (waiting !== undefined) return waiting;
    const state = partitionOf(view.image, id);
    const { endOffset, lastEpoch } = this.#endOf(id);
    const wasRemoved = state !== undefined && this.#wasRemovedAfter(state, lastEpoch);
    if (wasRemoved && !mayBeOnlyCopy(state, lastEpoch)) {
      if (endOffset <= 0 && logs.corruptionOf(id) === undefined) return this.#delete(id);
      const deleted = this.#deleteOnceVerified(id);
      this.#waiting.set(partitionKey(id), deleted);
      return deleted;
    }
    return this.#quarantine(id);
  }

  async #quarantine(id: LogId, reason: "stray" | "damaged" = "stray"): Promise<void> {
    const { logs, log } = this.#options;
    const { endOffset } = this.#endOf(id);
    const path = await logs.quarantine(id, reason);
    if (path !== null) log.warn("Quarantined a stray log", { ...id, endOffset, path });
  }

  /**
   * Returns true if the broker is being added to a partition again, and its log may date from
   * before it was removed. The other replicas did not wait for that log when they removed
   * tombstones and markers, so it could bring deleted or aborted records back (docs/adr/0029).
   */
  isLeftOver(state: PartitionState): boolean {
    const { nodeId, logs } = this.#options;
    if (this.isWaiting(state)) return true;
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
    if (state.quorumRecoveryEpoch === undefined) return false;
    const { nodeId } = this.#options;
    return state.replicas.length > 1 && completeReplicas(state).includes(nodeId);
  }

  async #deleteOnceVerified(id: LogId): Promise<void> {
    const { view, nodeId, clock, timers, otherReplicas, log } = this.#options;
    const sinceMs = clock.monotonicMs();
    const intact = new Set<NodeId>();
    let preparedEpoch = -1;
    log.info("Keeping a removed replica until the remaining ones have verified their logs", {
      partition: this.#nameOf(id),
    });
    await yieldToEventLoop(timers);
    while (!this.#isStopped) {
      const state = partitionOf(view.image, id);
      // An unclean election can make a returning replica the leader, which then needs its log.
      const isNeeded = state?.isr.includes(nodeId) === true;
      const unverified = state?.isr.filter((member) => !intact.has(member)) ?? [];
      const isVerified = state !== undefined && state.leader >= 0 && unverified.length === 0;
      if (isVerified && !isNeeded && preparedEpoch < latestLossEpochOf(state)) {
        if (await this.#prepareDeletion(id, state)) preparedEpoch = state.leaderEpoch;
        else await sleep(timers, pollDelayMs(clock.monotonicMs() - sinceMs));
        continue;
      }
      if (state === undefined || isNeeded || isVerified) {
        this.#waiting.delete(partitionKey(id));
        if (state === undefined) return this.removeUnlisted(id);
        return isNeeded ? undefined : this.#delete(id);
      }
      for (const member of unverified) {
        if (await otherReplicas.isIntact(member, state, sinceMs)) intact.add(member);
      }
      if (state.leader >= 0 && unverified.every((member) => intact.has(member))) continue;
      await sleep(timers, pollDelayMs(clock.monotonicMs() - sinceMs));
    }
  }

  /**
   * A leader from outside the ISR may lack committed records, and a removed replica never attaches
   * to find that out. Returns false if the comparison or the copy has to be retried.
   */
  async #prepareDeletion(id: LogId, state: PartitionState): Promise<boolean> {
    const { logs, otherReplicas, log } = this.#options;
    const { leader } = state;
    const losses = possibleLossesOf(state);
    const found = logs.find(id);
    if (found === undefined || logs.corruptionOf(id) !== undefined) return true;
    const fields = { partition: this.#nameOf(id), leader };
    try {
      const evidence = await otherReplicas.compare(leader, found, losses);
      if (evidence === null || this.#isStopped) return false;
      const pointer = remotePointerOf(this.#options.view.image, id);
      const planned = { ...fields, ...evidence, log: found, losses, pointer };
      return await prepareDiscard(planned, this.#options);
    } catch (error) {
      const reason = asStorageError(error).message;
      log.error("Cannot quarantine records that the leader lacks; retrying", { ...fields, reason });
      return false;
    }
  }

  #delete(id: LogId): Promise<void> {
    const { logs, log } = this.#options;
    // A corrupt log cannot be compared, so nothing proves that the leader has its records.
    if (logs.corruptionOf(id) !== undefined) return this.#quarantine(id, "damaged");
    const fields = { partition: this.#nameOf(id), endOffset: this.#endOf(id).endOffset };
    log.info("Deleting a replica that a reassignment has removed", fields);
    return logs.delete(id);
  }

  #nameOf({ topicId, partition }: LogId): string {
    return `${this.#options.view.topicName(topicId)}-${partition}`;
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
function mayBeOnlyCopy(state: PartitionState, lastEpoch: Epoch): boolean {
  return state.isr.length <= 1 && predatesQuorumRecovery(state, lastEpoch);
}
