import { failure, isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { emptyGroupId } from "../groups/group-id.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/**
 * SyncGroup v0-5: a member asks what it is to read, and is told once the leader has said so; the
 * leader brings the parts of all. Since v5 both say by which protocol.
 */
export const syncGroup = handler({
  api: apis.syncGroup,
  versions: [0, 5],
  async handle(request, { caller, groupCalls, version }) {
    const { groupId, memberId, groupInstanceId: instanceId, assignments } = request;
    const { protocolType, protocolName: protocol, generationId: generation } = request;
    const isUnnamed = protocolType === null || protocol === null;
    if (version >= protocolSince && isUnnamed) return { ...outcomeOf(unnamed), ...nothing };
    if (groupId === "") return { ...outcomeOf(emptyGroupId), ...nothing };
    const reply = await groupCalls.submit(
      {
        ...({ kind: "syncGroup", groupId, memberId, instanceId, generation } as const),
        ...{ protocolType, protocol, assignments },
      },
      caller,
    );
    if (isFailure(reply)) return { ...outcomeOf(reply), ...nothing };
    return { errorCode: 0, ...reply, protocolName: reply.protocol };
  },
});

const protocolSince = 5;
const unnamed = failure("INCONSISTENT_GROUP_PROTOCOL", "a member says by which protocol it syncs");
const nothing = { assignment: new Uint8Array(0) };
