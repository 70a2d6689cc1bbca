import type { Brokers } from "../cluster/brokers.ts";
import { callAt, requireSordini } from "../cluster/calls.ts";
import { surveyCallMs } from "../limits.ts";
import type { BrokerDescription } from "../types/admin.ts";
import type { BrokerObjectStore } from "../types/health-admin.ts";
import { settled } from "./items.ts";

/** Reads the state of one broker's uploads. Does not retry: a failure is part of the result. */
export async function describeObjectStore(
  brokers: Brokers,
  { nodeId, host, port }: BrokerDescription,
  request: { readonly topic: string | null },
): Promise<BrokerObjectStore> {
  await requireSordini(brokers, "describeObjectStore");
  const call = { name: "describeObjectStore", request, timeoutMs: surveyCallMs } as const;
  const response = await settled(`broker ${nodeId}`, callAt(brokers, { host, port }, call));
  if (response.error === null) return { nodeId, ...response.value, error: null };
  return { nodeId, status: null, partitions: [], error: response.error };
}
