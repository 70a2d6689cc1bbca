import { type Assignment, topicPartitionsOf } from "../assignment.ts";
import type { Draft } from "../draft.ts";
import type { ConsumerMember, MemberAssignment } from "./group.ts";
import { assignmentValue } from "./replay.ts";

// Each function writes one of the three records of a member. A null value writes a tombstone.

export function writeMember(draft: Draft, memberId: string, member: ConsumerMember | null): void {
  const key = { groupId: draft.groupId, memberId };
  if (member === null) {
    draft.add({ kind: "consumerGroupMemberMetadata", key, value: null });
    return;
  }
  const { memberId: _, ...value } = member;
  draft.add({ kind: "consumerGroupMemberMetadata", key, value });
}

export function writeTarget(draft: Draft, memberId: string, target: Assignment | null): void {
  const key = { groupId: draft.groupId, memberId };
  const value = target === null ? null : { topicPartitions: topicPartitionsOf(target) };
  draft.add({ kind: "consumerGroupTargetAssignmentMember", key, value });
}

export function writeAssignment(
  draft: Draft,
  memberId: string,
  current: MemberAssignment | null,
): void {
  const key = { groupId: draft.groupId, memberId };
  const value = current === null ? null : assignmentValue(current);
  draft.add({ kind: "consumerGroupCurrentMemberAssignment", key, value });
}

/** Writes tombstones for all records of the member. */
export function deleteMember(draft: Draft, memberId: string): void {
  writeAssignment(draft, memberId, null);
  writeTarget(draft, memberId, null);
  writeMember(draft, memberId, null);
}
