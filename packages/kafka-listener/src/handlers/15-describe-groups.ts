import { type Failure, failure, isFailure, quoted } from "@sordini/base";
import type { GroupDescription } from "@sordini/coordinators";
import { apis, operationsOmitted } from "@sordini/wire";
import { authorizedOperationsOn } from "../translate/authorized-operations.ts";
import { outcomeOf, resultAt } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/**
 * DescribeGroups v0-6 describes classic groups and their members. A group that does not exist, or
 * that uses the consumer protocol, has the state "Dead"; since v6 it also has an error.
 */
export const describeGroups = handler({
  api: apis.describeGroups,
  versions: [0, 6],
  operations: ["describeGroups"],
  async handle({ groups: groupIds, includeAuthorizedOperations }, context) {
    const results = await context.broker.describeGroups(groupIds, context);
    const groups = groupIds.map((groupId, index) => {
      const group = toGroup(resultAt(results, index), context.version);
      const authorizedOperations =
        includeAuthorizedOperations && group.errorCode === 0
          ? authorizedOperationsOn({ type: "group", name: groupId }, context)
          : operationsOmitted;
      return { groupId, authorizedOperations, ...group };
    });
    return { groups };
  },
});

const errorSince = 6;
const emptyGroup = { groupState: "", protocolType: "", protocolData: "", members: [] };

function toGroup(group: GroupDescription | Failure, version: number) {
  if (isFailure<GroupDescription>(group)) return { ...emptyGroup, ...outcomeOf(group) };
  const { type, state, protocolType, protocol, members } = group;
  if (type !== "classic" || state === "Dead") {
    const outcome = outcomeOf(version < errorSince ? {} : notFound(group));
    return { ...emptyGroup, ...outcome, groupState: "Dead" };
  }
  return {
    errorCode: 0,
    errorMessage: null,
    groupState: state,
    protocolType,
    protocolData: protocol,
    members: members.map(({ instanceId, subscription, assignment, ...member }) => ({
      ...member,
      groupInstanceId: instanceId,
      memberMetadata: subscription,
      memberAssignment: assignment,
    })),
  };
}

function notFound({ type, groupId }: GroupDescription): Failure {
  const name = quoted(groupId);
  const message =
    type === "classic" ? `Group ${name} not found` : `Group ${name} is not a classic group`;
  return failure("GROUP_ID_NOT_FOUND", message);
}
