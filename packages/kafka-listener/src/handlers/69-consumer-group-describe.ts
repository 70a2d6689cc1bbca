import { isFailure } from "@sordini/base";
import type {
  ConsumerGroupDescription,
  ConsumerMemberDescription,
  TopicPartitions,
} from "@sordini/coordinators";
import { apis, operationsNotAsked } from "@sordini/wire";
import { emptyGroupId } from "../groups/group-id.ts";
import { requestMsDefault } from "../limits.ts";
import { groupOperations } from "../translate/operations.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { type Context, handler } from "./handler.ts";

/**
 * ConsumerGroupDescribe v0-1: groups of the consumer protocol (KIP-848): who is in them, what each
 * member has, and what it is to have. Of a classic one clients hear that there is none, and ask by
 * DescribeGroups.
 */
export const consumerGroupDescribe = handler({
  api: apis.consumerGroupDescribe,
  versions: [0, 1],
  async handle({ groupIds, includeAuthorizedOperations }, { broker, caller }) {
    const call = { caller, timeoutMs: requestMsDefault };
    const described = await broker.groups.describeConsumerGroups(groupIds, call);
    const authorizedOperations = includeAuthorizedOperations ? groupOperations : operationsNotAsked;
    const groups = described.map((group, index) => {
      const groupId = groupIds[index] as string;
      if (isFailure<ConsumerGroupDescription>(group)) {
        return { ...nothing, groupId, ...outcomeOf(groupId === "" ? emptyGroupId : group) };
      }
      const { state: groupState, epoch: groupEpoch, assignmentEpoch, assignor } = group;
      const members = group.members.map((member) => toMember(member, broker));
      const facts = { groupState, groupEpoch, assignmentEpoch, assignorName: assignor, members };
      return { groupId, authorizedOperations, errorCode: 0, ...facts };
    });
    return { groups };
  },
});

const nothing = {
  ...{ groupState: "", groupEpoch: 0, assignmentEpoch: 0, assignorName: "", members: [] },
};

/** As v1 numbers the protocols that a member may speak. */
const memberTypes = { classic: 0, consumer: 1 };

function toMember(member: ConsumerMemberDescription, broker: Context["broker"]) {
  const { assigned, target, classicMemberMetadata, ...facts } = member;
  return {
    ...facts,
    subscribedTopicRegex: member.subscribedTopicRegex ?? "",
    assignment: { topicPartitions: withNames(assigned, broker) },
    targetAssignment: { topicPartitions: withNames(target, broker) },
    memberType: classicMemberMetadata === null ? memberTypes.consumer : memberTypes.classic,
  };
}

/** Without topics that were just deleted. */
function withNames(topics: readonly TopicPartitions[], { metadata }: Context["broker"]) {
  return topics.flatMap(({ topicId, partitions }) => {
    const topicName = metadata.topicName(topicId);
    return topicName === undefined ? [] : [{ topicId, topicName, partitions }];
  });
}
