import { emptyGroupId } from "../groups/group-id.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { apis } from "@sordini/wire";
import { handler } from "./handler.ts";

/** Heartbeat v0-4: a member is alive, and hears whether it has to join again. */
export const heartbeat = handler({
  api: apis.heartbeat,
  versions: [0, 4],
  async handle(request, { caller, groupCalls }) {
    const { groupId, memberId, generationId: generation, groupInstanceId: instanceId } = request;
    if (groupId === "") return outcomeOf(emptyGroupId);
    const command = { kind: "heartbeat", groupId, memberId, instanceId, generation } as const;
    return outcomeOf(await groupCalls.submit(command, caller));
  },
});
