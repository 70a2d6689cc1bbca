import { compareText } from "@sordini/metadata";
import { union, type TopicPartitions, topicPartitionsOf } from "../assignment.ts";
import { selectAssignor } from "../consumer/epoch.ts";
import { type ConsumerMember, initialAssignment } from "../consumer/group.ts";
import { consumerGroupOf } from "../image.ts";
import type { GroupSettings } from "../settings.ts";
import { type CoordinatorState, type GroupState, stateOf } from "../state.ts";

export interface ConsumerGroupDescription {
  readonly groupId: string;
  readonly state: GroupState;
  readonly epoch: number;
  readonly assignmentEpoch: number;
  /** The name of the server-side assignor that the group uses. */
  readonly assignor: string;
  /** The members, sorted by id. */
  readonly members: readonly ConsumerMemberDescription[];
}

export interface ConsumerMemberDescription extends ConsumerMember {
  readonly memberEpoch: number;
  /** Includes the partitions that the member has been told to revoke but still owns. */
  readonly assigned: readonly TopicPartitions[];
  /** The member's target assignment. */
  readonly target: readonly TopicPartitions[];
}

/** Describes a KIP-848 group. Returns null if the group does not exist or is a classic group. */
export function describeConsumerGroup(
  state: CoordinatorState,
  groupId: string,
  { defaultAssignor }: GroupSettings,
): ConsumerGroupDescription | null {
  const group = consumerGroupOf(state.image, groupId);
  if (group === undefined) return null;
  const members = group.members.values().map((member) => {
    const {
      epoch: memberEpoch,
      assigned,
      revoking,
    } = group.assignments.get(member.memberId) ?? initialAssignment;
    const target = group.targets.get(member.memberId) ?? new Map();
    const owned = union(assigned, revoking);
    return {
      ...member,
      memberEpoch,
      assigned: topicPartitionsOf(owned),
      target: topicPartitionsOf(target),
    };
  });
  return {
    groupId,
    state: stateOf(state, groupId),
    epoch: group.epoch,
    assignmentEpoch: group.assignmentEpoch,
    assignor: selectAssignor(group.members.values(), defaultAssignor),
    members: members.sort((a, b) => compareText(a.memberId, b.memberId)),
  };
}
