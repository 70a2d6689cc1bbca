import { refuseEmptyGroupId } from "../translate/group-id.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { apis } from "@sordini/wire";
import { handler } from "./handler.ts";

/** Heartbeat v0-4 keeps a member in its group, and tells it when it must rejoin. */
export const heartbeat = handler({
  api: apis.heartbeat,
  versions: [0, 4],
  operations: ["heartbeat"],
  async handle(request, context) {
    const { broker } = context;
    const { groupId, memberId, generationId: generation, groupInstanceId: instanceId } = request;
    if (groupId === "") return outcomeOf(refuseEmptyGroupId(context, "read"));
    const command = { kind: "heartbeat", groupId, memberId, instanceId, generation } as const;
    return outcomeOf(await broker.heartbeat(command, context));
  },
});
