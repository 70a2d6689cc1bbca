import { isFailure } from "@sordini/base";
import type { CreatedTopic, DescribedConfig, NamedFailure, NewTopic } from "@sordini/metadata";
import { apis, type RequestOf } from "@sordini/wire";
import { toConfigEntry } from "../translate/configs.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { submit } from "../translate/submit.ts";
import { type Context, handler } from "./handler.ts";

type Topic = RequestOf<typeof apis.createTopics>["topics"][number];

/**
 * CreateTopics v2-7: each topic is created or has its own error; with `validateOnly` all is checked
 * and nothing done. Answered once this broker knows the topics, so that who goes on with it finds
 * them, and with (v5+) the settings that are in force for them.
 */
export const createTopics = handler({
  api: apis.createTopics,
  versions: [2, 7],
  async handle({ topics, timeoutMs, validateOnly }, context) {
    const command = { kind: "createTopics", validateOnly, topics: topics.map(toNewTopic) } as const;
    const reply = await submit(context, command, timeoutMs);
    if (isFailure(reply)) {
      return { topics: topics.map(({ name }) => ({ name, ...outcomeOf(reply) })) };
    }
    return { topics: reply.topics.map((each) => toResult(each, context)) };
  },
});

function toNewTopic({ name, numPartitions, replicationFactor, ...topic }: Topic): NewTopic {
  return {
    ...{ name, partitions: numPartitions, replicationFactor },
    assignments: topic.assignments.map(({ partitionIndex: partition, brokerIds: replicas }) => ({
      ...{ partition, replicas },
    })),
    configs: topic.configs.map(({ name: key, value }) => ({ key, value })),
  };
}

function toResult(result: CreatedTopic | NamedFailure, { broker }: Context) {
  const { name } = result;
  if (isFailure<CreatedTopic>(result)) return { name, ...outcomeOf(result) };
  const { topicId, partitions: numPartitions, replicationFactor } = result;
  const id = topicId === null ? {} : { topicId };
  const described = broker.metadata.configsOf({ type: "topic", name });
  const configs = isFailure<readonly DescribedConfig[]>(described) ? [] : described;
  return {
    ...{ name, ...outcomeOf(result), ...id, numPartitions, replicationFactor },
    configs: configs.map(toConfigEntry),
  };
}
