import type { NodeId } from "@sordini/base";
import { isLive, partitionOf, type PartitionState, replicasOn } from "@sordini/metadata";
import type { Voter } from "@sordini/raft";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { SimNode } from "../cluster/sim-node.ts";

/** A byte of a segment that is not what was written. */
export interface RottenByte {
  readonly path: string;
  readonly at: number;
  readonly wrong: number;
}

/**
 * Which disks may still be damaged without breaking a promise: less than half of the voters, and
 * of each partition only replicas beside a sound member of the ISR.
 */
export class DamageBudget {
  readonly #cluster: SimCluster;
  /** Brokers with a damaged disk, and their process at that time. */
  readonly #brokers = new Map<NodeId, number>();
  readonly #controllers = new Set<NodeId>();
  /** Of brokers that are in sync, and do not know it, perhaps: nobody has read there. */
  readonly #rotten = new Map<NodeId, RottenByte[]>();

  constructor(cluster: SimCluster) {
    this.#cluster = cluster;
  }

  allowsRaft(node: SimNode): boolean {
    if (!node.roles.controller) return false;
    const { voters, isCertain } = this.#cluster.voters;
    const damaged = this.#damagedVoters(voters);
    damaged.add(node.nodeId);
    return isCertain && voters.length > 0 && damaged.size <= (voters.length - 1) >> 1;
  }

  /** No voter's disk is in doubt: the set may change, or lose a member for a while. */
  get areVotersSound(): boolean {
    return this.#damagedVoters(this.#cluster.voters.voters).size === 0;
  }

  /** A controller that may lose its log needs current settings, or it could found a new quorum. */
  spendRaft(node: SimNode): void {
    this.#cluster.reconfigure(node);
    this.#controllers.add(node.nodeId);
  }

  allowsLogs(node: SimNode): boolean {
    const { shape, image } = this.#cluster;
    if (!node.roles.broker || shape.durability !== "fsync") return false;
    for (const id of [...this.#brokers.keys()])
      if (this.#hasRecovered(id)) this.#brokers.delete(id);
    const isSound = (id: NodeId) =>
      id !== node.nodeId && !this.#brokers.has(id) && !this.#isRotten(id);
    return replicasOn(image, node.nodeId).every(({ isr }) => isr.some(isSound));
  }

  spendLogs(node: SimNode): void {
    this.#cluster.harmed(node, { isLasting: false });
    this.#brokers.set(node.nodeId, node.incarnation);
  }

  /** The node starts as if nothing were wrong. */
  spendByte(node: SimNode, rotten: RottenByte): void {
    this.#cluster.harmed(node, { isLasting: true });
    this.#rotten.set(node.nodeId, [...(this.#rotten.get(node.nodeId) ?? []), rotten]);
  }

  /**
   * The last in-sync replica was lost with a disk: until a person decides, the partition is rightly
   * unavailable, and its broker is kept out. It had a sound peer when the disk was lost, which
   * meanwhile left the ISR; without KIP-966's eligible leader replicas that is the end of it.
   */
  isUnavailable(state: PartitionState): boolean {
    const isLost = (id: NodeId) =>
      (this.#brokers.has(id) && !this.#hasRecovered(id)) || this.#knowsOfRot(id, state);
    return state.isr.every(isLost) && !this.#isLed(state);
  }

  #isLed({ leader, topicId, partition }: PartitionState): boolean {
    return [...(this.#cluster.brokerAt(leader)?.replicas ?? [])].some(
      ({ ref, replica, log }) =>
        ref.topicId === topicId &&
        ref.partition === partition &&
        replica.role === "leader" &&
        log?.online === true,
    );
  }

  /** A disk that was not damaged, or whose node votes again. */
  isRaftSound(id: NodeId): boolean {
    return !this.#controllers.has(id) || this.#votes(id);
  }

  #damagedVoters(voters: readonly Voter[]): Set<NodeId> {
    for (const id of [...this.#controllers]) if (this.#votes(id)) this.#controllers.delete(id);
    return new Set(
      [...this.#controllers].filter((id) => voters.some(({ nodeId }) => nodeId === id)),
    );
  }

  /** A controller whose log was damaged votes again: it proved what it holds. */
  #votes(id: NodeId): boolean {
    const raft = this.#cluster.controllerAt(id)?.raft;
    const voters = raft?.core.log.voters.current ?? [];
    const isVoter = voters.some(
      ({ nodeId, directoryId }) => nodeId === id && directoryId === raft?.self.directoryId,
    );
    return isVoter && raft?.core.canVote === true;
  }

  #hasRecovered(id: NodeId): boolean {
    const { image } = this.#cluster;
    const node = this.#cluster.node(id);
    if (node.broker === null || node.incarnation <= (this.#brokers.get(id) ?? 0)) return false;
    for (const { log } of node.broker.replicas) if (log === null) return false;
    const registered = image.brokers.get(id);
    if (!isLive(registered) || registered?.brokerEpoch !== node.broker.brokerEpoch) return false;
    return replicasOn(image, id).every(
      ({ topicId, partition }) =>
        partitionOf(image, { topicId, partition })?.isr.includes(id) === true,
    );
  }

  /** Somebody has read what rotted of the partition: its log is out of service. */
  #knowsOfRot(nodeId: NodeId, { topicId, partition }: PartitionState): boolean {
    const damaged = this.#cluster.node(nodeId).logDirectory?.damaged() ?? [];
    const isKnown = damaged.some(({ id }) => id.topicId === topicId && id.partition === partition);
    return isKnown && this.#isRotten(nodeId);
  }

  /**
   * A flipped byte counts while it is on the disk, and while its log is marked as corrupt. The mark
   * outlives the byte when recovery rewrites the segment from the journal.
   */
  #isRotten(nodeId: NodeId): boolean {
    const flipped = this.#rotten.get(nodeId);
    if (flipped === undefined) return false;
    const { disk, logDirectory } = this.#cluster.node(nodeId);
    const paths = disk.files.paths();
    const corruptLogs = logDirectory?.damaged() ?? [];
    return flipped.some(({ path, at, wrong }) => {
      if (paths.includes(path) && disk.files.bytesOf(path)[at] === wrong) return true;
      return corruptLogs.some(({ id }) => path.includes(`/${id.topicId}-${id.partition}/`));
    });
  }
}
