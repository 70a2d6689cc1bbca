import { type Failure, failure, isFailure } from "@sordini/base";
import type { DeletedTopic, DeleteTopicFailure } from "@sordini/metadata";
import { apis, type RequestOf, zeroUuid } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { withTimeout } from "../translate/timeouts.ts";
import { uniqueBy } from "../translate/unique.ts";
import { type Context, handler } from "./handler.ts";

type DeleteTopicsRequest = RequestOf<typeof apis.deleteTopics>;
type Topic = DeleteTopicsRequest["topics"][number];

/**
 * DeleteTopics v1-6 deletes topics by name, and since v6 also by id. Each topic succeeds or fails
 * on its own.
 */
export const deleteTopics = handler({
  api: apis.deleteTopics,
  versions: [1, 6],
  operations: ["deleteTopics"],
  async handle(request, context) {
    const topics = topicsOf(request, context.version);
    const ambiguous = topics.filter(isAmbiguous);
    const valid = topics.filter((each) => !isAmbiguous(each));
    const names = valid.flatMap(({ name }) => name ?? []);
    const topicIds = valid.flatMap(({ name, topicId }) => (name === null ? topicId : []));
    const command = { kind: "deleteTopics", names, topicIds } as const;
    const reply = await context.broker.deleteTopics(command, {
      ...withTimeout(context, request.timeoutMs),
      predatesQuotaErrors: context.version < quotaErrorsSince,
    });
    const results = isFailure(reply) ? valid.map((each) => ({ ...each, ...reply })) : reply.topics;
    const refused = ambiguous.map((each) => ({ ...each, ...nameOrId }));
    const responses = [...results, ...refused].map((each) => toResponse(each, context));
    return {
      responses: uniqueBy(responses, (each) => `${each.errorCode} ${each.topicId} ${each.name}`),
    };
  },
});

/** The first version whose clients understand THROTTLING_QUOTA_EXCEEDED (KIP-599). */
const quotaErrorsSince = 5;

const byIdSince = 6;

function topicsOf({ topics, topicNames }: DeleteTopicsRequest, version: number): readonly Topic[] {
  if (version >= byIdSince) return topics;
  return topicNames.map((name) => ({ name, topicId: zeroUuid }));
}

/** An entry must have either a name or an id. Otherwise it deletes nothing. */
function isAmbiguous({ name, topicId }: Topic): boolean {
  return (name === null) === (topicId === zeroUuid);
}

const nameOrId: Failure = failure("INVALID_REQUEST", "Give a topic's name or its id, not both");

function toResponse(result: DeletedTopic | DeleteTopicFailure, context: Context) {
  const { topicId } = result;
  const isDenied = "error" in result && result.error === "TOPIC_AUTHORIZATION_FAILED";
  const name = result.name ?? (isDenied ? visibleNameOf(topicId ?? zeroUuid, context) : null);
  // Kafka's clients ignore a message without an error code, and the SDK passes it on.
  const warning = "warning" in result && { errorMessage: result.warning };
  return { name, topicId: topicId ?? zeroUuid, ...outcomeOf(result), ...warning };
}

/** Returns the name of a topic if the caller may describe it. */
function visibleNameOf(topicId: string, { broker, caller }: Context): string | null {
  const name = broker.metadata.topicName(topicId);
  if (name === undefined) return null;
  return broker.isAllowed(caller, "describe", { type: "topic", name }) ? name : null;
}
