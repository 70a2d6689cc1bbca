import type { ControllerAddress, Endpoint, Millis, NodeId } from "@sordini/base";
import type { QuorumDescription, QuorumReplica } from "@sordini/metadata";
import {
  currentTerm,
  currentVoters,
  isMember,
  isSame,
  type Peer,
  type Progress,
} from "@sordini/raft";
import type { RaftNode } from "../raft-node/raft-node.ts";
import type { AddressBook } from "./address-book.ts";

/** Returns the leader's view of the quorum, or null if this node is not the leader. */
export function describeQuorum(
  node: RaftNode,
  endpointOf: (peer: Peer) => Endpoint | undefined,
): QuorumDescription | null {
  const { core, self, now } = node;
  if (core.role.kind !== "leader") return null;
  const followers = [...core.role.followers.values()].map((progress) =>
    describeFollower(progress, now),
  );
  const all = [describeSelf(node, self), ...followers]
    .map((replica) => ({ ...replica, endpoint: endpointOf(replica) ?? null }))
    .sort((a, b) => a.nodeId - b.nodeId);
  const voters = currentVoters(core);
  const isVoter = (replica: Peer) => voters.some((voter) => isSame(voter, replica));
  // A list that omits this node came from the bootstrap servers, so its length is not the size of
  // the quorum.
  const isConfiguredVoter = isMember(core.bootstrapVoters, self);
  return {
    leaderId: self.nodeId,
    leaderEpoch: currentTerm(core),
    highWatermark: node.applied + 1,
    voters: all.filter(isVoter),
    observers: all.filter((replica) => !isVoter(replica)),
    configuredVoterCount: isConfiguredVoter ? core.bootstrapVoters.length : 1,
  };
}

/** Lists the voters, the leader and this node. Unlike `describeQuorum`, it works on any node. */
export function listControllers(
  { core, self, leader }: RaftNode,
  addresses: AddressBook,
  ownEndpoint: Endpoint | undefined,
): ControllerAddress[] {
  const endpoints = new Map<NodeId, Endpoint>();
  for (const peer of [...currentVoters(core), leader ?? self]) {
    const [endpoint] = addresses.endpointsOf(peer);
    if (endpoint !== undefined) endpoints.set(peer.nodeId, endpoint);
  }
  if (ownEndpoint !== undefined) endpoints.set(self.nodeId, ownEndpoint);
  return [...endpoints].map(([nodeId, { host, port }]) => ({ nodeId, host, port }));
}

type ReplicaProgress = Omit<QuorumReplica, "endpoint">;

function describeSelf(node: RaftNode, { nodeId, directoryId }: Peer): ReplicaProgress {
  return {
    nodeId,
    directoryId,
    logEnd: node.entries.last + 1,
    lastContactMs: 0,
    lastCaughtUpMs: 0,
  };
}

function describeFollower(progress: Progress, now: Millis): ReplicaProgress {
  const { peer, match, contactAt, caughtUpAt } = progress;
  return {
    nodeId: peer.nodeId,
    directoryId: peer.directoryId ?? "",
    logEnd: match + 1,
    lastContactMs: now - contactAt,
    lastCaughtUpMs: caughtUpAt === Number.NEGATIVE_INFINITY ? -1 : now - caughtUpAt,
    // A follower acknowledges the index of its snapshot without comparing it.
    hasDiverged: progress.divergedAt > 0 && match <= progress.divergedAt,
  };
}
