import type { Brokers } from "../cluster/brokers.ts";
import { requireSordini } from "../cluster/calls.ts";
import type { BrokerDescription } from "../types/admin.ts";
import type { BrokerConnections } from "../types/connection-admin.ts";
import { surveyCall } from "./survey.ts";

/** Lists one broker's connections. A failure is part of the result. */
export async function listConnections(
  brokers: Brokers,
  { nodeId, host, port }: BrokerDescription,
  request: { readonly plaintextOnly: boolean },
): Promise<BrokerConnections> {
  await requireSordini(brokers, "listConnections");
  const call = { name: "listConnections", request } as const;
  const response = await surveyCall(brokers, { host, port }, call);
  if (response.error !== null) {
    return { nodeId, connections: [], omittedCount: 0, error: response.error };
  }
  return { nodeId, ...response.value, error: null };
}
