import { type EpochEnd, errorCode, type Failure, isFailure } from "@sordini/base";
import type { EpochPartition } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { runForPartitions, topicIdOf } from "../translate/topic-ids.ts";
import { type Context, handler } from "./handler.ts";

type Topic = RequestOf<typeof apis.offsetForLeaderEpoch>["topics"][number];

/**
 * OffsetForLeaderEpoch v2-4 returns the end offset of a leader epoch. A consumer uses it to detect
 * that an unclean election has truncated records that it already read (KIP-320).
 */
export const offsetForLeaderEpoch = handler({
  api: apis.offsetForLeaderEpoch,
  versions: [2, 4],
  operations: ["findEpochEnds"],
  topicsOf: ({ topics }) =>
    topics.map(({ topic, partitions }) => ({
      name: topic,
      partitions: partitions.map(({ partition }) => partition),
    })),
  async handle({ topics }, context) {
    const results = await runForPartitions(
      topics.flatMap((topic) => toPartitions(topic, context)),
      (partitions: readonly EpochPartition[]) => context.broker.findEpochEnds(partitions, context),
    );
    return {
      topics: topics.map(({ topic, partitions }) => ({
        topic,
        partitions: partitions.map(({ partition }) => ({
          partition,
          ...resultFields(results.next().value),
        })),
      })),
    };
  },
});

function toPartitions({ topic, partitions }: Topic, context: Context) {
  const topicId = topicIdOf(context, { name: topic }, "describe");
  return partitions.map(
    ({ partition, currentLeaderEpoch, leaderEpoch }): EpochPartition | Failure =>
      typeof topicId === "string"
        ? { topicId, partition, leaderEpoch: currentLeaderEpoch, epoch: leaderEpoch }
        : topicId,
  );
}

function resultFields(result: EpochEnd | Failure) {
  if (isFailure<EpochEnd>(result)) return { errorCode: errorCode(result.error) };
  return { errorCode: 0, leaderEpoch: result.epoch, endOffset: result.end };
}
