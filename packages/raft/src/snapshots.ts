import { assert } from "@sordini/base";
import { acknowledge, becomeFollower, contradicts, refuseConflict } from "./follower.ts";
import type { Follower } from "./roles.ts";
import { currentTerm, isEligible } from "./state.ts";
import type { Index, LogId, Peer, Snapshot, SnapshotChunkMessage } from "./types.ts";
import type { StepContext } from "./step-context.ts";

/**
 * Handles InstallSnapshot (figure 13). Chunks are accepted in order. For any other chunk, the
 * follower responds with the position that it expects, which is also how an interrupted transfer
 * resumes. The position is discarded when the term ends, because two leaders' snapshots at the same
 * index may differ byte for byte.
 */
export function followerChunk(
  context: StepContext,
  role: Follower,
  chunk: SnapshotChunkMessage,
): void {
  const { state } = context;
  const { index, term } = chunk.snapshot;
  if (contradicts(state, chunk.snapshot)) {
    refuseConflict(context, role.leader as Peer, chunk.snapshot);
    return;
  }
  if (index <= state.commit) {
    // The local log is committed up to the snapshot's index, so the two agree (I4).
    role.verified = Math.max(role.verified, index);
    acknowledge(context, role, index);
    return;
  }
  const same = role.receiving?.snapshot.index === index && role.receiving.snapshot.term === term;
  const wanted = same && role.receiving !== null ? role.receiving.position : 0;
  if (chunk.position !== wanted) {
    replyToChunk(context, role, { snapshot: chunk.snapshot, position: wanted });
    return;
  }
  const position = chunk.done ? -1 : chunk.position + chunk.bytes.length;
  role.receiving = { snapshot: chunk.snapshot, position };
  context.received = {
    snapshot: chunk.snapshot,
    position: chunk.position,
    bytes: chunk.bytes,
    done: chunk.done,
  };
  replyToChunk(context, role, { snapshot: chunk.snapshot, position });
}

function replyToChunk(
  context: StepContext,
  role: Follower,
  { snapshot, position }: { readonly snapshot: LogId; readonly position: number },
): void {
  context.send(role.leader as Peer, {
    kind: "snapshotChunkReply",
    term: currentTerm(context.state),
    snapshot: { index: snapshot.index, term: snapshot.term },
    position,
  });
}

/**
 * Called after the driver has loaded a received snapshot, or skipped it because it had already
 * applied that far (B10). The state machine is now at the snapshot, so the core must follow even if
 * its role has changed in the meantime.
 */
export function snapshotLoaded(context: StepContext, snapshot: Snapshot): void {
  const { state } = context;
  const { role, log } = state;
  if (snapshot.index <= state.deliveredIndex) return;
  if (log.holds(snapshot)) {
    log.compactTo(snapshot.index);
    context.compactTo = snapshot.index;
  } else {
    assert(role.kind !== "leader", `I9: a leader loads a snapshot at ${snapshot.index}`);
    context.restartAfter(snapshot);
  }
  state.commit = Math.max(state.commit, snapshot.index);
  state.deliveredIndex = snapshot.index;
  if (role.kind === "prospective" || role.kind === "candidate") {
    // The snapshot's voter set may not include this node.
    const next = { term: currentTerm(state), leader: null, reason: "not a voter in the snapshot" };
    if (!isEligible(state)) becomeFollower(context, next);
  }
  if (role.kind !== "follower") return;
  // An earlier leader's snapshot proves nothing about this leader's log. The next append checks it.
  const isFromLeader =
    role.receiving?.snapshot.index === snapshot.index && log.holds(role.receiving.snapshot);
  if (role.receiving !== null && role.receiving.snapshot.index <= snapshot.index) {
    role.receiving = null;
  }
  if (role.leader === null || !isFromLeader) return;
  role.verified = Math.max(role.verified, snapshot.index);
  if (log.syncedIndex >= snapshot.index) acknowledge(context, role, snapshot.index);
}

/** Called if the driver could not read a received snapshot. The transfer restarts. */
export function snapshotFailed(context: StepContext, snapshot: LogId): void {
  const { role } = context.state;
  if (role.kind !== "follower" || role.leader === null || role.receiving === null) return;
  if (role.receiving.snapshot.index !== snapshot.index) return;
  role.receiving = null;
  replyToChunk(context, role, { snapshot, position: 0 });
}

/** Called after a local snapshot at `index` is written. The log can be compacted (B20, B21). */
export function snapshotWritten(context: StepContext, index: Index): void {
  const { state } = context;
  assert(
    index <= state.deliveredIndex,
    `I9: a snapshot at ${index}, applied is ${state.deliveredIndex}`,
  );
  // A snapshot loaded meanwhile may already reach further.
  if (index <= state.log.snapshot.index) return;
  state.log.compactTo(index);
  context.compactTo = index;
}
