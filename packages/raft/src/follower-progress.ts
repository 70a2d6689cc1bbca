import { assert, type Millis } from "@sordini/base";
import type { Progress, SnapshotMode } from "./roles.ts";
import { currentTerm, type RaftState } from "./state.ts";
import type {
  AppendAccepted,
  AppendRejected,
  Index,
  IndexRange,
  LogId,
  Peer,
  SnapshotChunkReply,
} from "./types.ts";
import type { StepContext } from "./step-context.ts";

// The leader's replication state for one follower. It starts in probe mode. The first accepted
// append switches it to replicate mode, with up to `appendsInFlightMax` appends in flight, and a
// rejection switches it back. If the follower needs compacted entries, it gets the snapshot
// instead.

export function createProgress(options: {
  readonly peer: Peer;
  readonly next: Index;
  readonly now: Millis;
}): Progress {
  return {
    peer: options.peer,
    match: 0,
    next: options.next,
    mode: { kind: "probe", waiting: false },
    commitSent: 0,
    sentAt: options.now,
    contactAt: options.now,
    hasResponded: false,
    divergedAt: 0,
    caughtUpAt: Number.NEGATIVE_INFINITY,
    goal: { index: options.next - 1, setAt: options.now },
    roundSent: 0,
    roundAcked: 0,
  };
}

/** Records that the follower has the leader's log up to `reply.match`. */
export function progressAccepted(
  context: StepContext,
  progress: Progress,
  reply: AppendAccepted,
): void {
  const { match } = reply;
  assert(match <= context.state.log.last.index, `I8: ${match} acknowledged, beyond our log`);
  progress.match = Math.max(progress.match, match);
  progress.next = Math.max(progress.next, progress.match + 1);
  noteCaughtUp(context, progress);
  const { mode } = progress;
  switch (mode.kind) {
    case "probe":
      progress.mode = { kind: "replicate", inFlight: [] };
      return;
    case "replicate":
      progress.mode = { kind: "replicate", inFlight: mode.inFlight.filter((end) => end > match) };
      return;
    case "snapshot":
      if (match >= mode.snapshot.index) progress.mode = { kind: "replicate", inFlight: [] };
  }
}

/**
 * Catch-up is measured in rounds (thesis, 4.2.1). A round ends when the follower has all entries
 * that the leader had at its start. A follower keeps up if its rounds take less than an election
 * timeout.
 */
function noteCaughtUp({ state, now }: StepContext, progress: Progress): void {
  const { match, goal } = progress;
  if (match < goal.index) return;
  const { index } = state.log.last;
  progress.caughtUpAt = match >= index ? now : goal.setAt;
  progress.goal = { index, setAt: now };
}

/** Handles a failed consistency check by moving `next` back, a whole term at a time (5.3). */
export function progressRejected(
  context: StepContext,
  progress: Progress,
  reply: AppendRejected,
): void {
  const { log } = context.state;
  const { prevIndex, hint } = reply;
  // Without a snapshot, every log matches at index 0, so a rejection there is meaningless.
  if (progress.mode.kind === "snapshot" || (prevIndex === 0 && log.snapshot.index === 0)) return;
  if (prevIndex <= progress.match) {
    // The follower acknowledged this index earlier. Either the rejection is a late duplicate, or
    // the follower has lost the end of its log. Trusting it costs one probe, while ignoring it
    // could leave the follower stuck forever (B22). The commit index is not affected.
    progress.match = Math.min(progress.match, hint.index);
    progress.caughtUpAt = Number.NEGATIVE_INFINITY;
    context.events.push({ kind: "followerRegressed", peer: progress.peer, match: progress.match });
  } else if (progress.mode.kind === "probe" && prevIndex !== progress.next - 1) {
    return; // This is the response to an earlier probe.
  }
  if (prevIndex <= log.snapshot.index || hint.index < log.snapshot.index) {
    startSnapshot(context, progress);
    return;
  }
  progress.next = Math.max(progress.match, log.lastNotAbove(hint).index) + 1;
  progress.mode = { kind: "probe", waiting: false };
}

export function progressChunkReply(
  context: StepContext,
  progress: Progress,
  reply: SnapshotChunkReply,
): void {
  const { mode } = progress;
  if (mode.kind !== "snapshot" || reply.snapshot.index !== mode.snapshot.index) return;
  if (reply.position < 0) {
    // The follower is loading the snapshot. If it does not confirm in time, the transfer restarts.
    mode.position = -1;
    mode.waiting = true;
    mode.retryAt = snapshotRetryAt(context);
    return;
  }
  // This is a late duplicate. Responding to it would double the number of chunks in flight.
  if (mode.waiting && reply.position === mode.position) return;
  mode.position = reply.position;
  mode.waiting = false;
}

/** Sends the appends, snapshot chunk or heartbeat that are due for this follower. */
export function flushProgress(context: StepContext, progress: Progress, round: number): void {
  const { state, now } = context;
  if (progress.mode.kind !== "snapshot" && progress.next <= state.log.snapshot.index) {
    startSnapshot(context, progress);
  }
  if (
    progress.mode.kind === "snapshot" &&
    progress.mode.snapshot.index < state.log.snapshot.index
  ) {
    startSnapshot(context, progress);
  }
  flushMode(context, progress, round);
  const due = now >= progress.sentAt + state.options.heartbeatMs;
  const hasNewCommit = progress.mode.kind === "replicate" && progress.commitSent < state.commit;
  if (due || hasNewCommit || progress.roundSent < round) {
    sendAppend(context, progress, { range: null, round });
  }
}

function flushMode(context: StepContext, progress: Progress, round: number): void {
  const { options, log } = context.state;
  const { mode } = progress;
  switch (mode.kind) {
    case "probe":
      if (mode.waiting) return;
      mode.waiting = true;
      sendAppend(context, progress, { range: nextRange(context, progress), round });
      return;
    case "replicate":
      while (mode.inFlight.length < options.appendsInFlightMax && progress.next <= log.last.index) {
        const range = nextRange(context, progress) as IndexRange;
        sendAppend(context, progress, { range, round });
        mode.inFlight.push(range.to);
        progress.next = range.to + 1;
      }
      return;
    case "snapshot":
      flushSnapshot(context, progress, mode);
  }
}

function nextRange(context: StepContext, { next }: Progress): IndexRange | null {
  const { options, log } = context.state;
  const to = Math.min(log.last.index, next + options.appendEntriesMax - 1);
  return to < next ? null : { from: next, to };
}

function sendAppend(
  context: StepContext,
  progress: Progress,
  { range, round }: { readonly range: IndexRange | null; readonly round: number },
): void {
  const { state, now } = context;
  const prev = previousOf(state, progress);
  const { commit } = state;
  const term = currentTerm(state);
  const leadershipId = state.log.leadershipOf(term);
  context.send(progress.peer, { kind: "append", term, leadershipId, prev, commit, round, range });
  progress.sentAt = now;
  progress.commitSent = commit;
  progress.roundSent = round;
}

function previousOf({ log }: RaftState, { next, mode }: Progress): LogId {
  return log.idAt(mode.kind === "snapshot" ? log.snapshot.index : next - 1);
}

function startSnapshot(context: StepContext, progress: Progress): void {
  const { snapshot } = context.state.log;
  progress.next = snapshot.index + 1;
  progress.mode = { kind: "snapshot", snapshot, position: 0, waiting: false, retryAt: 0 };
}

function flushSnapshot(context: StepContext, progress: Progress, mode: SnapshotMode): void {
  if (mode.waiting && context.now < mode.retryAt) return;
  mode.waiting = true;
  mode.retryAt = snapshotRetryAt(context);
  context.send(progress.peer, {
    kind: "snapshotChunk",
    term: currentTerm(context.state),
    leadershipId: context.state.log.leadershipOf(currentTerm(context.state)),
    snapshot: mode.snapshot,
    position: Math.max(0, mode.position),
  });
}

// A chunk is larger than a heartbeat and takes longer to process, so it gets a longer timeout.
function snapshotRetryAt({ now, state }: StepContext): Millis {
  return now + state.options.electionTimeoutMs.max;
}
