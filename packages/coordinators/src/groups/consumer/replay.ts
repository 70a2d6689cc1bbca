import { assert, type PartitionKey, partitionKey, unreachable } from "@sordini/base";
import { type Assignment, assignmentOf, keysOf, topicPartitionsOf } from "../assignment.ts";
import { footprintOf } from "../footprint.ts";
import type { RecordOf } from "../log/records.ts";
import {
  type ConsumerGroup,
  emptyConsumerGroup,
  type MemberAssignment,
  type MemberState,
} from "./group.ts";

export type ConsumerGroupRecord =
  | RecordOf<"consumerGroupMetadata">
  | RecordOf<"consumerGroupPartitionMetadata">
  | RecordOf<"consumerGroupMemberMetadata">
  | RecordOf<"consumerGroupTargetAssignmentMetadata">
  | RecordOf<"consumerGroupTargetAssignmentMember">
  | RecordOf<"consumerGroupCurrentMemberAssignment">;

/** Applies a record to a consumer group. Undefined stands for a group that does not exist. */
export function replayConsumerGroup(
  before: ConsumerGroup | undefined,
  record: ConsumerGroupRecord,
): ConsumerGroup | undefined {
  // Compaction may already have removed the records that this tombstone deletes.
  if (before === undefined && record.value === null) return undefined;
  const group = before ?? emptyConsumerGroup;
  switch (record.kind) {
    case "consumerGroupMetadata":
      if (record.value === null) return undefined;
      return { ...group, epoch: record.value.epoch };
    case "consumerGroupPartitionMetadata":
      return { ...group, topics: topicsOf(record) };
    case "consumerGroupMemberMetadata":
      return withMember(group, record);
    case "consumerGroupTargetAssignmentMetadata": {
      const { assignmentEpoch = 0, assignmentTimestamp = 0 } = record.value ?? {};
      return { ...group, assignmentEpoch, assignedAt: assignmentTimestamp };
    }
    case "consumerGroupTargetAssignmentMember": {
      const { key, value } = record;
      const { targets } = group;
      if (value === null) return { ...group, targets: targets.delete(key.memberId) };
      const target = assignmentOf(value.topicPartitions);
      return { ...group, targets: targets.set(key.memberId, target) };
    }
    case "consumerGroupCurrentMemberAssignment":
      return withAssignment(group, record);
    default:
      return unreachable(record);
  }
}

function topicsOf({ value }: RecordOf<"consumerGroupPartitionMetadata">): ConsumerGroup["topics"] {
  const topics = value?.topics ?? [];
  return new Map(
    topics.map(({ topicName, topicId, numPartitions }) => {
      return [topicName, { topicId, partitions: numPartitions }];
    }),
  );
}

function withMember(
  group: ConsumerGroup,
  { key: { memberId }, value }: RecordOf<"consumerGroupMemberMetadata">,
): ConsumerGroup {
  const before = group.members.get(memberId)?.instanceId ?? null;
  let { instances } = group;
  // The instance id may already belong to the member that replaced this one.
  if (before !== null && instances.get(before) === memberId) instances = instances.delete(before);
  const othersBytes = group.memberBytes - footprintOf(group.members.get(memberId));
  if (value === null) {
    const members = group.members.delete(memberId);
    return { ...group, instances, members, memberBytes: othersBytes };
  }
  const { instanceId } = value;
  if (instanceId !== null) instances = instances.set(instanceId, memberId);
  const member = { memberId, ...value };
  const memberBytes = othersBytes + footprintOf(member);
  return { ...group, instances, members: group.members.set(memberId, member), memberBytes };
}

const stateNumbers: Readonly<Record<MemberState, number>> = {
  stable: 0,
  unrevoked: 1,
  unreleased: 2,
};
const states = Object.keys(stateNumbers) as MemberState[];

function withAssignment(
  group: ConsumerGroup,
  { key: { memberId }, value }: RecordOf<"consumerGroupCurrentMemberAssignment">,
): ConsumerGroup {
  const before = group.assignments.get(memberId);
  let { owners } = group;
  const held = before === undefined ? [] : heldIn(before);
  for (const key of held) if (owners.get(key) === memberId) owners = owners.delete(key);
  if (value === null) return { ...group, owners, assignments: group.assignments.delete(memberId) };
  const state = states[value.state];
  assert(state !== undefined, `unknown member state ${value.state}`);
  const current: MemberAssignment = {
    epoch: value.memberEpoch,
    previousEpoch: value.previousMemberEpoch,
    state,
    assigned: assignmentOf(value.assignedPartitions),
    revoking: assignmentOf(value.partitionsPendingRevocation),
    assignmentEpochs: assignmentEpochsOf(value),
  };
  const taken = heldIn(current).map((key) => [key, memberId] as const);
  return {
    ...group,
    owners: owners.setAll(taken),
    assignments: group.assignments.set(memberId, current),
  };
}

/** Returns the partitions that no other member may own. */
function heldIn({ assigned, revoking }: MemberAssignment): readonly PartitionKey[] {
  return [...keysOf(assigned), ...keysOf(revoking)];
}

type AssignmentValue = NonNullable<RecordOf<"consumerGroupCurrentMemberAssignment">["value"]>;

/** A record from before KIP-1251 has no epochs, so only the member's own epoch is safe to use. */
function assignmentEpochsOf(value: AssignmentValue): MemberAssignment["assignmentEpochs"] {
  const fallback = Math.max(0, value.memberEpoch);
  const topics = [...value.assignedPartitions, ...value.partitionsPendingRevocation];
  const epochs = new Map<PartitionKey, number>();
  for (const { topicId, partitions, assignmentEpochs } of topics) {
    for (const [i, partition] of partitions.entries()) {
      epochs.set(partitionKey({ topicId, partition }), assignmentEpochs?.[i] ?? fallback);
    }
  }
  return epochs;
}

/**
 * Returns the record value for an assignment. A partition without an assignment epoch gets the
 * member's epoch.
 */
export function assignmentValue(current: MemberAssignment): AssignmentValue {
  const withEpochs = (assignment: Assignment) =>
    topicPartitionsOf(assignment).map(({ topicId, partitions }) => {
      const assignmentEpochs = partitions.map((partition) => {
        const known = current.assignmentEpochs.get(partitionKey({ topicId, partition }));
        return known ?? Math.max(0, current.epoch);
      });
      return { topicId, partitions, assignmentEpochs };
    });
  return {
    memberEpoch: current.epoch,
    previousMemberEpoch: current.previousEpoch,
    state: stateNumbers[current.state],
    assignedPartitions: withEpochs(current.assigned),
    partitionsPendingRevocation: withEpochs(current.revoking),
  };
}
