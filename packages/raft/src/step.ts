import { allowanceMs, type Millis, type NodeId, unreachable } from "@sordini/base";
import { awaitSlowVotes, becomeCandidate, candidateOutcome, candidateTick } from "./candidate.ts";
import { limitDiskWait } from "./elections.ts";
import { becomeFollower, followerLostPeer, followerPersisted, followerTick } from "./follower.ts";
import { checkInvariants, milestonesOf } from "./invariants.ts";
import {
  becomeLeader,
  hasSlowDisk,
  leaderAdvance,
  leaderFlush,
  leaderPropose,
  leaderResign,
  leaderTick,
  leaderTransfer,
  leaderWakeAt,
} from "./leader.ts";
import { electionBackoffMax } from "./limits.ts";
import { hasLeft, leaderChangeVoters, leaderUpdateEndpoints } from "./membership.ts";
import { becomeProspective, prospectiveTick } from "./prospective.ts";
import { requestRead } from "./reads.ts";
import { receive } from "./receive.ts";
import type { Transition } from "./roles.ts";
import { snapshotFailed, snapshotLoaded, snapshotWritten } from "./snapshots.ts";
import { knownLeader, type RaftState } from "./state.ts";
import type {
  VoterChangeResult,
  EndpointUpdate,
  IndexRange,
  Input,
  Output,
  VoterChange,
} from "./types.ts";
import { StepContext } from "./step-context.ts";

/**
 * Processes one input and mutates `state`. The driver must then persist, send and wait as the
 * output says. `now` is in monotonic milliseconds and must not decrease between calls. Throws
 * AssertionError if an invariant is violated, in which case the driver must stop the node.
 */
export function step(state: RaftState, input: Input, now: Millis): Output {
  const before = milestonesOf(state);
  const context = new StepContext(state, now);
  let transition = handle(context, input);
  while (transition !== null) transition = enter(context, transition);
  if (state.role.kind === "leader") leaderFlush(context, state.role);
  const committed = nextPage(state);
  checkInvariants(state, before);
  return context.finish({ committed, wakeAt: wakeAt(context) });
}

function handle(context: StepContext, input: Input): Transition | null {
  const { role } = context.state;
  switch (input.kind) {
    case "tick":
      return tick(context);
    case "message":
      return receive(context, input);
    case "propose":
      context.proposed =
        role.kind === "leader"
          ? leaderPropose(context, role, input.payloads)
          : {
              accepted: false,
              refusal: { reason: "notLeader", leader: knownLeader(context.state) },
            };
      return null;
    case "persisted":
      return persisted(context, input.sequence);
    case "snapshotWritten":
      snapshotWritten(context, input.index);
      return null;
    case "snapshotLoaded":
      snapshotLoaded(context, input.snapshot);
      return null;
    case "snapshotFailed":
      snapshotFailed(context, input.snapshot);
      return null;
    case "repaired":
      context.state.canVote = true;
      return null;
    case "peerLost":
      if (role.kind === "follower") followerLostPeer(context, role, input.nodeId);
      return null;
    case "readIndex":
      requestRead(context, input.id);
      if (role.kind === "leader") leaderAdvance(context, role);
      return null;
    case "transferLeadership":
      return transfer(context, input.to);
    case "resign":
      return role.kind === "leader"
        ? leaderResign(context, role, input.reason ?? "resigned")
        : null;
    case "addVoter":
    case "removeVoter":
    case "updateEndpoints":
      context.changed = changeVoters(context, input);
      return null;
    default:
      return unreachable(input);
  }
}

function changeVoters(
  context: StepContext,
  change: VoterChange | EndpointUpdate,
): VoterChangeResult {
  const { role } = context.state;
  if (role.kind !== "leader") {
    return {
      accepted: false,
      refusal: { reason: "notLeader", leader: knownLeader(context.state) },
    };
  }
  if (change.kind === "updateEndpoints") return leaderUpdateEndpoints(context, role, change);
  return leaderChangeVoters(context, role, change);
}

function tick(context: StepContext): Transition | null {
  const { state, now } = context;
  const { role } = state;
  if (role.kind !== "leader" && isSyncingElection(state)) {
    // This node's messages are still waiting for its disk, so no response can be overdue.
    if (now >= role.electionAt) role.electionAt = now + state.options.electionTimeoutMs.min;
    return null;
  }
  switch (role.kind) {
    case "follower":
      return followerTick(context, role);
    case "prospective":
      return prospectiveTick(context, role);
    case "candidate":
      return candidateTick(context, role);
    case "leader":
      return leaderTick(context, role);
    default:
      return unreachable(role);
  }
}

function isSyncingElection(state: RaftState): boolean {
  return state.disk.hardStateGate !== 0 && knownLeader(state) === null;
}

function persisted(context: StepContext, sequence: number): Transition | null {
  const { state, now } = context;
  if (state.role.kind === "follower" && isSyncingElection(state)) {
    // The other voters may need as long for their votes as this node did.
    const writeMs = now - (state.disk.oldestPending?.issuedAt ?? now);
    const waitMs = limitDiskWait(context, allowanceMs("otherVoters", writeMs), electionBackoffMax);
    state.role.electionAt = Math.max(state.role.electionAt, now + waitMs);
  }
  if (state.role.kind === "candidate" && isSyncingElection(state))
    awaitSlowVotes(context, state.role);
  const synced = state.disk.confirm(sequence);
  if (synced === null) return null;
  state.log.syncTo(synced);
  if (state.role.kind === "leader") leaderAdvance(context, state.role);
  if (state.role.kind === "follower") followerPersisted(context, state.role);
  return state.role.kind === "candidate" ? candidateOutcome(context, state.role) : null;
}

function transfer(context: StepContext, to: NodeId): null {
  const { role } = context.state;
  if (role.kind === "leader") leaderTransfer(context, role, to);
  else context.events.push({ kind: "transferFailed", to, reason: "this node is not the leader" });
  return null;
}

/**
 * Performs a role change, and returns the next one if it follows immediately, as when a single
 * voter wins its own pre-vote.
 */
function enter(context: StepContext, transition: Transition): Transition | null {
  switch (transition.to) {
    case "follower":
      becomeFollower(context, transition);
      return null;
    case "prospective":
      return becomeProspective(context, transition.reason);
    case "candidate":
      becomeCandidate(context, transition);
      return null;
    case "leader":
      becomeLeader(context, transition.electors);
      return null;
    default:
      return unreachable(transition);
  }
}

/** Returns the next page of committed entries. Pages are contiguous and never overlap (B15). */
function nextPage(state: RaftState): IndexRange | null {
  const from = state.deliveredIndex + 1;
  const to = Math.min(state.commit, state.deliveredIndex + state.options.committedEntriesMax);
  if (to < from) return null;
  state.deliveredIndex = to;
  return { from, to };
}

function wakeAt(context: StepContext): Millis {
  const { state, now } = context;
  if (state.deliveredIndex < state.commit) return now;
  if (state.role.kind === "leader" && hasLeft(state)) return now;
  if (state.role.kind === "leader" && hasSlowDisk(context, state.role)) return now;
  return state.role.kind === "leader" ? leaderWakeAt(state, state.role) : state.role.electionAt;
}
