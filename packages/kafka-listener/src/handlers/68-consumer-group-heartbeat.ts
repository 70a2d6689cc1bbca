import { type Failure, failure, isFailure } from "@sordini/base";
import { excludeInternalTopics } from "@sordini/broker";
import { groupResource } from "@sordini/metadata";
import { apis, type RequestOf } from "@sordini/wire";
import { denialOf } from "../translate/denials.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/**
 * ConsumerGroupHeartbeat v0-1 is the only membership request of the consumer protocol (KIP-848).
 * Since v1 the client generates its member id and may subscribe by a pattern.
 */
export const consumerGroupHeartbeat = handler({
  api: apis.consumerGroupHeartbeat,
  versions: [0, 1],
  operations: ["consumerHeartbeat"],
  async handle(request, context) {
    const { broker, version, member } = context;
    const { topicPartitions: owned, rebalanceTimeoutMs, preferred, ...fields } = request;
    const pattern = request.subscribedTopicRegex;
    const refused = member.ended ?? checkNotEmpty(request, version);
    if (refused !== null) {
      const denial = denialOf(context, "read", groupResource(request.groupId));
      return { ...noMember, ...outcomeOf(denial ?? refused) };
    }
    const command = {
      kind: "consumerHeartbeat" as const,
      ...fields,
      owned,
      preferred: preferred ?? [],
      subscribedTopicRegex: member.isBound && pattern ? excludeInternalTopics(pattern) : pattern,
      rebalanceTimeoutMs: rebalanceTimeoutMs < 0 ? null : rebalanceTimeoutMs,
    };
    member.onHeartbeat();
    const reply = await broker.consumerHeartbeat(command, context);
    if (isFailure(reply)) return { ...noMember, ...outcomeOf(reply) };
    const { memberId, memberEpoch, heartbeatIntervalMs, assignment } = reply;
    const topicPartitions = assignment?.map((each) => ({
      ...each,
      name: broker.metadata.topicName(each.topicId) ?? "",
    }));
    return {
      errorCode: 0,
      memberId,
      memberEpoch,
      // A member that has left sends no more heartbeats.
      heartbeatIntervalMs: memberEpoch < 0 ? 0 : heartbeatIntervalMs,
      assignment: topicPartitions === undefined ? null : { topicPartitions },
      isSettled: member.isSettled,
    };
  },
});

const ownIdsSince = 1;
const noMember = { memberEpoch: 0, heartbeatIntervalMs: 0 };

/**
 * Rejects empty ids, because a client must send null for an id that it does not have. Before v1 the
 * member id may be empty.
 */
function checkNotEmpty(
  request: RequestOf<typeof apis.consumerGroupHeartbeat>,
  version: number,
): Failure | null {
  const fields = ["groupId", "instanceId", "rackId"] as const;
  const required = version >= ownIdsSince ? ([...fields, "memberId"] as const) : fields;
  const empty = required.find((field) => request[field] === "");
  return empty === undefined ? null : failure("INVALID_REQUEST", `${empty} must not be empty`);
}
