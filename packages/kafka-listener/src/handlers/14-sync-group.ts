import { failure, isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { refuseEmptyGroupId } from "../translate/group-id.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/**
 * SyncGroup v0-5 returns a member's assignment. The leader's request carries the assignments of all
 * members, and the other members wait for it. Since v5 the request must name the protocol.
 */
export const syncGroup = handler({
  api: apis.syncGroup,
  versions: [0, 5],
  operations: ["syncGroup"],
  async handle(request, context) {
    const { broker, version } = context;
    const { groupId, memberId, groupInstanceId: instanceId, assignments } = request;
    const { protocolType, protocolName: protocol, generationId: generation } = request;
    const lacksProtocol = protocolType === null || protocol === null;
    if (version >= protocolSince && lacksProtocol)
      return { ...outcomeOf(missingProtocol), ...noAssignment };
    if (groupId === "") {
      return { ...outcomeOf(refuseEmptyGroupId(context, "read")), ...noAssignment };
    }
    const reply = await broker.syncGroup(
      {
        kind: "syncGroup",
        groupId,
        memberId,
        instanceId,
        generation,
        protocolType,
        protocol,
        assignments,
      },
      context,
    );
    if (isFailure(reply)) return { ...outcomeOf(reply), ...noAssignment };
    return { errorCode: 0, ...reply, protocolName: reply.protocol };
  },
});

const protocolSince = 5;
const missingProtocol = failure(
  "INCONSISTENT_GROUP_PROTOCOL",
  "The protocol type and name are required",
);
const noAssignment = { assignment: new Uint8Array(0) };
