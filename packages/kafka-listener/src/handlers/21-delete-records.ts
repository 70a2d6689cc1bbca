import { errorCode, type Failure, isFailure } from "@sordini/base";
import type { DeletedRecords, DeleteRecordsPartition, PartitionFailure } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { topicIdOf } from "../translate/failures.ts";
import { timeLimit } from "../translate/submit.ts";
import { type Context, handler } from "./handler.ts";

type Topic = RequestOf<typeof apis.deleteRecords>["topics"][number];

/**
 * DeleteRecords v0-2: what lies below an offset goes for good, on every replica that may lead,
 * before it is answered. -1 means all that is committed.
 */
export const deleteRecords = handler({
  api: apis.deleteRecords,
  versions: [0, 2],
  topicsOf: ({ topics }) =>
    topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => partitionIndex),
    })),
  async handle({ topics, timeoutMs }, context) {
    const { broker, caller } = context;
    const asked = topics.flatMap((topic) => toPartitions(topic, context));
    const known = asked.filter((each) => "topicId" in each);
    const call = { caller, timeoutMs: timeLimit(timeoutMs) };
    const deleted = (await broker.deleteRecords(known, call)).values();
    const results = asked.map((each) =>
      isFailure<DeleteRecordsPartition>(each) ? each : (deleted.next().value as DeletedRecords),
    );
    return { topics: toTopics(topics, results) };
  },
});

function toPartitions({ name, partitions }: Topic, { broker }: Context) {
  const topicId = topicIdOf(broker, { name, topicId: "" });
  return partitions.map(
    ({ partitionIndex: partition, offset }): DeleteRecordsPartition | Failure =>
      typeof topicId === "string"
        ? { topicId, partition, leaderEpoch: -1, beforeOffset: offset }
        : topicId,
  );
}

function toTopics(topics: readonly Topic[], results: readonly DeletedRecords[]) {
  const next = results.values();
  return topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex }) => {
      return { partitionIndex, ...resultFields(next.next().value as DeletedRecords) };
    }),
  }));
}

function resultFields(result: DeletedRecords | PartitionFailure) {
  if (!isFailure(result)) return { errorCode: 0, lowWatermark: result.lowWatermark };
  return { errorCode: errorCode(result.error), lowWatermark: -1 };
}
