import { errorCode, isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { handler } from "./handler.ts";

/**
 * JoinGroup v0-9 adds a member to a classic group, or rejoins it. The response carries the next
 * generation and waits until all other members have joined. Since v4 a new member first gets an id
 * and must join again with it (KIP-394). Since v9 the leader may be told to skip the assignment
 * (KIP-814).
 */
export const joinGroup = handler({
  api: apis.joinGroup,
  versions: [0, 9],
  operations: ["joinGroup"],
  async handle(request, context) {
    const { broker, version } = context;
    const { groupInstanceId: instanceId, reason: _, ...fields } = request;
    const command = {
      kind: "joinGroup" as const,
      ...fields,
      instanceId,
      supportsMemberIdRequired: version >= memberIdRequiredSince,
      canSkipAssignment: version >= skippingSince,
    };
    const reply = await broker.joinGroup(command, context);
    if (isFailure(reply)) {
      const memberId = "memberId" in reply ? reply.memberId : request.memberId;
      const protocolName = version >= nullProtocolSince ? null : "";
      return { ...noGeneration, memberId, protocolName, errorCode: errorCode(reply.error) };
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

const memberIdRequiredSince = 4;
const nullProtocolSince = 7;
const skippingSince = 9;
const noGeneration = { generationId: -1, leader: "", members: [] };
