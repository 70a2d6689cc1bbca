import { compareText } from "@sordini/metadata";
import { joined, type TopicPartitions, topicPartitionsOf } from "../assignment.ts";
import { electedAssignor } from "../consumer/epoch.ts";
import { type ConsumerMember, newPart } from "../consumer/group.ts";
import { type CoordinatorState, type GroupState, stateOf } from "../state.ts";

export interface ConsumerGroupDescription {
  readonly groupId: string;
  readonly state: GroupState;
  readonly epoch: number;
  readonly assignmentEpoch: number;
  /** By which it shares out. */
  readonly assignor: string;
  /** In order of id. */
  readonly members: readonly ConsumerMemberDescription[];
}

export interface ConsumerMemberDescription extends ConsumerMember {
  readonly memberEpoch: number;
  /** Includes the partitions that the member has been told to revoke but still owns. */
  readonly assigned: readonly TopicPartitions[];
  /** What it is to have. */
  readonly target: readonly TopicPartitions[];
}

/** Null: there is none, or it is a classic one. */
export function describeConsumerGroup(
  state: CoordinatorState,
  groupId: string,
): ConsumerGroupDescription | null {
  const group = state.image.consumerGroups.get(groupId);
  if (group === undefined) return null;
  const members = group.members.values().map((member) => {
    const { epoch: memberEpoch, assigned, revoking } = group.parts.get(member.memberId) ?? newPart;
    const target = group.targets.get(member.memberId) ?? new Map();
    const owned = joined(assigned, revoking);
    const parts = { assigned: topicPartitionsOf(owned), target: topicPartitionsOf(target) };
    return { ...member, memberEpoch, ...parts };
  });
  return {
    groupId,
    state: stateOf(state, groupId),
    epoch: group.epoch,
    assignmentEpoch: group.assignmentEpoch,
    assignor: electedAssignor(group.members.values()),
    members: members.sort((a, b) => compareText(a.memberId, b.memberId)),
  };
}
