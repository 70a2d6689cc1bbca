import { partitionKey } from "@sordini/base";
import {
  type Assignment,
  intersection,
  filtered,
  isSame,
  union,
  keysOf,
  noPartitions,
  without,
} from "../assignment.ts";
import type { Draft } from "../draft.ts";
import { type ConsumerGroup, type MemberAssignment, initialAssignment } from "./group.ts";
import { writeAssignment } from "./write.ts";

/**
 * Moves a member one step towards its target assignment. The member first revokes the partitions
 * that it has lost and confirms that. It then receives the partitions that other members have
 * revoked (I39, B57). `owned` is the set that the member reports, or null if it reports none.
 */
export function reconcile(draft: Draft, memberId: string, owned: Assignment | null): void {
  const group = draft.consumerGroup as ConsumerGroup;
  const current = group.assignments.get(memberId) ?? initialAssignment;
  if (current.state === "stable" && current.epoch === group.epoch) return;
  if (current.state === "unrevoked" && isHolding(current.revoking, owned)) return;
  // The new epoch tells the member that the coordinator has seen its revocation.
  const epoch = current.state === "unrevoked" ? current.epoch + 1 : current.epoch;
  const next = nextAssignment(group, { memberId, current: { ...current, epoch }, owned });
  if (group.assignments.has(memberId) && isSameAssignment(next, current)) return;
  writeAssignment(draft, memberId, { ...next, previousEpoch: current.epoch });
  // The member has completed this step, so the next step gets a full rebalance timeout.
  const { sessions } = draft;
  draft.setLive({ ...sessions, rebalanceDeadlines: sessions.rebalanceDeadlines.delete(memberId) });
}

interface Step {
  readonly memberId: string;
  readonly current: MemberAssignment;
  readonly owned: Assignment | null;
}

function nextAssignment(
  group: ConsumerGroup,
  { memberId, current, owned }: Step,
): MemberAssignment {
  const target = group.targets.get(memberId) ?? noPartitions;
  const kept = intersection(current.assigned, target);
  const revoking = without(current.assigned, target);
  if (revoking.size > 0 && isHolding(revoking, owned)) {
    return { ...current, state: "unrevoked", assigned: kept, revoking };
  }
  const missing = without(target, kept);
  const free = freeFor(group, memberId, missing);
  // A partition that was revoked and comes back counts as newly assigned (KIP-1251).
  const keptKeys = new Set(keysOf(kept));
  return {
    epoch: group.epoch,
    previousEpoch: current.previousEpoch,
    state: isSame(free, missing) ? "stable" : "unreleased",
    assigned: union(kept, free),
    revoking: noPartitions,
    assignmentEpochs: new Map([...current.assignmentEpochs].filter(([key]) => keptKeys.has(key))),
  };
}

function freeFor({ owners }: ConsumerGroup, memberId: string, missing: Assignment): Assignment {
  return filtered(missing, (topicId, partition) => {
    const owner = owners.get(partitionKey({ topicId, partition }));
    return owner === undefined || owner === memberId;
  });
}

/**
 * Returns whether the member must act within its rebalance timeout. Any member must confirm a
 * revocation. A classic member must also rejoin to receive a new epoch or new partitions.
 */
export function mustReconcile(group: ConsumerGroup, memberId: string): boolean {
  const current = group.assignments.get(memberId) ?? initialAssignment;
  const isClassic = (group.members.get(memberId)?.classicMemberMetadata ?? null) !== null;
  return current.state === "unrevoked" || (isClassic && hasUpdate(group, memberId));
}

/** Returns whether a heartbeat would give the member a new epoch, new partitions or an error. */
export function hasUpdate(group: ConsumerGroup | undefined, memberId: string): boolean {
  const current = group?.assignments.get(memberId);
  if (group === undefined || current === undefined) return true;
  if (current.state === "unrevoked") return false;
  if (current.epoch < group.epoch) return true;
  if (current.state === "stable") return false;
  const target = group.targets.get(memberId) ?? noPartitions;
  return freeFor(group, memberId, without(target, current.assigned)).size > 0;
}

/** A member that does not report its partitions may still be consuming them. */
function isHolding(revoking: Assignment, owned: Assignment | null): boolean {
  return owned === null || intersection(owned, revoking).size > 0;
}

function isSameAssignment(a: MemberAssignment, b: MemberAssignment): boolean {
  return (
    a.epoch === b.epoch &&
    a.state === b.state &&
    isSame(a.assigned, b.assigned) &&
    isSame(a.revoking, b.revoking)
  );
}
