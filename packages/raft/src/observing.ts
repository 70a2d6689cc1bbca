import { currentTerm, currentVoters, knownLeader, otherVoters } from "./state.ts";
import type { ObserveReply, Peer } from "./types.ts";
import { isSame } from "./voters.ts";
import type { Work } from "./step-context.ts";

/**
 * Asks every node that may be the leader to send the log. The voters in this node's log may have
 * been replaced, so the configured ones are asked too, and so is a leader that a follower named.
 */
export function requestToObserve(work: Work): void {
  const { state } = work;
  const observe = { kind: "observe", term: currentTerm(state) } as const;
  const known = [...otherVoters(state), ...state.bootstrapVoters].map(({ nodeId }) => nodeId);
  for (const nodeId of [...new Set(known)].toSorted((a, b) => a - b)) {
    if (nodeId !== state.self.nodeId) work.send({ nodeId, directoryId: null }, observe);
  }
  if (state.leaderHint !== null) work.send(state.leaderHint, observe);
  state.leaderHint = null;
}

/** A follower names its leader, because neither the log nor the settings of `to` may list it. */
export function redirectObserver(work: Work, to: Peer): void {
  const { state } = work;
  const leader = knownLeader(state);
  if (leader === null) return;
  const leaderEndpoint = currentVoters(state).find((voter) => isSame(voter, leader))?.endpoint;
  if (leaderEndpoint === undefined) return;
  const term = currentTerm(state);
  work.send(to, { kind: "observeReply", term, leaderId: leader.nodeId, leaderEndpoint });
}

/**
 * Keeps the hint for the next request to observe. Following it at once could loop between two
 * followers that each take the other for the leader.
 */
export function noteLeaderHint({ state }: Work, { leaderId, leaderEndpoint }: ObserveReply): void {
  if (leaderId === state.self.nodeId) return;
  state.leaderHint = { nodeId: leaderId, directoryId: null, endpoint: leaderEndpoint };
}
