import type { Draft } from "./draft.ts";

/** Writes tombstones for a group that has no members. Its offsets are not affected. */
export function deleteGroupRecords(draft: Draft): void {
  deleteClassicGroup(draft);
  deleteConsumerGroup(draft);
}

/** Writes the tombstone of the group if it is a classic group. */
export function deleteClassicGroup(draft: Draft): void {
  const { groupId, group } = draft;
  if (group === undefined) return;
  draft.add({ kind: "groupMetadata", key: { group: groupId }, value: null });
}

/** Writes the tombstones of the group if it is a consumer group. Its members must be gone. */
export function deleteConsumerGroup(draft: Draft): void {
  const { groupId, consumerGroup } = draft;
  if (consumerGroup === undefined) return;
  const key = { groupId };
  draft.add({ kind: "consumerGroupTargetAssignmentMetadata", key, value: null });
  draft.add({ kind: "consumerGroupPartitionMetadata", key, value: null });
  draft.add({ kind: "consumerGroupMetadata", key, value: null });
}
