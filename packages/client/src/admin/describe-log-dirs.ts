import { apis } from "@sordini/wire";
import type { Brokers } from "../cluster/brokers.ts";
import type { BrokerDescription, BrokerLogDirs } from "../types/cluster-admin.ts";
import { settled } from "./items.ts";
import { flattenTopics, sortPartitions } from "../cluster/topic-partitions.ts";
import { throwIfError } from "../cluster/coordinators.ts";
import { surveyBroker } from "./survey.ts";

/** Describes one broker's log directories. A failure is part of the result. */
export async function describeLogDirs(
  brokers: Brokers,
  { nodeId, host, port }: Pick<BrokerDescription, "nodeId" | "host" | "port">,
  workMs = 0,
): Promise<BrokerLogDirs> {
  const describe = async (ms: number) => {
    const timeoutMs = Math.min(ms + workMs, brokers.requestTimeoutMs);
    const request = { api: apis.describeLogDirs, body: { topics: null }, timeoutMs };
    return throwIfError(await brokers.connections.request({ host, port }, request));
  };
  const response = await settled(`broker ${nodeId}`, surveyBroker(brokers, describe));
  if (response.error !== null) return { nodeId, logDirs: [], error: response.error };
  const logDirs = response.value.results.map(
    ({ logDir, errorCode, totalBytes, usableBytes, topics }) => ({
      path: logDir,
      online: errorCode === 0,
      totalBytes: totalBytes > 0 ? totalBytes : null,
      usableBytes: totalBytes > 0 ? usableBytes : null,
      replicas: sortPartitions(flattenTopics(topics)).map(({ topic, partition, partitionSize }) => {
        return { topic, partition, sizeBytes: partitionSize };
      }),
    }),
  );
  return { nodeId, logDirs, error: null };
}
