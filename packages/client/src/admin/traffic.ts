import type { Brokers } from "../cluster/brokers.ts";
import { callAt, requireSordini } from "../cluster/calls.ts";
import { attemptTimeoutMsMax } from "../limits.ts";
import type { BrokerDescription } from "../types/admin.ts";
import type { BrokerTraffic } from "../types/traffic-admin.ts";
import { settled } from "./items.ts";

/** Reads one broker's counters. Does not retry: a failure is part of the result. */
export async function describeTraffic(
  brokers: Brokers,
  { nodeId, host, port }: BrokerDescription,
  request: { readonly includeTopics: boolean },
): Promise<BrokerTraffic> {
  await requireSordini(brokers, "describeTraffic");
  const timeoutMs = Math.min(attemptTimeoutMsMax, brokers.requestTimeoutMs);
  const call = { name: "describeTraffic", request, timeoutMs } as const;
  const response = await settled(`broker ${nodeId}`, callAt(brokers, { host, port }, call));
  if (response.error !== null) return { nodeId, traffic: null, error: response.error };
  return { nodeId, traffic: response.value.sample, error: null };
}
