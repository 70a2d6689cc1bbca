import { type Failure, isFailure } from "@sordini/base";
import type { ActiveProducer } from "@sordini/broker";
import { checkTopicName, type PartitionRef, topicResource } from "@sordini/metadata";
import { apis, type RequestOf } from "@sordini/wire";
import { denialOf } from "../translate/denials.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { runForPartitions, topicIdOf } from "../translate/topic-ids.ts";
import { type Context, handler } from "./handler.ts";

type Topic = RequestOf<typeof apis.describeProducers>["topics"][number];

/** DescribeProducers v0 lists each partition's producers and their open transactions (KIP-664). */
export const describeProducers = handler({
  api: apis.describeProducers,
  versions: [0, 0],
  operations: ["describeProducers"],
  topicsOf: ({ topics }) =>
    topics.map(({ name, partitionIndexes }) => ({ name, partitions: partitionIndexes })),
  async handle({ topics }, context) {
    const results = await runForPartitions(
      topics.flatMap((topic) => toPartitions(topic, context)),
      (partitions: readonly PartitionRef[]) =>
        context.broker.describeProducers(partitions, context),
    );
    return {
      topics: topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((partitionIndex) => ({
          partitionIndex,
          ...resultFields(results.next().value),
        })),
      })),
    };
  },
});

function toPartitions({ name, partitionIndexes }: Topic, context: Context) {
  const invalid = checkTopicName(name);
  const topicId =
    invalid === null
      ? topicIdOf(context, { name }, "read")
      : (denialOf(context, "read", topicResource(name)) ?? invalid);
  return partitionIndexes.map((partition): PartitionRef | Failure =>
    typeof topicId === "string" ? { topicId, partition } : topicId,
  );
}

function resultFields(result: readonly ActiveProducer[] | Failure) {
  const producers = isFailure<readonly ActiveProducer[]>(result) ? [] : result;
  return {
    ...outcomeOf(result),
    activeProducers: producers.map(({ transactionStart, ...producer }) => ({
      ...producer,
      currentTxnStartOffset: transactionStart ?? -1,
    })),
  };
}
