import type { NodeId, Uuid } from "@sordini/base";
import type { Endpoint } from "@sordini/broker";
import { nodeService, type OpenChannelOptions } from "./rpc/index.ts";
import { callOnce } from "./call-once.ts";

/** The role that a listener belongs to. */
export type NodeRole = "broker" | "controller";

export interface NodeIdentity {
  readonly nodeId: NodeId;
  readonly role: NodeRole;
  /** Null if the node is new and has not learned its cluster id yet. */
  readonly clusterId: Uuid | null;
}

/** Returns the identity of the node at `endpoint`. Rejects with grpc-js's ServiceError. */
export async function identify(
  endpoint: Endpoint,
  timeoutMs: number,
  channel: OpenChannelOptions,
): Promise<NodeIdentity & { readonly offlineLogDirs: readonly string[] }> {
  const { identify: method } = nodeService;
  const response = await callOnce(endpoint, { method, request: {}, timeoutMs }, channel);
  const { nodeId, clusterId, role, offlineLogDirs } = response;
  return {
    nodeId,
    clusterId: clusterId === "" ? null : clusterId,
    role: role === "controller" ? role : "broker",
    offlineLogDirs,
  };
}
