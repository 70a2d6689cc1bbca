import { type Failure, failure, isFailure } from "@sordini/base";
import type { DeletedTopic, DeleteTopicFailure } from "@sordini/metadata";
import { apis, type RequestOf, zeroUuid } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { submit } from "../translate/submit.ts";
import { uniqueBy } from "../translate/unique.ts";
import { handler } from "./handler.ts";

type DeleteTopicsRequest = RequestOf<typeof apis.deleteTopics>;
type Asked = DeleteTopicsRequest["topics"][number];

/** DeleteTopics v1-6: by name, since v6 also by id. Each topic goes or has its own error. */
export const deleteTopics = handler({
  api: apis.deleteTopics,
  versions: [1, 6],
  async handle(request, context) {
    const asked = askedOf(request, context.version);
    const unclear = asked.filter(isUnclear);
    const clear = asked.filter((each) => !isUnclear(each));
    const names = clear.flatMap(({ name }) => name ?? []);
    const topicIds = clear.flatMap(({ name, topicId }) => (name === null ? topicId : []));
    const command = { kind: "deleteTopics", names, topicIds } as const;
    const reply = await submit(context, command, request.timeoutMs);
    const results = isFailure(reply) ? clear.map((each) => ({ ...each, ...reply })) : reply.topics;
    const refused = unclear.map((each) => ({ ...each, ...nameOrId }));
    const responses = [...results, ...refused].map(toResponse);
    return {
      responses: uniqueBy(responses, (each) => `${each.errorCode} ${each.topicId} ${each.name}`),
    };
  },
});

const byIdSince = 6;

function askedOf({ topics, topicNames }: DeleteTopicsRequest, version: number): readonly Asked[] {
  if (version >= byIdSince) return topics;
  return topicNames.map((name) => ({ name, topicId: zeroUuid }));
}

/** Nobody can tell which one is meant: nothing is deleted. */
function isUnclear({ name, topicId }: Asked): boolean {
  return (name === null) === (topicId === zeroUuid);
}

const nameOrId: Failure = failure("INVALID_REQUEST", "give a topic's name or its id, not both");

function toResponse(result: DeletedTopic | DeleteTopicFailure) {
  const { name, topicId } = result;
  return { name, topicId: topicId ?? zeroUuid, ...outcomeOf(result) };
}
