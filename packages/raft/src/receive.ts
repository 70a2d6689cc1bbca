import { unreachable } from "@sordini/base";
import { handlePreVote, handleVote } from "./elections.ts";
import { candidateReply } from "./candidate.ts";
import { becomeFollower, followerAppend, followLeader } from "./follower.ts";
import { leaderAdvance, leaderObserve } from "./leader.ts";
import { progressAccepted, progressChunkReply, progressRejected } from "./follower-progress.ts";
import { noteLeaderHint, redirectObserver } from "./observing.ts";
import { prospectiveReply } from "./prospective.ts";
import type { Transition } from "./roles.ts";
import { isValidVoteTarget, checkEnvelope, checkContent } from "./envelope.ts";
import { followerChunk } from "./snapshots.ts";
import { currentTerm, currentVoters, isEligible, knownLeader } from "./state.ts";
import { isMember, isSame, peerKey } from "./voters.ts";
import type {
  AppendAccepted,
  AppendMessage,
  AppendRejected,
  Input,
  Peer,
  PreVoteMessage,
  PreVoteReply,
  SnapshotChunkMessage,
  SnapshotChunkReply,
  TimeoutNowMessage,
  VoteMessage,
  VoteReply,
} from "./types.ts";
import type { Work } from "./step-context.ts";

type Received = Extract<Input, { kind: "message" }>;

/** One message from a peer. The envelope is judged first, then the term, then the content. */
export function receive(work: Work, received: Received): Transition | null {
  const { from, to, message } = received;
  const { state } = work;
  const why = checkEnvelope(state, received) ?? checkContent(message);
  if (why !== null) return refuse(work, from, why);
  switch (message.kind) {
    case "append":
    case "snapshotChunk":
    case "timeoutNow":
      return receiveFromLeader(work, from, message);
    case "observe":
      return receiveObserve(work, from);
    case "observeReply":
      noteLeaderHint(work, message);
      return null;
    case "preVote":
    case "vote":
      if (isValidVoteTarget(state, to)) handleVoteRequest(work, from, message);
      else rejectVoteRequest(work, from, message);
      return null;
    case "preVoteReply":
    case "voteReply":
    case "appendAccepted":
    case "appendRejected":
    case "snapshotChunkReply":
      return receiveReply(work, from, message);
    default:
      return unreachable(message);
  }
}

function refuse(work: Work, from: Peer, reason: string): null {
  work.events.push({ kind: "refused", from, reason });
  return null;
}

/**
 * Our voter set may be older than the leader's election, so it is not asked (envelope.ts). An old
 * leader is told the newer term, which also frees a node whose failed campaign ran ahead.
 */
function receiveFromLeader(
  work: Work,
  from: Peer,
  message: AppendMessage | SnapshotChunkMessage | TimeoutNowMessage,
): Transition | null {
  const { state } = work;
  const term = currentTerm(state);
  if (message.term < term) {
    if (message.kind === "timeoutNow") return refuse(work, from, `of the old term ${message.term}`);
    const { snapshot } = state.log;
    const prevIndex = message.kind === "append" ? message.prev.index : message.snapshot.index;
    const round = 0;
    work.send(from, { kind: "appendRejected", term, round, prevIndex, hint: idOf(snapshot) });
    return null;
  }
  const rival = message.term > term ? null : knownLeader(state);
  if (rival !== null && !isSame(rival, from)) {
    return refuse(work, from, `I1: node ${rival.nodeId} leads term ${term}`);
  }
  if (message.term > term) {
    becomeFollower(work, { term: message.term, leader: from, reason: "a leader of a later term" });
  }
  const role = followLeader(work, from);
  switch (message.kind) {
    case "append":
      followerAppend(work, role, message);
      return null;
    case "snapshotChunk":
      followerChunk(work, role, message);
      return null;
    case "timeoutNow":
      if (!isEligible(state)) return refuse(work, from, "asks a node to campaign that must not");
      return { to: "candidate", transfer: true, reason: `${from.nodeId} hands over` };
  }
}

function idOf({ index, term }: { readonly index: number; readonly term: number }): {
  index: number;
  term: number;
} {
  return { index, term };
}

function receiveObserve(work: Work, from: Peer): null {
  const { role } = work.state;
  if (role.kind === "leader") leaderObserve(work, role, from);
  else redirectObserver(work, from);
  return null;
}

/**
 * Who asks for a vote need not be a voter of ours. Our log may lack the entry that added it, or the
 * one that added us: were we to wait for it, and its leader gone, we might wait for ever. Nothing
 * is lost by answering: the asker counts its own set only, and names us in it by our directory
 * (thesis, 4.2.2; I14). The leader takes such an asker for a node that needs the log: it was
 * removed without hearing of it, or its disk is new.
 */
function handleVoteRequest(work: Work, from: Peer, message: PreVoteMessage | VoteMessage): void {
  if (message.kind === "vote") {
    handleVote(work, from, message);
    return;
  }
  handlePreVote(work, from, message);
  replicateToNonVoter(work, from);
}

/** The term stays as it is, whatever the one of the question. */
function rejectVoteRequest(work: Work, from: Peer, { kind }: PreVoteMessage | VoteMessage): void {
  const term = currentTerm(work.state);
  work.send(from, { kind: kind === "vote" ? "voteReply" : "preVoteReply", term, granted: false });
  replicateToNonVoter(work, from);
}

function replicateToNonVoter(work: Work, from: Peer): void {
  const { role } = work.state;
  if (role.kind !== "leader" || isMember(currentVoters(work.state), from)) return;
  leaderObserve(work, role, from);
}

type Reply = PreVoteReply | VoteReply | AppendAccepted | AppendRejected | SnapshotChunkReply;

/** Votes and acks: only members of the voter set, and nodes that we feed, have a say (B12, I14). */
function receiveReply(work: Work, from: Peer, message: Reply): Transition | null {
  const { state } = work;
  const { role } = state;
  const isFed = role.kind === "leader" && role.followers.has(peerKey(from));
  if (!isFed && !isMember(currentVoters(state), from)) {
    const who = `node ${from.nodeId} with directory ${from.directoryId}`;
    return refuse(work, from, `${who} is not a voter`);
  }
  const term = currentTerm(state);
  const isPromise = message.kind === "preVoteReply" && message.granted;
  if (message.term > term && !isPromise) {
    const reason = "an answer in a later term";
    return { to: "follower", term: message.term, leader: null, reason };
  }
  if (message.term < term) return null;
  switch (message.kind) {
    case "preVoteReply":
      return role.kind === "prospective"
        ? prospectiveReply(work, role, { from, reply: message })
        : null;
    case "voteReply":
      return role.kind === "candidate"
        ? candidateReply(work, role, { from, reply: message })
        : null;
    default:
      receiveProgress(work, from, message);
      return null;
  }
}

function receiveProgress(
  work: Work,
  from: Peer,
  message: AppendAccepted | AppendRejected | SnapshotChunkReply,
): void {
  const { role } = work.state;
  const progress = role.kind === "leader" ? role.followers.get(peerKey(from)) : undefined;
  if (role.kind !== "leader" || progress === undefined) return;
  if (message.kind === "appendAccepted" && message.match > work.state.log.last.index) {
    refuse(work, from, `I8: it acknowledges ${message.match}, which is beyond our log`);
    return;
  }
  if (message.kind === "appendRejected" && Math.min(message.prevIndex, message.hint.index) < 0) {
    refuse(work, from, "I3: it rejects what is no index");
    return;
  }
  progress.contactAt = work.now;
  progress.hasResponded = true;
  switch (message.kind) {
    case "appendAccepted":
      progress.roundAcked = Math.max(progress.roundAcked, message.round);
      progressAccepted(work, progress, message);
      break;
    case "appendRejected":
      progress.roundAcked = Math.max(progress.roundAcked, message.round);
      progressRejected(work, progress, message);
      break;
    case "snapshotChunkReply":
      progressChunkReply(work, progress, message);
  }
  leaderAdvance(work, role);
}
