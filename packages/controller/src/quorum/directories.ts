import type { NodeId } from "@sordini/base";
import {
  currentVoters,
  isMember,
  type Peer,
  type RaftState,
  type VoterChange,
} from "@sordini/raft";

// Knowing a directory id authenticates a controller (docs/design/requests.md#nodes), so full ids
// never leave the cluster. Operators see and enter only a prefix, which is enough to tell a node's
// new disk from its old one, but not enough to forge a message.

/** Resolves the directory id prefix in a voter change. Returns "several" if it is ambiguous. */
export function resolvePeer(core: RaftState, { kind, peer }: VoterChange): Peer | "several" {
  const { nodeId, directoryId } = peer;
  const candidates = kind === "addVoter" ? followersOf(core, nodeId) : votersOf(core, nodeId);
  const matching = candidates.filter((each) => each.directoryId.startsWith(directoryId));
  // While a dead voter has not been removed yet, the one to add is its replacement.
  const observers = matching.filter((each) => !isMember(currentVoters(core), each));
  if (observers.length === 1) return observers[0] as Peer;
  if (matching.length > 1) return "several";
  return matching[0] ?? peer;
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
