import { errorCode, isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { handler } from "./handler.ts";

/**
 * JoinGroup v0-9: a member comes, or comes again, and is answered with the next generation: once
 * all others have come, too. Since v4 it is given an id first, with which it has to come again
 * (KIP-394); since v9 a leader may hear that all is shared out already (KIP-814).
 */
export const joinGroup = handler({
  api: apis.joinGroup,
  versions: [0, 9],
  async handle(request, { caller, groupCalls, version }) {
    const { groupInstanceId: instanceId, reason: _, ...asked } = request;
    const command = {
      ...({ kind: "joinGroup", ...asked, instanceId } as const),
      takesMemberId: version >= promisedIdsSince,
      canSkipAssignment: version >= skippingSince,
    };
    const reply = await groupCalls.submit(command, caller);
    if (isFailure(reply)) {
      const memberId = "memberId" in reply ? reply.memberId : request.memberId;
      const protocolName = version >= nullProtocolSince ? null : "";
      return { ...nothing, memberId, protocolName, errorCode: errorCode(reply.error) };
    }
    return {
      errorCode: 0,
      generationId: reply.generation,
      protocolType: reply.protocolType,
      protocolName: reply.protocol,
      leader: reply.leader,
      skipAssignment: reply.skipAssignment,
      memberId: reply.memberId,
      members: reply.members.map((member) => ({ ...member, groupInstanceId: member.instanceId })),
    };
  },
});

const promisedIdsSince = 4;
const nullProtocolSince = 7;
const skippingSince = 9;
const nothing = { generationId: -1, leader: "", members: [] };
