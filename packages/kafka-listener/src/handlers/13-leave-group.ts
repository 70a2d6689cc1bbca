import { isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { emptyGroupId } from "../groups/group-id.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/**
 * LeaveGroup v0-5: a member goes, since v3 several, also by their instance ids.
 *
 * Not done: the reason that they may say (v5+) is not kept.
 */
export const leaveGroup = handler({
  api: apis.leaveGroup,
  versions: [0, 5],
  async handle({ groupId, memberId, members }, { caller, groupCalls, version }) {
    if (groupId === "") return outcomeOf(emptyGroupId);
    const leaving =
      version < batchedSince
        ? [{ memberId, instanceId: null }]
        : members.map((each) => ({ memberId: each.memberId, instanceId: each.groupInstanceId }));
    const reply = await groupCalls.submit(
      { kind: "leaveGroup", groupId, members: leaving },
      caller,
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
