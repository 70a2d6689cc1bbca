import type { NodeId, Uuid } from "@sordini/base";
import type { Endpoint } from "@sordini/broker";
import { nodeService } from "@sordini/rpc";
import { callOnce } from "./call-once.ts";

/** What a listener is for: clients and replicas, or the controllers' business. */
export type NodeRole = "broker" | "controller";

export interface NodeIdentity {
  readonly nodeId: NodeId;
  readonly role: NodeRole;
  /** Null: the node is new, and nobody has told it yet. */
  readonly clusterId: Uuid | null;
}

/** Asks who answers at `endpoint`. Rejects with grpc-js's ServiceError when nobody does. */
export async function identify(
  endpoint: Endpoint,
  timeoutMs: number,
): Promise<NodeIdentity & { readonly offlineLogDirs: readonly string[] }> {
  const { identify: method } = nodeService;
  const answer = await callOnce(endpoint, { method, request: {}, timeoutMs });
  const { nodeId, clusterId, role, offlineLogDirs } = answer;
  return {
    nodeId,
    clusterId: clusterId === "" ? null : clusterId,
    role: role === "controller" ? role : "broker",
    offlineLogDirs,
  };
}
