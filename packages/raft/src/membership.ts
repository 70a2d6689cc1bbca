import type { Millis } from "@sordini/base";
import { votersMax } from "./limits.ts";
import { isQuorum } from "./quorum.ts";
import type { Leader, Progress } from "./roles.ts";
import { currentTerm, currentVoters, type RaftState } from "./state.ts";
import { isMember, isSame, peerKey } from "./voters.ts";
import type {
  VoterChangeResult,
  ChangeRefusal,
  EndpointUpdate,
  Voter,
  VoterChange,
} from "./types.ts";
import type { StepContext } from "./step-context.ts";

// Voter set changes (thesis, chapter 4; KIP-853; I10). Only one voter changes at a time, so any
// majority of the old set overlaps any majority of the new set, and joint consensus is not needed
// (B16). This holds only for consecutive sets, which `checkChangeAllowed` ensures.

/** Appends the new voter set, which takes effect immediately, or refuses the change. */
export function leaderChangeVoters(
  context: StepContext,
  role: Leader,
  change: VoterChange,
): VoterChangeResult {
  const { state } = context;
  const voters = votersAfter(currentVoters(state), change);
  const reason =
    checkChangeAllowed(state, role) ??
    checkMembership(context, role, change) ??
    checkResultingQuorum(context, role, change);
  if (reason !== null) return { accepted: false, refusal: { reason, leader: state.self } };
  const index = context.create([{ kind: "voters", voters }]);
  return { accepted: true, term: currentTerm(state), index };
}

/**
 * Appends the current voter set with new endpoints. The members stay the same, but the entry is a
 * voter set like any other, so it waits for the same conditions as a change of members.
 */
export function leaderUpdateEndpoints(
  context: StepContext,
  role: Leader,
  update: EndpointUpdate,
): VoterChangeResult {
  const { state } = context;
  const reason = checkChangeAllowed(state, role);
  if (reason !== null) return { accepted: false, refusal: { reason, leader: state.self } };
  const voters = currentVoters(state).map(
    (voter) => update.voters.find((moved) => isSame(voter, moved)) ?? voter,
  );
  const index = context.create([{ kind: "voters", voters }]);
  return { accepted: true, term: currentTerm(state), index };
}

type Reason = ChangeRefusal["reason"];

function votersAfter(voters: readonly Voter[], change: VoterChange): readonly Voter[] {
  const { kind, peer, endpoint } = change;
  const others = voters.filter((voter) => !isSame(voter, peer));
  if (kind === "removeVoter") return others;
  const added = endpoint === undefined ? peer : { ...peer, endpoint };
  return [...others, added].toSorted((a, b) => a.nodeId - b.nodeId);
}

/** Returns the reason why no change is possible at the moment, or null. */
function checkChangeAllowed(state: RaftState, role: Leader): Reason | null {
  // An uncommitted voter set from an earlier term may still be truncated, or be committed by a
  // later leader. Committing an entry of the current term settles it (B2).
  if (!role.ready) return "notReady";
  if (isChanging(state)) return "changing";
  if (role.transfer !== null) return "transferring";
  const uncommitted = state.log.last.index - state.commit;
  return uncommitted < state.options.uncommittedEntriesMax ? null : "busy";
}

/** True while the newest voter set is not committed. */
export function isChanging({ log, commit }: RaftState): boolean {
  return log.voters.since > commit;
}

function checkMembership(
  context: StepContext,
  role: Leader,
  { kind, peer }: VoterChange,
): Reason | null {
  const voters = currentVoters(context.state);
  if (kind === "removeVoter") return isMember(voters, peer) ? null : "notVoter";
  // A node may vote with only one directory, because two would fail together (I14).
  if (voters.some(({ nodeId }) => nodeId === peer.nodeId)) return "alreadyVoter";
  if (voters.length >= votersMax) return "tooMany";
  const progress = role.followers.get(peerKey(peer));
  if (progress === undefined) return "notObserving";
  // Otherwise commits could stall until the new voter has caught up (thesis, 4.2.1).
  return keepsUp(context, progress) ? null : "lagging";
}

/** Refuses a voter set that could not commit its own entry, which would halt the cluster. */
function checkResultingQuorum(
  context: StepContext,
  role: Leader,
  change: VoterChange,
): Reason | null {
  const voters = votersAfter(currentVoters(context.state), change);
  if (voters.length === 0) return "lastVoter";
  const { requestedAt = -Infinity } = change;
  const counts = (voter: Voter): boolean => {
    if (isSame(voter, context.state.self)) return true;
    const progress = role.followers.get(peerKey(voter));
    return (
      progress !== undefined && progress.contactAt >= requestedAt && keepsUp(context, progress)
    );
  };
  return isQuorum(voters, counts) ? null : "losesQuorum";
}

/** Returns true if the follower was fully caught up at some time in the last election timeout. */
function keepsUp({ state, now }: StepContext, progress: Progress | undefined): boolean {
  return progress !== undefined && now < progress.caughtUpAt + catchUpWindowMs(state);
}

function catchUpWindowMs({ options }: RaftState): Millis {
  return options.electionTimeoutMs.max;
}

/**
 * Returns true if this leader's removal is committed and delivered, so that it must step down.
 * Until then it keeps leading without counting itself (thesis, 4.2.2).
 */
export function hasLeft(state: RaftState): boolean {
  const isOut = !isMember(currentVoters(state), state.self);
  return isOut && state.log.voters.since <= state.deliveredIndex;
}
