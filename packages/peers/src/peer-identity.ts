import {
  type Failure,
  failure,
  isUuid,
  type NodeId,
  nodeResourcesMax,
  quoted,
  type Uuid,
} from "@sordini/base";

// Identifies the other end of a stream between nodes. The hello of every controller and follower,
// and every broker registration, passes through here first (docs/design/requests.md#nodes). On a
// secure listener, the gate has already checked the declared id (declared-nodes.ts). The broker and
// the controller then decide whether the metadata or the Raft log knows that peer.

/** The identity that a peer declares, and the node that it expects to reach. */
export interface PeerHello {
  readonly clusterId: string;
  readonly nodeId: number;
  readonly directoryIds: readonly string[];
  /** Null if any node may respond. */
  readonly toNodeId: number | null;
}

export interface PeerIdentity {
  readonly nodeId: NodeId;
  readonly directoryIds: readonly Uuid[];
}

/** This node's identity. A null id is not checked here; the broker or the controller checks it. */
export interface Addressee {
  readonly clusterId: string | null;
  readonly nodeId: number | null;
}

/** Returns the peer that the hello names, or the reason why it is invalid. */
export function identifyPeer(hello: PeerHello, self: Addressee): PeerIdentity | Failure {
  const { clusterId, nodeId, directoryIds, toNodeId } = hello;
  if (self.clusterId !== null && clusterId !== self.clusterId) {
    const message = `This is cluster ${self.clusterId}, but the sender is in ${quoted(clusterId)}`;
    return failure("INCONSISTENT_CLUSTER_ID", message);
  }
  if (toNodeId !== null && self.nodeId !== null && toNodeId !== self.nodeId) {
    const message = `This is node ${self.nodeId}, but the sender expects node ${toNodeId}`;
    return failure("INVALID_REQUEST", message);
  }
  if (!Number.isSafeInteger(nodeId) || nodeId < 0) {
    return failure("INVALID_REQUEST", `A node id must be 0 or more, found ${nodeId}`);
  }
  if (directoryIds.length === 0 || directoryIds.length > nodeResourcesMax) {
    const { length } = directoryIds;
    const message = `A node must have 1 to ${nodeResourcesMax} directories, found ${length}`;
    return failure("INVALID_REQUEST", message);
  }
  const invalid = directoryIds.find((directoryId) => !isUuid(directoryId));
  if (invalid === undefined) return { nodeId, directoryIds };
  const message = `A directory id must be 22 base64url characters, found ${quoted(invalid)}`;
  return failure("INVALID_REQUEST", message);
}
