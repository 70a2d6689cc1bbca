import { isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/** ShareGroupHeartbeat v1 joins, stays in or leaves a share group (KIP-932). */
export const shareGroupHeartbeat = handler({
  api: apis.shareGroupHeartbeat,
  versions: [1, 1],
  operations: ["shareHeartbeat"],
  async handle(request, context) {
    const command = { kind: "shareHeartbeat", ...request } as const;
    const reply = await context.broker.shareHeartbeat(command, context);
    if (isFailure(reply)) return { memberEpoch: 0, heartbeatIntervalMs: 0, ...outcomeOf(reply) };
    const { memberEpoch, heartbeatIntervalMs, assignment } = reply;
    return {
      errorCode: 0,
      memberId: request.memberId,
      memberEpoch,
      heartbeatIntervalMs,
      assignment: assignment && { topicPartitions: assignment },
    };
  },
});
