import { backedOffMs, assert, type Millis } from "@sordini/base";
import { becomeFollower } from "./follower.ts";
import { electionBackoffMax } from "./limits.ts";
import { maySupport } from "./restart.ts";
import type { Votes } from "./roles.ts";
import { isQuorum } from "./quorum.ts";
import {
  currentTerm,
  currentVoters,
  isEligible,
  knownLeader,
  otherVoters,
  randomRetryDelay,
} from "./state.ts";
import { isMember, isSame } from "./voters.ts";
import type { Outgoing, Peer, PreVoteMessage, VoteMessage } from "./types.ts";
import type { StepContext } from "./step-context.ts";

/** Sends the request to all other voters. Returns a tally that holds this node's own vote. */
export function requestVotes(context: StepContext, request: Outgoing): Votes {
  const { state } = context;
  assert(state.canVote, "I13: a node with an unverified log campaigns");
  assert(isEligible(state), "I14: a non-voter campaigns");
  for (const voter of otherVoters(state)) context.send(voter, request);
  return new Map([[state.self.nodeId, state.self]]);
}

/** Counts a vote. It must come from a voter with the directory id in the voter set (B12, I14). */
export function countVote(context: StepContext, votes: Votes, from: Peer): void {
  assert(isMember(currentVoters(context.state), from), `I14: a vote of non-voter ${from.nodeId}`);
  votes.set(from.nodeId, from);
}

export function hasWon(context: StepContext, votes: Votes): boolean {
  return isQuorum(currentVoters(context.state), (voter) => {
    const peer = votes.get(voter.nodeId);
    return peer !== undefined && isSame(voter, peer);
  });
}

/**
 * Handles a pre-vote request without changing the term, the vote or a follower's election timer
 * (B17, B18). If this node is also prospective, it yields to a requester with a lower node id.
 * Otherwise both would grant each other's pre-vote, become candidates together and split the vote
 * (5.2).
 */
export function handlePreVote(context: StepContext, from: Peer, message: PreVoteMessage): void {
  const { state } = context;
  const term = currentTerm(state);
  const granted =
    state.canVote &&
    message.term > term &&
    !hasLiveLeader(context, from) &&
    state.log.isUpToDate(message.last) &&
    maySupport(context, message);
  context.send(from, { kind: "preVoteReply", term: granted ? message.term : term, granted });
  if (granted && state.role.kind === "prospective" && from.nodeId < state.self.nodeId) {
    const reason = `yielded to node ${from.nodeId}`;
    const waiting = becomeFollower(context, { term, leader: null, reason });
    waiting.electionAt = context.now + randomRetryDelay(state) + backoffMs(context, message);
  }
  assert(currentTerm(state) === term, "I11: a pre-vote changed the term");
}

/** Handles RequestVote (figure 2, 5.4.1). */
export function handleVote(context: StepContext, from: Peer, message: VoteMessage): void {
  const { state } = context;
  // A voter with a live leader refuses, except during a leadership transfer (thesis, 4.2.3).
  const refused = !message.transfer && hasLiveLeader(context, from);
  if (!refused && message.term > currentTerm(state)) {
    becomeFollower(context, {
      term: message.term,
      leader: null,
      reason: "vote request with a higher term",
    });
  }
  const { term, vote } = state.disk.hardState;
  const granted =
    !refused &&
    state.canVote &&
    message.term === term &&
    (vote === null || isSame(vote, from)) &&
    knownLeader(state) === null &&
    state.log.isUpToDate(message.last) &&
    maySupport(context, message);
  if (granted && vote === null) {
    // Granting a vote restarts the election timer.
    const reason = `voted for ${from.nodeId}`;
    const waiting = becomeFollower(context, { term, leader: null, reason });
    waiting.electionAt += backoffMs(context, message);
    context.setHardState({ term, vote: from });
  }
  context.send(from, { kind: "voteReply", term, granted });
}

/**
 * Returns how much longer than usual to wait for another node's campaign. It doubles with each
 * preceding term that had no leader, until an election is no longer interrupted (I76).
 */
function backoffMs({ state }: StepContext, { term, last }: PreVoteMessage | VoteMessage): Millis {
  const failures = Math.max(0, term - last.term - 1);
  const { min } = state.options.electionTimeoutMs;
  return backedOffMs(min, { failures, maxMs: electionBackoffMax * min }) - min;
}

/**
 * Limits how long a node waits for the other voters' disks, so that one stall of its own disk does
 * not delay a retry for long. The limit starts at `timeouts` election timeouts, and doubles with
 * each preceding term that had no leader, so that it eventually suffices for any disk (I76).
 */
export function limitDiskWait({ state }: StepContext, waitMs: Millis, timeouts: number): Millis {
  const failures = Math.max(0, currentTerm(state) - state.log.last.term - 1);
  return backedOffMs(timeouts * state.options.electionTimeoutMs.min, { failures, maxMs: waitMs });
}

/**
 * Returns true if a leader other than `from` is known to be alive. A former leader that campaigns
 * has evidently stepped down, so its own recent heartbeats do not block its campaign (B17).
 */
function hasLiveLeader(context: StepContext, from: Peer): boolean {
  const { state, now } = context;
  const leader = knownLeader(state);
  if (leader === null || isSame(leader, from)) return false;
  if (state.role.kind !== "follower") return true;
  const { silenceMs, electionTimeoutMs } = state.options;
  return now < state.role.leaderContactAt + silenceMs + electionTimeoutMs.min;
}
