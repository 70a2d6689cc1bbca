import { isFailure } from "@sordini/base";
import type { ConsumerGroupDescription, ConsumerMemberDescription } from "@sordini/coordinators";
import { apis, operationsOmitted } from "@sordini/wire";
import { emptyGroup, withNames } from "../translate/group-descriptions.ts";
import { refuseEmptyGroupId } from "../translate/group-id.ts";
import { authorizedOperationsOn } from "../translate/authorized-operations.ts";
import { outcomeOf, resultAt } from "../translate/outcome.ts";
import { type Context, handler } from "./handler.ts";

/**
 * ConsumerGroupDescribe v0-1 describes groups of the consumer protocol (KIP-848), with each
 * member's current and target assignment. A classic group is reported as not found, and clients
 * then send DescribeGroups.
 */
export const consumerGroupDescribe = handler({
  api: apis.consumerGroupDescribe,
  versions: [0, 1],
  operations: ["describeConsumerGroups"],
  async handle({ groupIds, includeAuthorizedOperations }, context) {
    const { broker } = context;
    const results = await broker.describeConsumerGroups(groupIds, context);
    const groups = groupIds.map((groupId, index) => {
      const group = resultAt(results, index);
      if (isFailure<ConsumerGroupDescription>(group)) {
        const error = groupId === "" ? refuseEmptyGroupId(context, "describe") : group;
        return { ...emptyGroup, groupId, ...outcomeOf(error) };
      }
      return {
        errorCode: 0,
        groupId,
        groupState: group.state,
        groupEpoch: group.epoch,
        assignmentEpoch: group.assignmentEpoch,
        assignorName: group.assignor,
        members: group.members.map((member) => toMember(member, broker)),
        authorizedOperations: includeAuthorizedOperations
          ? authorizedOperationsOn({ type: "group", name: groupId }, context)
          : operationsOmitted,
      };
    });
    return { groups };
  },
});

/** The numbers by which v1 reports a member's protocol. */
const memberTypes = { classic: 0, consumer: 1 };

function toMember(member: ConsumerMemberDescription, broker: Context["broker"]) {
  const { assigned, target, classicMemberMetadata, ...fields } = member;
  return {
    ...fields,
    subscribedTopicRegex: member.subscribedTopicRegex ?? "",
    assignment: { topicPartitions: withNames(assigned, broker) },
    targetAssignment: { topicPartitions: withNames(target, broker) },
    memberType: classicMemberMetadata === null ? memberTypes.consumer : memberTypes.classic,
  };
}
