import { type Failure, failure, quoted, type TopicId } from "@sordini/base";
import type { Draft } from "../draft.ts";
import { checkNames, noSuchGroup } from "../errors.ts";
import { offsetsPerRequestMax } from "../offsets/offsets.ts";
import { stateOf } from "../state.ts";

// The checks and records that several commands of share groups have in common.

/** Returns the error for a group that does not exist or has another type. */
export function notShareGroup(state: Parameters<typeof stateOf>[0], groupId: string): Failure {
  if (stateOf(state, groupId) === "Dead") return noSuchGroup(groupId);
  return failure(
    "GROUP_ID_NOT_FOUND",
    `Group ${quoted(groupId)} is not a share group. Use another group id, or delete the group.`,
  );
}

/** Returns null if the group is a share group, or if one can be created with its id. */
export function checkCreatable(draft: Draft): Failure | null {
  const { groupId, shareGroup } = draft;
  if (shareGroup !== undefined) return null;
  if (stateOf(draft, groupId) !== "Dead") return notShareGroup(draft, groupId);
  return checkNames(groupId, []);
}

/**
 * Refuses a request that would write too many records. Every record repeats the group id, so a
 * small request could otherwise expand to gigabytes.
 */
export function checkRecordCount({ groupId }: Draft, count: number): Failure | null {
  const countMax = offsetsPerRequestMax(groupId);
  if (count <= countMax) return null;
  return failure(
    "INVALID_REQUEST",
    `The request concerns ${count} topics or partitions. With a group id of ${groupId.length} ` +
      `characters the limit is ${countMax}.`,
  );
}

/** Creates a group without members. */
export function createGroup(draft: Draft): void {
  const value = { epoch: 1 };
  draft.add({ kind: "shareGroup", key: { groupId: draft.groupId }, value });
}

/** Writes and returns the epoch after a change of members. It creates the group if necessary. */
export function bumpEpoch(draft: Draft): number {
  const epoch = (draft.shareGroup?.epoch ?? 0) + 1;
  const value = { epoch };
  draft.add({ kind: "shareGroup", key: { groupId: draft.groupId }, value });
  return epoch;
}

/** Records the partition count of a topic, unless the group has used the topic before. */
export function addTopic(draft: Draft, topicId: TopicId): void {
  const { groupId, shareGroup, context } = draft;
  const topic = context.cluster.topics.get(topicId);
  if (topic === undefined || shareGroup?.topics.has(topicId)) return;
  const value = { initialPartitionCount: topic.partitions.size };
  draft.add({ kind: "shareTopic", key: { groupId, topicId }, value });
}

/**
 * Returns a new state epoch of 52 random bits. A counter would repeat after the group's deletion,
 * and a log offset would repeat after an unclean election of the coordinator.
 */
export function newStateEpoch({ context: { rng } }: Draft): number {
  return (rng.uint32() >>> 12) * 2 ** 32 + rng.uint32();
}
