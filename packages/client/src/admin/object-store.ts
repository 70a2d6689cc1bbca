import type { Brokers } from "../cluster/brokers.ts";
import { requireSordini } from "../cluster/calls.ts";
import type { BrokerDescription } from "../types/admin.ts";
import type { BrokerObjectStore } from "../types/health-admin.ts";
import { surveyCall } from "./survey.ts";

/** Reads the state of one broker's uploads. A failure is part of the result. */
export async function describeObjectStore(
  brokers: Brokers,
  { nodeId, host, port }: BrokerDescription,
  request: { readonly topic: string | null },
): Promise<BrokerObjectStore> {
  await requireSordini(brokers, "describeObjectStore");
  const call = { name: "describeObjectStore", request } as const;
  const response = await surveyCall(brokers, { host, port }, call);
  if (response.error === null) return { nodeId, ...response.value, error: null };
  return { nodeId, status: null, partitions: [], error: response.error };
}
