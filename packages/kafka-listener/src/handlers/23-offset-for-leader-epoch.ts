import { type EpochEnd, errorCode, type Failure, isFailure } from "@sordini/base";
import type { PartitionFailure } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { topicIdOf } from "../translate/failures.ts";
import { type Context, handler } from "./handler.ts";

type Topic = RequestOf<typeof apis.offsetForLeaderEpoch>["topics"][number];
type Partition = Topic["partitions"][number];

/**
 * OffsetForLeaderEpoch v2-4: where an epoch ends, by which a reader finds out whether the records
 * that it was given are still there after an unclean election (KIP-320).
 */
export const offsetForLeaderEpoch = handler({
  api: apis.offsetForLeaderEpoch,
  versions: [2, 4],
  topicsOf: ({ topics }) =>
    topics.map(({ topic, partitions }) => ({
      name: topic,
      partitions: partitions.map(({ partition }) => partition),
    })),
  handle: ({ topics }, context) => ({
    topics: topics.map(({ topic, partitions }) => {
      const topicId = topicIdOf(context.broker, { name: topic, topicId: "" });
      return { topic, partitions: partitions.map((each) => toAnswer(each, topicId, context)) };
    }),
  }),
});

function toAnswer(
  { partition, currentLeaderEpoch, leaderEpoch: epoch }: Partition,
  topicId: string | Failure,
  { broker, caller }: Context,
) {
  const ended: EpochEnd | PartitionFailure =
    typeof topicId === "string"
      ? broker.endOfEpoch({ topicId, partition, leaderEpoch: currentLeaderEpoch, epoch }, caller)
      : topicId;
  if (isFailure<EpochEnd>(ended)) return { partition, errorCode: errorCode(ended.error) };
  return { partition, errorCode: 0, leaderEpoch: ended.epoch, endOffset: ended.end };
}
