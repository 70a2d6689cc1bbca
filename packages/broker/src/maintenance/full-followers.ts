import type { NodeId, Offset } from "@sordini/base";
import { completeReplicas, partitionOf, type PartitionState } from "@sordini/metadata";
import type { PartitionLog } from "@sordini/storage";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { MetadataSync } from "../controller/metadata-sync.ts";
import { internalTimeoutMs } from "../limits.ts";
import type { Partition } from "../replicas/partition.ts";
import { possibleLossesOf, unprovenColdStart } from "../replicas/quarantine.ts";
import type { OtherReplicas } from "./other-replicas.ts";

export interface FullFollowersOptions {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly sync: Pick<MetadataSync, "barrier">;
  readonly otherReplicas: Pick<OtherReplicas, "logStartOf">;
}

/**
 * One pass over the followers on a full disk. They no longer replicate, so they poll their leaders
 * for the log start offset. They never apply retention themselves (I81).
 */
export class FullFollowers {
  readonly #options: FullFollowersOptions;
  /** A broker that does not respond costs one timeout per pass, instead of one per partition. */
  readonly #unreachable = new Set<NodeId>();

  constructor(options: FullFollowersOptions) {
    this.#options = options;
  }

  /** Deletes the records that the leader has deleted. Rejects on a storage error. */
  async followLogStart(partition: Partition, log: PartitionLog): Promise<void> {
    const { nodeId, view } = this.#options;
    const state = partitionOf(view.image, partition.ref);
    if (state === undefined || state.leader < 0 || state.leader === nodeId) return;
    if (log.logStart >= log.durableEnd) return;
    let start = Math.min(await this.#logStartOf(state.leader, state), log.durableEnd);
    if (start <= log.logStart) return;
    // An unclean election can replace even committed records. The last one stays, so that the next
    // attach reveals that: an empty log would pass as a prefix of any leader's.
    const ownEnd = Math.min(log.committedEnd, log.durableEnd - 1);
    if (start > ownEnd && !(await this.#matchesLeaderBelow(start, state, log))) start = ownEnd;
    const losses = possibleLossesOf(state);
    start = Math.min(start, unprovenColdStart({ log, span: partition.cold.span, losses }));
    const isUnchanged = partitionOf(view.image, partition.ref) === state && partition.log === log;
    if (!isUnchanged || partition.isBusy || partition.replica.role !== "offline") return;
    // The replica must not be elected meanwhile, with a high watermark below its new log start.
    const raising = partition.raiseLogStart(start);
    partition.exclusively(async () => void (await Promise.allSettled([raising])));
    await raising;
  }

  /**
   * Resolves to true if the records below the leader's log start, `start`, are the ones that it has
   * committed. They are if this replica is complete (I16), or if the last of them is from the
   * leader's own epoch (KIP-101). The caller must then check that `state` is still the latest.
   */
  async #matchesLeaderBelow(
    start: Offset,
    state: PartitionState,
    log: PartitionLog,
  ): Promise<boolean> {
    const { nodeId, sync } = this.#options;
    const isFromLeader = log.epochs.epochOf(start - 1) === state.leaderEpoch;
    return (
      (isFromLeader || completeReplicas(state).includes(nodeId)) && sync.barrier(internalTimeoutMs)
    );
  }

  /** Resolves to 0 if the broker does not respond. */
  async #logStartOf(nodeId: NodeId, state: PartitionState): Promise<Offset> {
    if (this.#unreachable.has(nodeId)) return 0;
    const start = await this.#options.otherReplicas.logStartOf(nodeId, state);
    if (start === null) this.#unreachable.add(nodeId);
    return start ?? 0;
  }
}
