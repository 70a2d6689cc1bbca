import type { Brokers } from "../cluster/brokers.ts";
import { callAt, requireSordini } from "../cluster/calls.ts";
import { attemptTimeoutMsMax } from "../limits.ts";
import type { BrokerDescription } from "../types/admin.ts";
import type { BrokerConnections } from "../types/connection-admin.ts";
import { settled } from "./items.ts";

/** Lists one broker's connections. Does not retry: a failure is part of the result. */
export async function listConnections(
  brokers: Brokers,
  { nodeId, host, port }: BrokerDescription,
  request: { readonly plaintextOnly: boolean },
): Promise<BrokerConnections> {
  await requireSordini(brokers, "listConnections");
  const timeoutMs = Math.min(5 * attemptTimeoutMsMax, brokers.requestTimeoutMs);
  const call = { name: "listConnections", request, timeoutMs } as const;
  const response = await settled(`broker ${nodeId}`, callAt(brokers, { host, port }, call));
  if (response.error !== null) {
    return { nodeId, connections: [], omittedCount: 0, error: response.error };
  }
  return { nodeId, ...response.value, error: null };
}
