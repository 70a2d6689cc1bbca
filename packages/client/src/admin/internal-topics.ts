import { clientService } from "@sordini/rpc";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { attemptTimeoutMsMax } from "../limits.ts";
import type { TopicPartition } from "../types/topic.ts";

/** Returns the partitions of a coordinator's topic, or none if that topic does not exist yet. */
export async function internalPartitions(
  { brokers, wait }: LeadersContext,
  topic: string,
): Promise<TopicPartition[]> {
  const options = { attemptMs: attemptTimeoutMsMax, onFailed: wait?.failed.bind(wait) };
  const { topics } = await brokers.call(clientService.getMetadata, { topics: [topic] }, options);
  return (topics[0]?.partitions ?? []).map(({ partition }) => ({ topic, partition }));
}
