import { assert } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import type { CallId } from "../commands.ts";
import type { Draft } from "../draft.ts";
import type { MemberCause } from "../rebalance-events.ts";
import { deleteConsumerGroup } from "../tombstones.ts";
import { scheduleExpiryCheck } from "../expiry-check.ts";
import { rebalancing, unknownMember } from "../errors.ts";
import {
  type JoinRound,
  rebalanceTimeoutMs,
  type SyncRound,
  withoutMember,
  withRound,
} from "../live-group.ts";
import { selectProtocol, generationFor, memberOf, writeGeneration } from "./generation.ts";
import { renewSession } from "./membership.ts";

// A rebalance leads from one generation to the next. Members learn of it from a heartbeat response,
// revoke their partitions and rejoin. When all have rejoined or the rebalance timeout expires, the
// coordinator writes the next generation and responds to them. A partition therefore moves only
// after its owner has revoked it or has been removed (I39). The members then fetch the assignment
// that their leader computes (sync-group.ts).

/** Moves the group to PreparingRebalance, unless it is already in that state. */
export function beginRebalance(draft: Draft): void {
  const { round } = draft.membership;
  if (round?.kind === "join") return;
  if (round !== null) failPendingSyncs(draft, round.waiting);
  const timeoutMs = rebalanceTimeoutMs(draft.membership);
  const { initialRebalanceDelayMs: delayMs } = draft.context.settings;
  const isFirst = (draft.group?.members.size ?? 0) === 0 && delayMs > 0;
  const deadline = draft.now + (isFirst ? delayMs : timeoutMs);
  const until = draft.now + Math.max(delayMs, timeoutMs);
  const initialDelay = isFirst ? { hasNewMember: false, until } : null;
  const next: JoinRound = { kind: "join", waiting: PersistentMap.empty(), deadline, initialDelay };
  draft.setLive(withRound(draft.membership, next));
}

/** Fails the waiting SyncGroup requests, because their generation is ending. */
function failPendingSyncs(draft: Draft, waiting: SyncRound["waiting"]): void {
  for (const call of waiting.values()) draft.respond(call, rebalancing(draft.groupId));
  draft.setLive(withRound(draft.membership, null));
  for (const memberId of waiting.keys()) renewSession(draft, memberId);
}

/** Defers the member's JoinGroup response until the rebalance completes. Always returns null. */
export function awaitGeneration(draft: Draft, memberId: string, call: CallId): null {
  const { round } = draft.membership;
  assert(round?.kind === "join", "the group must be preparing a rebalance");
  // If the client has retried, it has abandoned its earlier request.
  draft.respond(round.waiting.get(memberId), rebalancing(draft.groupId));
  const initialDelay = round.initialDelay && {
    ...round.initialDelay,
    hasNewMember: round.waiting.size > 0,
  };
  const waiting = round.waiting.set(memberId, call);
  draft.setLive(withRound(draft.membership, { ...round, waiting, initialDelay }));
  completeIfAllJoined(draft);
  return null;
}

/** Completes the join phase once all members have rejoined, except during the initial delay. */
export function completeIfAllJoined(draft: Draft): void {
  const { round, members, pendingIds } = draft.membership;
  if (round?.kind !== "join" || round.initialDelay !== null) return;
  if (members.size === 0 || (round.waiting.size === members.size && pendingIds.size === 0)) {
    completeJoin(draft, round);
  }
}

/** Handles the deadline of the join phase: extends the initial delay or completes the phase. */
export function endJoinRound(draft: Draft, round: JoinRound): void {
  const { initialDelay } = round;
  if (initialDelay?.hasNewMember === true && draft.now < initialDelay.until) {
    const { initialRebalanceDelayMs } = draft.context.settings;
    const deadline = Math.min(draft.now + initialRebalanceDelayMs, initialDelay.until);
    const next = { ...round, deadline, initialDelay: { ...initialDelay, hasNewMember: false } };
    draft.setLive(withRound(draft.membership, next));
    return;
  }
  completeJoin(draft, round);
}

/**
 * Forms the next generation from the members that have rejoined and all static members. An absent
 * static member may return until its session expires (KIP-345).
 */
function completeJoin(draft: Draft, { waiting: joined }: JoinRound): void {
  for (const { memberId, instanceId } of draft.membership.members.values()) {
    if (instanceId === null && !joined.has(memberId)) {
      draft.reportMember(memberId, "missedJoin");
      draft.setLive(withoutMember(draft.membership, memberId));
    }
  }
  const { membership } = draft;
  if (membership.members.size === 0) {
    writeEmptyGeneration(draft);
    return;
  }
  if (joined.size === 0) {
    const deadline = draft.now + rebalanceTimeoutMs(membership);
    draft.setLive(
      withRound(membership, { kind: "join", waiting: joined, deadline, initialDelay: null }),
    );
    return;
  }
  beginGeneration(draft, joined);
}

function writeEmptyGeneration(draft: Draft): void {
  const { group } = draft;
  draft.setLive(withRound(draft.membership, null));
  scheduleExpiryCheck(draft);
  if (group === undefined || group.members.size === 0) return;
  writeGeneration(draft, {
    protocolType: group.protocolType,
    generation: group.generation + 1,
    protocol: null,
    leader: null,
    isSettled: true,
    members: [],
  });
}

/**
 * Writes the generation before any member learns of it, so that its number cannot be reused after a
 * failover (I40). Kafka writes it only after the leader has sent the assignment.
 */
function beginGeneration(draft: Draft, joined: JoinRound["waiting"]): void {
  const { group, membership } = draft;
  const generation = draft.lastGeneration + 1;
  deleteConsumerGroup(draft);
  const protocol = selectProtocol(membership);
  const inOrder = [...joined].sort(([, a], [, b]) => a - b);
  const [first] = inOrder as [[string, CallId]];
  const keepsLeader = group !== undefined && group.leader !== null && joined.has(group.leader);
  writeGeneration(draft, {
    protocolType: membership.protocolType,
    generation,
    protocol,
    leader: keepsLeader ? group.leader : first[0],
    isSettled: false,
    members: membership.members.values().map((member) => memberOf(member, protocol)),
  });
  const missing = PersistentMap.empty<string, true>().setAll(inOrder.map(([id]) => [id, true]));
  draft.setLive(withRound(draft.membership, syncRound(draft, missing)));
  for (const [memberId, call] of inOrder) {
    renewSession(draft, memberId);
    draft.respond(call, generationFor(draft.group as NonNullable<typeof group>, memberId));
  }
}

/** Starts the sync phase. The members in `missing` have one rebalance timeout to send SyncGroup. */
export function syncRound(
  { now, membership }: Pick<Draft, "now" | "membership">,
  missing: SyncRound["missing"],
): SyncRound {
  const deadline = now + rebalanceTimeoutMs(membership);
  return { kind: "sync", missing, waiting: PersistentMap.empty(), deadline };
}

/** Removes the member, and fails its waiting request with UNKNOWN_MEMBER_ID. */
export function removeMember(draft: Draft, memberId: string, cause: MemberCause): void {
  draft.reportMember(memberId, cause);
  const { membership } = draft;
  draft.respond(membership.round?.waiting.get(memberId), unknownMember(draft.groupId, memberId));
  draft.setLive(withoutMember(membership, memberId));
}
