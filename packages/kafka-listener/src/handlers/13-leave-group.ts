import { isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { refuseEmptyGroupId } from "../translate/group-id.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/**
 * LeaveGroup v0-5 removes a member from its group. Since v3 it removes several, also by instance
 * id. The reason field (v5+) is ignored.
 */
export const leaveGroup = handler({
  api: apis.leaveGroup,
  versions: [0, 5],
  operations: ["leaveGroup"],
  async handle({ groupId, memberId, members }, context) {
    const { broker, version } = context;
    if (groupId === "") return outcomeOf(refuseEmptyGroupId(context, "read"));
    const leaving =
      version < batchedSince
        ? [{ memberId, instanceId: null }]
        : members.map((each) => ({ memberId: each.memberId, instanceId: each.groupInstanceId }));
    const reply = await broker.leaveGroup(
      { kind: "leaveGroup", groupId, members: leaving },
      context,
    );
    if (isFailure(reply)) return outcomeOf(reply);
    const left = reply.members.map(({ failure, instanceId, ...member }) => {
      return {
        memberId: member.memberId,
        groupInstanceId: instanceId,
        ...outcomeOf(failure ?? {}),
      };
    });
    const errorCode = version < batchedSince ? (left[0]?.errorCode ?? 0) : 0;
    return { errorCode, members: left };
  },
});

const batchedSince = 3;
