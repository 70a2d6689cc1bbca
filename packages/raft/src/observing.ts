import { currentTerm, currentVoters, knownLeader, otherVoters } from "./state.ts";
import type { ObserveReply, Peer } from "./types.ts";
import { isSame } from "./voters.ts";
import type { StepContext } from "./step-context.ts";

/**
 * Sends an observe request to every node that may be the leader. The voters in this node's log may
 * have been replaced, so the request also goes to the configured voters and to `leaderHint`.
 */
export function requestToObserve(context: StepContext): void {
  const { state } = context;
  const observe = { kind: "observe", term: currentTerm(state) } as const;
  const known = [...otherVoters(state), ...state.bootstrapVoters].map(({ nodeId }) => nodeId);
  for (const nodeId of [...new Set(known)].toSorted((a, b) => a - b)) {
    if (nodeId !== state.self.nodeId) context.send({ nodeId, directoryId: null }, observe);
  }
  if (state.leaderHint !== null) context.send(state.leaderHint, observe);
  state.leaderHint = null;
}

/** Sends the leader's address to an observer, whose log and settings may not list the leader. */
export function redirectObserver(context: StepContext, to: Peer): void {
  const { state } = context;
  const leader = knownLeader(state);
  if (leader === null) return;
  const leaderEndpoint = currentVoters(state).find((voter) => isSame(voter, leader))?.endpoint;
  if (leaderEndpoint === undefined) return;
  const term = currentTerm(state);
  context.send(to, { kind: "observeReply", term, leaderId: leader.nodeId, leaderEndpoint });
}

/**
 * Saves the hint for the next observe request. Using it immediately could cause a loop between two
 * followers that each consider the other to be the leader.
 */
export function noteLeaderHint(
  { state }: StepContext,
  { leaderId, leaderEndpoint }: ObserveReply,
): void {
  if (leaderId === state.self.nodeId) return;
  state.leaderHint = { nodeId: leaderId, directoryId: null, endpoint: leaderEndpoint };
}
