import { apis } from "@sordini/wire";
import { callLeaders, type LeadersContext, type RoutedQuery } from "../cluster/leader-calls.ts";
import { indexByPartition, partitionName } from "../cluster/topic-partitions.ts";
import { checkNumbers } from "../options.ts";
import type { Address } from "../runtime/address.ts";
import type { ListedOffset } from "../types/admin.ts";
import type { TopicPartition } from "../types/topic.ts";

/** Returns each log's latest epoch that is at most `endOfEpoch`, with its end offset (KIP-320). */
export function listEpochEnds(
  context: LeadersContext,
  partitions: readonly TopicPartition[],
  endOfEpoch: number,
): Promise<ListedOffset[]> {
  checkNumbers({ endOfEpoch }, { endOfEpoch: 0 });
  const send = async (
    address: Address,
    routed: readonly RoutedQuery<TopicPartition>[],
    timeoutMs: number,
  ) => {
    const topics = [...Map.groupBy(routed, ({ query }) => query.topic)].map(([topic, ofTopic]) => ({
      topic,
      partitions: ofTopic.map(({ query: { partition }, leaderEpoch: currentLeaderEpoch }) => {
        return { partition, currentLeaderEpoch, leaderEpoch: endOfEpoch };
      }),
    }));
    const response = await context.brokers.connections.request(address, {
      api: apis.offsetForLeaderEpoch,
      body: { replicaId: -1, topics },
      timeoutMs,
    });
    const ends = indexByPartition(
      response.topics.flatMap((each) =>
        each.partitions.map((end) => ({ ...end, topic: each.topic })),
      ),
    );
    return routed.map(({ query }) => ends.get(partitionName(query)));
  };
  return callLeaders(context, partitions, {
    send,
    toResult: (_, { topic, partition, endOffset, leaderEpoch }) => {
      const offset = endOffset < 0 ? null : endOffset;
      return { topic, partition, offset, timestampMs: null, leaderEpoch };
    },
    onError: (_, error) => {
      throw error;
    },
  });
}
