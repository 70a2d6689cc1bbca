import type { Epoch, NodeId } from "@sordini/base";
import type { BrokerImage, Image, PartitionState } from "@sordini/metadata";
import type { Voter } from "@sordini/raft";

// The product has functions with the same names, and these repeat them on purpose. Suppose that the
// product's `completeReplicas` forgot the eligible replicas. The controller would leave a partition
// offline, and an exemption that called the same function would agree that it has to be.

/** Returns true if the broker is registered, and is neither fenced nor shutting down (KIP-841). */
export function isLive(broker: BrokerImage | undefined): boolean {
  return broker?.fenced === false && !broker.inControlledShutdown;
}

/** Returns true if the metadata gives a reason for which the broker is degraded. */
export function isDegraded({ brokers }: Image, brokerId: NodeId): boolean {
  return brokers.get(brokerId)?.degraded !== undefined;
}

/** Returns the replicas that must have every committed record: the ISR and the ELR (KIP-966). */
export function completeReplicas({ isr, elr }: PartitionState): readonly NodeId[] {
  return elr === undefined ? isr : isr.concat(elr);
}

/** Returns the replicas whose logs a partition without a leader may wait for. */
export function awaitedReplicas(state: PartitionState): readonly NodeId[] {
  const complete = completeReplicas(state);
  return complete.length > 0 ? complete : (state.lastKnownElr ?? originalReplicas(state));
}

/** Returns the replicas from before the partition's move, if it has one. */
export function originalReplicas({ replicas, reassignment }: PartitionState): readonly NodeId[] {
  return reassignment === undefined ? replicas : reassignment.original;
}

/** Returns the replicas that remain after the partition's move, if it has one. */
export function targetReplicas({ replicas, reassignment }: PartitionState): readonly NodeId[] {
  return replicas.filter((id) => reassignment?.removing.includes(id) !== true);
}

/** Returns the leader epoch that began with the broker's removal, or -1 if none is recorded. */
export function removalEpochOf({ removals = [] }: PartitionState, brokerId: NodeId): Epoch {
  return removals.find((each) => each.brokerId === brokerId)?.leaderEpoch ?? -1;
}

const partitionsByTopics = new WeakMap<Image["topics"], readonly PartitionState[]>();

/** Returns the partitions that are assigned to the broker, without using the product's index. */
export function replicasOn({ topics }: Image, brokerId: NodeId): readonly PartitionState[] {
  let states = partitionsByTopics.get(topics);
  if (states === undefined) {
    states = [...topics.values()].flatMap(({ partitions }) => [...partitions.values()]);
    partitionsByTopics.set(topics, states);
  }
  return states.filter(({ replicas }) => replicas.includes(brokerId));
}

/** Returns a majority of the voters, or all of them until their directory ids are known. */
export function quorumSize(voters: readonly Voter[]): number {
  const areKnown = voters.every(({ directoryId }) => directoryId !== null);
  return areKnown ? (voters.length >> 1) + 1 : voters.length;
}
