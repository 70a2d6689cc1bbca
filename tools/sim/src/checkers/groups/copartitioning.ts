import type { TopicId } from "@sordini/base";
import {
  type Assignment,
  type ConsumerGroup,
  consumerGroupOf,
  decodeRecord,
  emptyState,
  replay,
  stateOf,
} from "@sordini/coordinators";
import { InvariantViolation } from "../cluster-view.ts";
import type { CommittedLog } from "../committed-log.ts";

/**
 * Checks I66 after each committed change of a group whose members have equal subscriptions and use
 * the copartitioned assignor. `log` is the group's partition of `__consumer_offsets`. Returns how
 * many stable states it has checked.
 */
export function checkCopartitioning(groupId: string, log: CommittedLog): number {
  let state = emptyState;
  let stableCount = 0;
  for (const batch of log()) {
    const before = consumerGroupOf(state.image, groupId);
    for (const { key, value } of batch) {
      if (key === null) continue;
      state = { ...state, image: replay(state.image, decodeRecord({ key, value })) };
    }
    const group = consumerGroupOf(state.image, groupId);
    if (group === undefined || group === before) continue;
    const isStable = stateOf(state, groupId) === "Stable";
    const violation = findNeedlessMove(before, group) ?? (isStable ? findBadPortion(group) : null);
    if (violation !== null) {
      throw new InvariantViolation("I66", `${groupId} in epoch ${group.epoch}: ${violation}`);
    }
    if (isStable) stableCount += 1;
  }
  return stableCount;
}

/** Returns how the members' partitions are separated, unbalanced or incomplete, or null. */
function findBadPortion(group: ConsumerGroup): string | null {
  const assignments = group.assignments.values().map(({ assigned }) => assigned);
  const classes = Map.groupBy(group.topics.values(), ({ partitions }) => partitions);
  for (const [count, topics] of classes) {
    const portions: (readonly number[])[] = [];
    for (const assignment of assignments) {
      const ofTopics = topics.map(({ topicId }) => numbersOf(assignment, topicId));
      if (new Set(ofTopics.map(String)).size > 1) {
        return `a member has ${JSON.stringify(ofTopics)} of the topics with ${count} partitions`;
      }
      portions.push(ofTopics[0] ?? []);
    }
    const sizes = portions.map(({ length }) => length);
    if (new Set(portions.flat()).size < count || Math.max(...sizes) - Math.min(...sizes) > 1) {
      return `the topics with ${count} partitions are divided into ${JSON.stringify(portions)}`;
    }
  }
  return null;
}

/** A member that both gains and loses partitions of an unchanged topic could have kept one more. */
function findNeedlessMove(before: ConsumerGroup | undefined, after: ConsumerGroup): string | null {
  if (before?.topics !== after.topics) return null;
  for (const [memberId, target] of after.targets) {
    for (const [name, { topicId }] of after.topics) {
      const had = numbersOf(before.targets.get(memberId), topicId);
      const has = numbersOf(target, topicId);
      if (had.every((n) => has.includes(n)) || has.every((n) => had.includes(n))) continue;
      return `${memberId} exchanges partitions ${had.join()} of ${name} for ${has.join()}`;
    }
  }
  return null;
}

function numbersOf(assignment: Assignment | undefined, topicId: TopicId): readonly number[] {
  return assignment?.get(topicId) ?? [];
}
