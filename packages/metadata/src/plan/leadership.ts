import { itemsPerTickMax, type NodeId, type Steps } from "@sordini/base";
import { type Image, isLive, replicasOn } from "../image.ts";
import type { PartitionChanged, PartitionState } from "../records.ts";
import { topicConfigValue } from "../effective-configs.ts";
import type { Draft, PlanContext } from "./draft.ts";

// Leader election and ISR maintenance. Three rules ensure that no acknowledged record is lost
// (I16): only an ISR member becomes the leader, the last member stays in the ISR even when it is
// down, and every change increments an epoch.

export type Leadership = Pick<PartitionState, "leader" | "isr">;

type MayLead = (brokerId: NodeId) => boolean;

/** Returns the record that applies the new leader and ISR to `before`, with updated epochs. */
export function partitionChanged(
  before: PartitionState,
  { leader, isr }: Leadership,
): PartitionChanged {
  return {
    kind: "partitionChanged",
    v: 1,
    topicId: before.topicId,
    partition: before.partition,
    isr: isr.toSorted((a, b) => a - b),
    leader,
    leaderEpoch: before.leaderEpoch + (leader === before.leader ? 0 : 1),
    partitionEpoch: before.partitionEpoch + 1,
  };
}

/** Returns the first replica in preference order that is in sync and may lead, or -1. */
export function electClean(
  replicas: readonly NodeId[],
  isr: readonly NodeId[],
  mayLead: MayLead,
): NodeId {
  return replicas.find((replica) => isr.includes(replica) && mayLead(replica)) ?? -1;
}

/** Elects a replica outside the ISR and makes it the only member. Returns null if none may lead. */
export function electUnclean(replicas: readonly NodeId[], mayLead: MayLead): Leadership | null {
  const leader = replicas.find(mayLead);
  return leader === undefined ? null : { leader, isr: [leader] };
}

/**
 * Moves leadership off a fenced broker and removes it from every ISR that has another member (I25).
 * Where it is the last member, it stays in the ISR and the partition goes offline, because only its
 * log is known to be complete. Returns the number of partitions that did not fit into the plan.
 */
export function removeFromIsrs(
  draft: Draft,
  brokerId: NodeId,
  context: PlanContext,
): Steps<number> {
  const mayLead: MayLead = (id) => id !== brokerId && isLive(draft.image.brokers.get(id));
  return changeReplicas(draft, brokerId, (state) => {
    const { replicas, isr, leader } = state;
    if (leader !== brokerId && (isr.length === 1 || !isr.includes(brokerId))) return null;
    const remainingIsr = isr.length === 1 ? isr : isr.filter((member) => member !== brokerId);
    if (leader !== brokerId && leader !== -1) return { leader, isr: remainingIsr };
    const elected = { leader: electClean(replicas, remainingIsr, mayLead), isr: remainingIsr };
    if (elected.leader !== -1 || !uncleanAllowed(draft.image, state, context)) return elected;
    return electUnclean(replicas, mayLead) ?? elected;
  });
}

/** Elects leaders for the offline partitions that have a replica on a newly unfenced broker. */
export function electForOfflinePartitions(
  draft: Draft,
  brokerId: NodeId,
  context: PlanContext,
): Steps<number> {
  const mayLead: MayLead = (id) => isLive(draft.image.brokers.get(id));
  return changeReplicas(draft, brokerId, (state) => {
    if (state.leader !== -1) return null;
    const { replicas, isr } = state;
    const leader = electClean(replicas, isr, mayLead);
    if (leader !== -1) return { leader, isr };
    return uncleanAllowed(draft.image, state, context) ? electUnclean(replicas, mayLead) : null;
  });
}

/**
 * Removes a broker in controlled shutdown from its ISRs. It remains the leader of partitions that
 * no other replica can take over, because giving them up early would only lengthen the outage.
 */
export function handOverLeadership(draft: Draft, brokerId: NodeId): Steps<number> {
  const mayLead: MayLead = (id) => id !== brokerId && isLive(draft.image.brokers.get(id));
  return changeReplicas(draft, brokerId, ({ replicas, isr, leader }) => {
    if (isr.length === 1 || !isr.includes(brokerId)) return null;
    const remainingIsr = isr.filter((member) => member !== brokerId);
    if (leader !== brokerId) return { leader, isr: remainingIsr };
    const next = electClean(replicas, remainingIsr, mayLead);
    return next === -1 ? null : { leader: next, isr: remainingIsr };
  });
}

/**
 * Applies `decide` to each partition of the broker and returns the number of changes that did not
 * fit into the plan. Leader changes take priority: a partition without a working leader is
 * unavailable, while one with a dead follower still serves consumers and acks=1 producers.
 */
function* changeReplicas(
  draft: Draft,
  brokerId: NodeId,
  decide: (state: PartitionState) => Leadership | null,
): Steps<number> {
  const states = replicasOn(draft.image, brokerId);
  const all: Change[] = [];
  for (const [index, state] of states.entries()) {
    // This also yields at index 0, because `replicasOn` itself takes about as long as one step.
    if (index % itemsPerTickMax === 0 && states.length > itemsPerTickMax) yield;
    const next = decide(state);
    if (next !== null) all.push({ state, next });
  }
  const capacity = draft.changesLeft;
  const taken = all.length <= capacity ? all : leadersFirst(all).slice(0, capacity);
  yield* draft.addPartitions(taken.map(({ state, next }) => partitionChanged(state, next)));
  return all.length - taken.length;
}

interface Change {
  readonly state: PartitionState;
  readonly next: Leadership;
}

function leadersFirst(changes: readonly Change[]): readonly Change[] {
  const isElection = ({ state, next }: Change): boolean => state.leader !== next.leader;
  return [...changes.filter(isElection), ...changes.filter((change) => !isElection(change))];
}

function uncleanAllowed(image: Image, { topicId }: PartitionState, context: PlanContext): boolean {
  const topic = image.topics.get(topicId)?.name ?? "";
  return topicConfigValue(image, { topic, key: "unclean.leader.election.enable" }, context);
}
