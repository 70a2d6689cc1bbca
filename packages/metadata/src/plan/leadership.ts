import { itemsPerTickMax, type NodeId, type Steps } from "@sordini/base";
import { completeReplicas } from "../eligibility.ts";
import { brokerModeOf, isDegraded, isLive, replicasOn } from "../image.ts";
import type { PartitionState } from "../records.ts";
import { topicConfigValue } from "../effective-configs.ts";
import { registeredDefaultsOf } from "./replica-settings.ts";
import type { Draft, PlanContext } from "./draft.ts";
import { electClean, type Leadership, leaderAfterHandover } from "./elections.ts";
import { type PartitionChange, updatePartition } from "./partition-updates.ts";

// These are the leader and ISR changes that follow from a change of one broker, which the draft
// must already contain. Three rules ensure that no acknowledged record is lost (I16): only an ISR
// member becomes the leader, a restarted broker is in no ISR that could have another member, and
// every change increments an epoch. Each function returns how many changes did not fit into the
// plan.

/**
 * Moves leadership off a fenced broker and removes it from every ISR that has another member (I25).
 * Where it is the last member, it stays in the ISR and the partition goes offline, so that the same
 * process can lead again as soon as it returns.
 */
export function removeFromIsrs(
  draft: Draft,
  brokerId: NodeId,
  context: PlanContext,
): Steps<number> {
  const { image } = draft;
  return changeReplicas(draft, { brokerId, context }, (state) => {
    const { replicas, isr, leader } = state;
    if (leader !== brokerId && (isr.length === 1 || !isr.includes(brokerId))) return null;
    const remainingIsr = isr.length === 1 ? isr : isr.filter((member) => member !== brokerId);
    if (leader !== brokerId && leader !== -1) return { leader, isr: remainingIsr };
    const successor = electClean(image, { replicas, isr: remainingIsr });
    return { leader: successor, isr: remainingIsr };
  });
}

/** How a broker's process has ended, which says what its logs may have lost. */
export type ProcessEnd = "cleanShutdown" | "crash" | "lostDirectory";

/**
 * Handles the end of a fenced broker's process (KIP-966, I72). The broker leaves its
 * remaining ISRs, because its disk may have changed. It stays eligible where its log is synced.
 */
export function* endProcess(
  draft: Draft,
  { brokerId, end }: { readonly brokerId: NodeId; readonly end: ProcessEnd },
  context: PlanContext,
): Steps<number> {
  const { image } = draft;
  return yield* changeReplicas(draft, { brokerId, context }, (state) => {
    const { topicId, replicas, lastKnownElr = [] } = state;
    const isComplete = completeReplicas(state).includes(brokerId);
    if (!isComplete && !lastKnownElr.includes(brokerId)) return null;
    const isr = state.isr.filter((id) => id !== brokerId);
    const others = lastKnownElr.filter((id) => id !== brokerId);
    const incomplete = [brokerId];
    if (end === "lostDirectory") {
      return { state, next: { ...state, isr, lastKnownElr: others }, incomplete };
    }
    // A single replica needs no election by logs. It may return with fewer records, so a removed
    // replica that still has its log must compare it before deleting it (I80).
    const recoveryEpoch = state.leaderEpoch + 1;
    const isMarked = state.recoveryEpoch === recoveryEpoch;
    if (replicas.length === 1 && state.removals !== undefined && !isMarked) {
      const next = { ...state, recoveryEpoch, intactEpochs: undefined };
      return { state, next };
    }
    if (!isComplete || replicas.length === 1) return null;
    const topic = image.topics.get(topicId)?.name ?? "";
    const defaults = registeredDefaultsOf(image, brokerId);
    const durability = topicConfigValue(image, { topic, key: "sordini.durability" }, defaults);
    if (end === "crash" && durability !== "fsync") {
      return { state, next: { ...state, isr, lastKnownElr: [...others, brokerId] }, incomplete };
    }
    return isr.length === state.isr.length ? null : { leader: state.leader, isr };
  });
}

/** Elects leaders for the offline partitions that have a replica on a newly unfenced broker. */
export function electForOfflinePartitions(
  draft: Draft,
  brokerId: NodeId,
  context: PlanContext,
): Steps<number> {
  const { image } = draft;
  return changeReplicas(draft, { brokerId, context }, (state) => {
    if (state.leader !== -1) return null;
    const leader = electClean(image, state);
    return leader === -1 ? null : { leader, isr: state.isr };
  });
}

/**
 * Removes a broker in controlled shutdown from its ISRs. It remains the leader of partitions that
 * no other replica can take over, because giving them up early would only lengthen the outage.
 */
export function handOverLeadership(
  draft: Draft,
  brokerId: NodeId,
  context: PlanContext,
): Steps<number> {
  const { image } = draft;
  return changeReplicas(draft, { brokerId, context }, ({ replicas, isr, leader }) => {
    if (isr.length === 1 || !isr.includes(brokerId)) return null;
    const remainingIsr = isr.filter((member) => member !== brokerId);
    if (leader !== brokerId) return { leader, isr: remainingIsr };
    const next = electClean(image, { replicas, isr: remainingIsr });
    return next === -1 ? null : { leader: next, isr: remainingIsr };
  });
}

/**
 * Makes leadership match a broker's mode. An active broker leads where it is the preferred replica
 * and in sync. Any other broker hands over what it can, but stays in its ISRs.
 */
export function applyBrokerMode(
  draft: Draft,
  brokerId: NodeId,
  context: PlanContext,
): Steps<number> {
  const { image } = draft;
  const mayLead = brokerModeOf(image, brokerId) === "active" && isLive(image.brokers.get(brokerId));
  return changeReplicas(draft, { brokerId, context }, (state) => {
    const { replicas, isr } = state;
    const isPreferred = mayLead && replicas[0] === brokerId && isr.includes(brokerId);
    const leader =
      isPreferred && !isDegraded(image, brokerId) ? brokerId : leaderAfterHandover(image, state);
    return leader === state.leader ? null : { leader, isr };
  });
}

/**
 * Applies `decide` to each partition of the broker. Leader changes take priority: a partition
 * without a working leader is unavailable, while one with a dead follower still serves
 * consumers.
 */
export function* changeReplicas(
  draft: Draft,
  { brokerId, context }: { readonly brokerId: NodeId; readonly context: PlanContext },
  decide: (state: PartitionState) => Leadership | PartitionChange | null,
): Steps<number> {
  const { image } = draft;
  const states = replicasOn(image, brokerId);
  const all: PartitionChange[] = [];
  for (const [index, state] of states.entries()) {
    // This also yields at index 0, because `replicasOn` itself takes about as long as one step.
    if (index % itemsPerTickMax === 0 && states.length > itemsPerTickMax) yield;
    const change = decide(state);
    if (change === null) continue;
    all.push("next" in change ? change : { state, next: { ...state, ...change } });
  }
  const capacity = draft.changesLeft;
  const taken = all.length <= capacity ? all : leadersFirst(all).slice(0, capacity);
  yield* draft.addPartitions(taken.map((change) => updatePartition(image, change, context)));
  return all.length - taken.length;
}

function leadersFirst(changes: readonly PartitionChange[]): readonly PartitionChange[] {
  const isElection = ({ state, next }: PartitionChange): boolean => state.leader !== next.leader;
  return [...changes.filter(isElection), ...changes.filter((change) => !isElection(change))];
}
