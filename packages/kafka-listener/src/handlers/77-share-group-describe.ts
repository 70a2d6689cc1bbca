import { isFailure } from "@sordini/base";
import type { ShareGroupDescription } from "@sordini/coordinators";
import { apis, operationsOmitted } from "@sordini/wire";
import { authorizedOperationsOn } from "../translate/authorized-operations.ts";
import { emptyGroup, withNames } from "../translate/group-descriptions.ts";
import { refuseEmptyGroupId } from "../translate/group-id.ts";
import { outcomeOf, resultAt } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/** ShareGroupDescribe v1 describes share groups. A group of another type is not found. */
export const shareGroupDescribe = handler({
  api: apis.shareGroupDescribe,
  versions: [1, 1],
  operations: ["describeShareGroups"],
  async handle({ groupIds, includeAuthorizedOperations }, context) {
    const { broker } = context;
    const results = await broker.describeShareGroups(groupIds, context);
    const groups = groupIds.map((groupId, index) => {
      const group = resultAt(results, index);
      if (isFailure<ShareGroupDescription>(group)) {
        const error = groupId === "" ? refuseEmptyGroupId(context, "describe") : group;
        return { ...emptyGroup, groupId, ...outcomeOf(error) };
      }
      return {
        errorCode: 0,
        groupId,
        groupState: group.state,
        groupEpoch: group.epoch,
        assignmentEpoch: group.epoch,
        assignorName: "simple",
        members: group.members.map((member) => ({
          ...member,
          assignment: { topicPartitions: withNames(member.assigned, broker) },
        })),
        authorizedOperations: includeAuthorizedOperations
          ? authorizedOperationsOn({ type: "group", name: groupId }, context)
          : operationsOmitted,
      };
    });
    return { groups };
  },
});
