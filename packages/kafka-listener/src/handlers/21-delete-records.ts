import { type Failure, isFailure } from "@sordini/base";
import type { DeletedRecords, DeleteRecordsPartition } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { withTimeout } from "../translate/timeouts.ts";
import { runForPartitions, topicIdOf } from "../translate/topic-ids.ts";
import { type Context, handler } from "./handler.ts";
import { outcomeOf } from "../translate/outcome.ts";

type Topic = RequestOf<typeof apis.deleteRecords>["topics"][number];

/**
 * DeleteRecords v0-2 deletes the records below an offset; -1 means the high watermark. It responds
 * when every replica that may become the leader has deleted them.
 */
export const deleteRecords = handler({
  api: apis.deleteRecords,
  versions: [0, 2],
  operations: ["deleteRecords"],
  topicsOf: ({ topics }) =>
    topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => partitionIndex),
    })),
  async handle({ topics, timeoutMs }, context) {
    const results = await runForPartitions(
      topics.flatMap((topic) => toPartitions(topic, context)),
      (partitions: readonly DeleteRecordsPartition[]) =>
        context.broker.deleteRecords(partitions, withTimeout(context, timeoutMs)),
    );
    return {
      topics: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) => ({
          partitionIndex,
          ...resultFields(results.next().value),
        })),
      })),
    };
  },
});

function toPartitions({ name, partitions }: Topic, context: Context) {
  const idOfName = topicIdOf(context, { name }, "delete");
  return partitions.map((requested): DeleteRecordsPartition | Failure => {
    const { partitionIndex: partition, offset: beforeOffset, leaderEpoch = -1 } = requested;
    const topicId = requested.topicId || idOfName;
    return typeof topicId === "string"
      ? { topicId, partition, leaderEpoch, beforeOffset }
      : topicId;
  });
}

function resultFields(result: DeletedRecords) {
  if (!isFailure(result)) return { errorCode: 0, lowWatermark: result.lowWatermark };
  return { ...outcomeOf(result), lowWatermark: -1 };
}
