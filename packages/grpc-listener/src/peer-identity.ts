import { nodeResourcesMax } from "@sordini/rpc";
import { type Failure, failure, isUuid, type NodeId, quoted, type Uuid } from "@sordini/base";

// Who the other side of a stream between nodes is. Every hello passes here before anything else of
// its stream is looked at: that of a controller, of a follower, and a broker's registration. So
// this is where a certificate will be held against what a peer says of itself (docs/adr/0021);
// whether the metadata or the Raft log knows such a peer is for their cores to say.

/** What a peer says of itself, and whom it believes to talk to. */
export interface PeerHello {
  readonly clusterId: string;
  readonly nodeId: number;
  readonly directoryIds: readonly string[];
  /** Null where whoever answers is meant. */
  readonly toNodeId: number | null;
}

export interface PeerIdentity {
  readonly nodeId: NodeId;
  readonly directoryIds: readonly Uuid[];
}

/** This node; an id that is null is for the core to compare. */
export interface Addressee {
  readonly clusterId: string | null;
  readonly nodeId: number | null;
}

/** The peer that the hello names, or why it cannot be one of ours. */
export function identifyPeer(hello: PeerHello, self: Addressee): PeerIdentity | Failure {
  const { clusterId, nodeId, directoryIds, toNodeId } = hello;
  if (self.clusterId !== null && clusterId !== self.clusterId) {
    const what = `this is cluster ${self.clusterId}, the sender is of ${quoted(clusterId)}`;
    return failure("INCONSISTENT_CLUSTER_ID", what);
  }
  if (toNodeId !== null && self.nodeId !== null && toNodeId !== self.nodeId) {
    const what = `this is node ${self.nodeId}; the sender looks for node ${toNodeId}`;
    return failure("INVALID_REQUEST", what);
  }
  if (!Number.isSafeInteger(nodeId) || nodeId < 0) {
    return failure("INVALID_REQUEST", `a node id is 0 or more, found ${nodeId}`);
  }
  if (directoryIds.length === 0 || directoryIds.length > nodeResourcesMax) {
    const what = `a node has 1 to ${nodeResourcesMax} directories, found ${directoryIds.length}`;
    return failure("INVALID_REQUEST", what);
  }
  const wrong = directoryIds.find((directoryId) => !isUuid(directoryId));
  if (wrong === undefined) return { nodeId, directoryIds };
  const what = `a directory id is a uuid of 22 base64url characters, found ${quoted(wrong)}`;
  return failure("INVALID_REQUEST", what);
}
