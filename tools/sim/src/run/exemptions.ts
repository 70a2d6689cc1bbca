import type { NodeId } from "@sordini/base";
import type { PartitionState } from "@sordini/metadata";
import type { ConvergenceExemptions } from "../checkers/convergence.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { Nemesis } from "../faults/nemesis.ts";
import {
  completeReplicas,
  isLive,
  originalReplicas,
  replicasOn,
  targetReplicas,
} from "../checkers/definitions.ts";

/**
 * Decides which brokers and partitions may legitimately stay unavailable at the end of a run. Keep
 * the exemptions narrow, because no seed can find a bug that they cover.
 */
export class Exemptions implements ConvergenceExemptions {
  readonly #cluster: SimCluster;
  readonly #nemesis: Nemesis;

  constructor(cluster: SimCluster, nemesis: Nemesis) {
    this.#cluster = cluster;
    this.#nemesis = nemesis;
  }

  /** Returns true if both the committed metadata and the broker itself say that it is unfenced. */
  isUnfenced(id: NodeId): boolean {
    const { broker } = this.#cluster.node(id);
    const registered = this.#cluster.image.brokers.get(id);
    if (broker === null || broker.isFenced) return false;
    return isLive(registered) && registered?.brokerEpoch === broker.brokerEpoch;
  }

  /** Returns true if the broker cannot register because it lost a last in-sync replica. */
  readonly isLockedOut = (id: NodeId): boolean => {
    if (this.isUnfenced(id)) return false;
    return replicasOn(this.#cluster.image, id).some(
      (state) => completeReplicas(state).includes(id) && this.isLost(state),
    );
  };

  /** Returns true if the broker will never serve again. */
  isGone(id: NodeId): boolean {
    return this.isLockedOut(id) || this.#nemesis.isRetired(id);
  }

  /** Returns true if the partition's move has no replica to copy from, or lacks one to copy to. */
  isMoveBlocked(state: PartitionState): boolean {
    return this.isLost(state) || targetReplicas(state).some((id) => this.isGone(id));
  }

  /** Returns true if the partition cannot be read to its end. */
  readonly isUnavailable = (state: PartitionState): boolean =>
    this.isLost(state) || this.#isTooFew(state);

  /**
   * Returns true if the partition was lost with a disk, or was created on a node just as that node
   * was retired.
   */
  isLost(state: PartitionState): boolean {
    const isRetired = (id: NodeId) => this.#nemesis.isRetired(id);
    return state.replicas.every(isRetired) || this.#nemesis.budget.isUnavailable(state);
  }

  /**
   * Returns true if all replicas but one eligible one are on brokers that cannot register, and that
   * one has restarted. It then waits for a second replica until an operator forces the election.
   * A process that has been in the ISR is not stranded, because it must lead without that help.
   */
  isStranded(state: PartitionState): boolean {
    const counted = new Set([...originalReplicas(state), ...completeReplicas(state)]);
    const [lone = -1, ...others] = [...counted].filter((id) => !this.isLockedOut(id));
    if (this.#cluster.shape.minInsync < 2 || counted.size < 2 || others.length > 0) return false;
    const replica = this.#cluster.replicaAt(lone, state) ?? {};
    const hasRestarted = "hasBeenInSync" in replica && replica.hasBeenInSync === false;
    return hasRestarted && completeReplicas(state).includes(lone);
  }

  /** Returns true if the replica has unsynced records, which may keep it out of the ISR for now. */
  waitsForDisk(state: PartitionState, id: NodeId): boolean {
    const log = this.#cluster.replicaAt(id, state)?.log;
    return log?.online === true && log.durableEnd < log.logEnd;
  }

  /** Returns true if too few replicas remain for the high watermark to advance (KIP-966, B36). */
  #isTooFew({ replicas }: PartitionState): boolean {
    const { minInsync } = this.#cluster.shape;
    return replicas.filter((id) => !this.isGone(id)).length < Math.min(minInsync, replicas.length);
  }
}
