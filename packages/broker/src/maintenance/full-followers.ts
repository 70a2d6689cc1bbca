import type { NodeId, Offset } from "@sordini/base";
import { completeReplicas, partitionOf, type PartitionState } from "@sordini/metadata";
import type { PartitionLog } from "@sordini/storage";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { MetadataSync } from "../controller/metadata-sync.ts";
import { slowRetryMs } from "../limits.ts";
import type { Partition } from "../replicas/partition.ts";
import { possibleLossesOf, unprovenTieredStart } from "../replicas/quarantine.ts";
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
    const losses = possibleLossesOf(state);
    // A recovery may have replaced even committed records. An empty log would attach as if it
    // agreed with the leader's, and keep the wrong producer state, so its last record stays.
    const keptCount = log.epochs.lastEpoch < losses.recoveryEpoch ? 1 : 0;
    const confirmedEnd = Math.min(log.committedEnd, log.durableEnd - keptCount);
    if (start > confirmedEnd && !(await this.#mayDeleteUnconfirmed(state, log))) {
      start = confirmedEnd;
    }
    const pointer = partition.remotePointer;
    start = Math.min(start, unprovenTieredStart({ log, pointer, losses }));
    const isUnchanged = partitionOf(view.image, partition.ref) === state && partition.log === log;
    if (!isUnchanged || partition.isBusy || partition.replica.role !== "offline") return;
    // The replica must not be elected meanwhile, with a high watermark below its new log start.
    const raising = partition.raiseLogStart(start);
    partition.exclusively(async () => void (await Promise.allSettled([raising])));
    await raising;
  }

  /**
   * The records above this replica's high watermark may differ from the leader's. Deleting them
   * would hide that, and would keep their producers in the snapshot. It is safe if the replica has
   * every committed record, or if every possible leader will replace its whole log.
   */
  async #mayDeleteUnconfirmed(state: PartitionState, log: PartitionLog): Promise<boolean> {
    const { nodeId, sync } = this.#options;
    const electable = completeReplicas(state);
    if (electable.includes(nodeId)) return sync.barrier(slowRetryMs);
    const starts = await Promise.all(electable.map((each) => this.#logStartOf(each, state)));
    return starts.every((start) => start > log.durableEnd);
  }

  /** Resolves to 0 if the broker does not respond. */
  async #logStartOf(nodeId: NodeId, state: PartitionState): Promise<Offset> {
    if (this.#unreachable.has(nodeId)) return 0;
    const start = await this.#options.otherReplicas.logStartOf(nodeId, state);
    if (start === null) this.#unreachable.add(nodeId);
    return start ?? 0;
  }
}
