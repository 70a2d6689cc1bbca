import { type Failure, failure, isFailure } from "@sordini/base";
import { apis, type RequestOf } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/**
 * ConsumerGroupHeartbeat v0-1: all that a member of a consumer group (KIP-848) says, and hears.
 * Since v1 its client makes its id, and it may subscribe by a pattern.
 */
export const consumerGroupHeartbeat = handler({
  api: apis.consumerGroupHeartbeat,
  versions: [0, 1],
  async handle(request, { caller, groupCalls, version }) {
    const { topicPartitions: owned, rebalanceTimeoutMs, ...asked } = request;
    const refused = checkNotEmpty(request, version);
    if (refused !== null) return { ...nothing, ...outcomeOf(refused) };
    const command = {
      ...({ kind: "consumerHeartbeat", ...asked, owned } as const),
      rebalanceTimeoutMs: rebalanceTimeoutMs < 0 ? null : rebalanceTimeoutMs,
    };
    const reply = await groupCalls.submit(command, caller);
    if (isFailure(reply)) return { ...nothing, ...outcomeOf(reply) };
    const { memberId, memberEpoch, heartbeatIntervalMs, assignment } = reply;
    return {
      errorCode: 0,
      memberId,
      memberEpoch,
      // A member that has left sends no more heartbeats.
      heartbeatIntervalMs: memberEpoch < 0 ? 0 : heartbeatIntervalMs,
      assignment: assignment === null ? null : { topicPartitions: assignment },
    };
  },
});

const ownIdsSince = 1;
const nothing = { memberEpoch: 0, heartbeatIntervalMs: 0 };

/** A client sends null for an id that it does not have. Before v1 it may lack a member id. */
function checkNotEmpty(
  request: RequestOf<typeof apis.consumerGroupHeartbeat>,
  version: number,
): Failure | null {
  const fields = ["groupId", "instanceId", "rackId"] as const;
  const required = version >= ownIdsSince ? ([...fields, "memberId"] as const) : fields;
  const empty = required.find((field) => request[field] === "");
  return empty === undefined ? null : failure("INVALID_REQUEST", `${empty} must not be empty`);
}
