import { isFailure } from "@sordini/base";
import type { ActiveProducer } from "@sordini/broker";
import { checkTopicName } from "@sordini/metadata";
import { apis } from "@sordini/wire";
import { topicIdOf } from "../translate/failures.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { type Context, handler } from "./handler.ts";

/**
 * DescribeProducers v0: the idempotent producers that a partition remembers.
 *
 * Transactions are not supported yet, so their fields are -1.
 */
export const describeProducers = handler({
  api: apis.describeProducers,
  versions: [0, 0],
  topicsOf: ({ topics }) =>
    topics.map(({ name, partitionIndexes }) => ({ name, partitions: partitionIndexes })),
  handle: async ({ topics }, context) => ({
    topics: await Promise.all(
      topics.map(async ({ name, partitionIndexes }) => ({
        name,
        partitions: await Promise.all(
          partitionIndexes.map((partition) => describe(name, partition, context)),
        ),
      })),
    ),
  }),
});

async function describe(name: string, partition: number, { broker, caller }: Context) {
  const topicId = checkTopicName(name) ?? topicIdOf(broker, { name, topicId: "" });
  const found =
    typeof topicId === "string"
      ? await broker.producersOf({ topicId, partition }, caller)
      : topicId;
  const producers = isFailure<readonly ActiveProducer[]>(found) ? [] : found;
  return {
    partitionIndex: partition,
    ...outcomeOf(found),
    activeProducers: producers.map((producer) => ({ ...producer, coordinatorEpoch: -1 })),
  };
}
