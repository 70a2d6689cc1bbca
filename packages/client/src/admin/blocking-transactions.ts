import { apis } from "@sordini/wire";
import { callLeaders, type LeadersContext, uniquePartitions } from "../cluster/leader-calls.ts";
import {
  flattenTopics,
  groupByTopic,
  indexByPartition,
  partitionName,
} from "../cluster/topic-partitions.ts";
import type { TopicPartition } from "../types/topic.ts";
import { settled } from "./items.ts";
import { listTransactions } from "./transactions.ts";

/**
 * Returns a lookup of the transactional id that holds back a partition's last stable offset. It
 * returns null if that id is unknown, which the result reports: the user may not read the topic or
 * describe the id, a broker did not respond, or no coordinator knows the transaction any longer.
 */
export async function findBlockingTransactions(
  context: LeadersContext,
  blocked: readonly TopicPartition[],
): Promise<(partition: TopicPartition) => string | null> {
  if (blocked.length === 0) return () => null;
  const states = ["Ongoing", "PrepareCommit", "PrepareAbort"] as const;
  const [producers, listed] = await Promise.all([
    findFirstOpenProducers(context, uniquePartitions(blocked)),
    settled("transactions", listTransactions(context, { states })),
  ]);
  const open = listed.error === null ? listed.value : [];
  const ids = new Map(open.map((each) => [each.producerId, each.transactionalId]));
  return (partition) => ids.get(producers.get(partitionName(partition)) ?? -1) ?? null;
}

/** Maps each partition's name to the producer whose open transaction begins first in it. */
async function findFirstOpenProducers(
  context: LeadersContext,
  partitions: readonly TopicPartition[],
): Promise<Map<string, number | undefined>> {
  const entries = await callLeaders(context, partitions, {
    async send(address, routed, timeoutMs) {
      const queries = routed.map(({ query }) => query);
      const topics = groupByTopic(queries, () => ({})).map((topic) => ({
        name: topic.name,
        partitionIndexes: topic.partitions.map(({ partitionIndex }) => partitionIndex),
      }));
      const request = { api: apis.describeProducers, body: { topics }, timeoutMs };
      const response = await context.brokers.connections.request(address, request);
      const results = indexByPartition(flattenTopics(response.topics));
      return queries.map((query) => results.get(partitionName(query)));
    },
    toResult({ query }, { activeProducers }): [string, number | undefined] {
      const [first] = activeProducers
        .filter(({ currentTxnStartOffset }) => currentTxnStartOffset >= 0)
        .sort((a, b) => a.currentTxnStartOffset - b.currentTxnStartOffset);
      return [partitionName(query), first?.producerId];
    },
    onError: (query): [string, undefined] => [partitionName(query), undefined],
  });
  return new Map(entries);
}
