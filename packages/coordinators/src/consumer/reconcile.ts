import { partitionKey } from "@sordini/base";
import {
  type Assignment,
  common,
  filtered,
  isSame,
  joined,
  keysOf,
  noPartitions,
  without,
} from "../assignment.ts";
import type { Draft } from "../draft.ts";
import { type ConsumerGroup, type MemberPart, newPart } from "./group.ts";
import { writePart } from "./write.ts";

/**
 * Leads a member from what it has to what it is to have, step by step. First it lets go of what is
 * no longer its own, and says so; then it gets what others have let go of (I39, B57). `owned` is
 * what it says to have; null: it does not say.
 */
export function reconcile(draft: Draft, memberId: string, owned: Assignment | null): void {
  const group = draft.consumerGroup as ConsumerGroup;
  const part = group.parts.get(memberId) ?? newPart;
  if (part.state === "stable" && part.epoch === group.epoch) return;
  if (part.state === "unrevoked" && isHolding(part.revoking, owned)) return;
  // By its new epoch the member sees that the coordinator has heard it.
  const epoch = part.state === "unrevoked" ? part.epoch + 1 : part.epoch;
  const next = nextPart(group, { memberId, part: { ...part, epoch }, owned });
  if (group.parts.has(memberId) && isSamePart(next, part)) return;
  writePart(draft, memberId, { ...next, previousEpoch: part.epoch });
  // It has done what it was asked: for the next step its rebalance timeout begins anew.
  const { roster } = draft;
  const tasks = roster.sessions.tasks.delete(memberId);
  draft.enroll({ ...roster, sessions: { ...roster.sessions, tasks } });
}

interface Step {
  readonly memberId: string;
  readonly part: MemberPart;
  readonly owned: Assignment | null;
}

function nextPart(group: ConsumerGroup, { memberId, part, owned }: Step): MemberPart {
  const target = group.targets.get(memberId) ?? noPartitions;
  const kept = common(part.assigned, target);
  const revoking = without(part.assigned, target);
  if (revoking.size > 0 && isHolding(revoking, owned)) {
    return { ...part, state: "unrevoked", assigned: kept, revoking };
  }
  const missing = without(target, kept);
  const free = freeFor(group, memberId, missing);
  // A partition that was revoked and comes back counts as newly assigned (KIP-1251).
  const keptKeys = new Set(keysOf(kept));
  return {
    epoch: group.epoch,
    previousEpoch: part.previousEpoch,
    state: isSame(free, missing) ? "stable" : "unreleased",
    assigned: joined(kept, free),
    revoking: noPartitions,
    assignmentEpochs: new Map([...part.assignmentEpochs].filter(([key]) => keptKeys.has(key))),
  };
}

function freeFor({ owners }: ConsumerGroup, memberId: string, missing: Assignment): Assignment {
  return filtered(missing, (topicId, partition) => {
    const owner = owners.get(partitionKey(topicId, partition));
    return owner === undefined || owner === memberId;
  });
}

/**
 * Whether the others wait for the member to let go of something. One that speaks the classic
 * protocol must join again for each step, also where there is something new for it.
 */
export function hasTask(group: ConsumerGroup, memberId: string): boolean {
  const part = group.parts.get(memberId) ?? newPart;
  const isClassic = (group.members.get(memberId)?.classicMemberMetadata ?? null) !== null;
  return part.state === "unrevoked" || (isClassic && hasNews(group, memberId));
}

/** Whether its next heartbeat would tell the member something new, be it that it is none. */
export function hasNews(group: ConsumerGroup | undefined, memberId: string): boolean {
  const part = group?.parts.get(memberId);
  if (group === undefined || part === undefined) return true;
  if (part.state === "unrevoked") return false;
  if (part.epoch < group.epoch) return true;
  if (part.state === "stable") return false;
  const target = group.targets.get(memberId) ?? noPartitions;
  return freeFor(group, memberId, without(target, part.assigned)).size > 0;
}

/** Whoever does not say what he has may still read from it. */
function isHolding(revoking: Assignment, owned: Assignment | null): boolean {
  return owned === null || common(owned, revoking).size > 0;
}

function isSamePart(a: MemberPart, b: MemberPart): boolean {
  return (
    a.epoch === b.epoch &&
    a.state === b.state &&
    isSame(a.assigned, b.assigned) &&
    isSame(a.revoking, b.revoking)
  );
}
