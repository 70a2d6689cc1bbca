import { adminService } from "@sordini/rpc";
import type { Brokers } from "../cluster/brokers.ts";
import { attemptTimeoutMsMax } from "../limits.ts";
import type { BrokerDescription, BrokerLogDirs } from "../types/admin.ts";
import { settled } from "./items.ts";
import { sortPartitions } from "../cluster/topic-partitions.ts";

/** Describes one broker's log directories. Does not retry: a failure is part of the result. */
export async function describeLogDirs(
  brokers: Brokers,
  { nodeId, host, port }: Pick<BrokerDescription, "nodeId" | "host" | "port">,
  timeoutMs = 5 * attemptTimeoutMsMax,
): Promise<BrokerLogDirs> {
  const ms = Math.min(timeoutMs, brokers.requestTimeoutMs);
  const call = { method: adminService.describeLogDirs, request: {}, ms };
  const response = await settled(`broker ${nodeId}`, brokers.callAtLeader({ host, port }, call));
  if (response.error !== null) return { nodeId, logDirs: [], error: response.error };
  const logDirs = response.value.logDirs.map(
    ({ path, online, totalBytes, usableBytes, replicas }) => ({
      path,
      online,
      totalBytes: totalBytes > 0 ? totalBytes : null,
      usableBytes: totalBytes > 0 ? usableBytes : null,
      replicas: sortPartitions(replicas).map(({ topic, partition, sizeBytes }) => {
        return { topic, partition, sizeBytes };
      }),
    }),
  );
  return { nodeId, logDirs, error: null };
}
