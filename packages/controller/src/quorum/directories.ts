import type { NodeId } from "@sordini/base";
import {
  currentVoters,
  isMember,
  type Peer,
  type RaftState,
  type VoterChange,
} from "@sordini/raft";

// To name a directory is how a controller shows that it has the log (docs/adr/0021), so that the
// ids stay among the nodes. People see, and give, the first characters: enough to tell a node's new
// disk from its old one, and too few to write to it.

/** The peer that the change means, which may name its directory by any first characters of it. */
export function resolvePeer(core: RaftState, { kind, peer }: VoterChange): Peer | "several" {
  const { nodeId, directoryId } = peer;
  const candidates = kind === "addVoter" ? followersOf(core, nodeId) : votersOf(core, nodeId);
  const meant = candidates.filter((each) => each.directoryId.startsWith(directoryId));
  // While a dead voter has not been removed yet, the one to add is its replacement.
  const observers = meant.filter((each) => !isMember(currentVoters(core), each));
  if (observers.length === 1) return observers[0] as Peer;
  if (meant.length > 1) return "several";
  return meant[0] ?? peer;
}

function votersOf(core: RaftState, nodeId: NodeId): readonly Peer[] {
  return currentVoters(core).flatMap((voter) => peerOf(voter, nodeId));
}

function followersOf({ role }: RaftState, nodeId: NodeId): readonly Peer[] {
  if (role.kind !== "leader") return [];
  return [...role.followers.values()].flatMap(({ peer }) => peerOf(peer, nodeId));
}

function peerOf(
  voter: { readonly nodeId: NodeId; readonly directoryId: string | null },
  nodeId: NodeId,
): readonly Peer[] {
  const { directoryId } = voter;
  return voter.nodeId === nodeId && directoryId !== null ? [{ nodeId, directoryId }] : [];
}
