import { termMax } from "./limits.ts";
import type { RaftState } from "./state.ts";
import { currentVoters } from "./state.ts";
import { isPinned, isSame } from "./voters.ts";
import type { Input, Message, Voter } from "./types.ts";

// Which messages are trusted (docs/adr/0021, docs/adr/0031). A message is checked by its envelope
// first. Any node may ask to observe, which changes nothing. Every other message must name this
// node's directory, which only nodes that hold the log, or that this node has contacted, can know.
//
// A leader need not be in this node's log or settings: voters may have been added while this node
// was down, and it can learn of them only by following the leader.

type Received = Extract<Input, { kind: "message" }>;

/** Why nothing may follow from the message; null: it is believed, as far as it is a sound one. */
export function checkEnvelope(state: RaftState, { from, to, message }: Received): string | null {
  if (!isSame(to, state.self)) {
    return `addressed to directory ${to.directoryId} of node ${to.nodeId}`;
  }
  if (from.nodeId === state.self.nodeId) return "sent under this node's own id";
  if (message.term > termMax) return `of term ${message.term}, beyond ${termMax}`;
  switch (message.kind) {
    case "observe":
    case "preVote":
    case "vote":
      return null;
    default:
      return checkAddressed(to);
  }
}

/**
 * True when a question for a vote may have an answer that counts. One that names no directory is a
 * question of the first election, when nobody knows any: who asks it has no log, so that whoever
 * has one would refuse it in any case.
 */
export function isValidVoteTarget(state: RaftState, to: Voter): boolean {
  return to.directoryId !== null || !isPinned(currentVoters(state));
}

function checkAddressed({ directoryId }: Voter): string | null {
  return directoryId === null ? "it does not name the directory that it is for" : null;
}

/** Why a leader's message says what cannot be; null: it is sound. */
export function checkContent(message: Message): string | null {
  if (message.kind === "append") {
    let { index, term } = message.prev;
    for (const entry of message.entries) {
      if (entry.index !== index + 1) return `I3: entry ${entry.index} leaves a gap`;
      if (entry.term < term) return `I3: term ${entry.term} after ${term}`;
      if (entry.body.kind === "voters" && !isVoterSet(entry.body.voters)) {
        return `entry ${entry.index} brings a voter set that cannot be`;
      }
      ({ index, term } = entry);
    }
    return term > message.term ? `I3: an entry of term ${term} in term ${message.term}` : null;
  }
  if (message.kind !== "snapshotChunk") return null;
  const { snapshot, term } = message;
  if (snapshot.term > term) return `I3: a snapshot of term ${snapshot.term} in term ${term}`;
  return isVoterSet(snapshot.voters) ? null : "the snapshot has a voter set that cannot be";
}

/** Each node once, and by its directory: as every set in a log is (I14). */
function isVoterSet(voters: readonly Voter[]): boolean {
  const ids = new Set(voters.map(({ nodeId }) => nodeId));
  return voters.length > 0 && ids.size === voters.length && isPinned(voters);
}
