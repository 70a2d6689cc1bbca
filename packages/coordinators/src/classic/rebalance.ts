import { assert } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import type { CallId } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { forgetConsumerGroup } from "../forget-group.ts";
import { scheduleExpiryCheck } from "../expiry-check.ts";
import { rebalancing, unknownMember } from "../refusals.ts";
import {
  type JoinRound,
  rebalanceTimeoutMs,
  type SyncRound,
  withoutMember,
  withRound,
} from "../roster.ts";
import { electedProtocol, generationFor, memberOf, writeGeneration } from "./generation.ts";
import { renewSession } from "./membership.ts";

// From one generation to the next. Members learn by their heartbeats that the group rebalances,
// stop what they do, and join; when all have, or the time is over, the next generation is written
// down and told to them. So a partition is handed on only after its owner has let go of it, or is
// out (I39). Then they ask for their parts, which the leader gives (sync-group.ts).

/** Calls the members together, unless they are being called already. */
export function beginRebalance(draft: Draft): void {
  const { round } = draft.roster;
  if (round?.kind === "join") return;
  if (round !== null) refuseParts(draft, round.waiting);
  const timeoutMs = rebalanceTimeoutMs(draft.roster);
  const { initialRebalanceDelayMs: delayMs } = draft.context.settings;
  const isFirst = (draft.group?.members.size ?? 0) === 0 && delayMs > 0;
  const deadline = draft.now + (isFirst ? delayMs : timeoutMs);
  const until = draft.now + Math.max(delayMs, timeoutMs);
  const gathering = isFirst ? { hasNewcomer: false, until } : null;
  const next: JoinRound = { kind: "join", waiting: PersistentMap.empty(), deadline, gathering };
  draft.enroll(withRound(draft.roster, next));
}

/** The parts that they ask for are those of a generation that is over. */
function refuseParts(draft: Draft, waiting: SyncRound["waiting"]): void {
  for (const call of waiting.values()) draft.wake(call, rebalancing(draft.groupId));
  draft.enroll(withRound(draft.roster, null));
  for (const memberId of waiting.keys()) renewSession(draft, memberId);
}

/** The member waits for the next generation, to which `beginRebalance` calls; null: told later. */
export function awaitGeneration(draft: Draft, memberId: string, call: CallId): null {
  const { round } = draft.roster;
  assert(round?.kind === "join", "nobody is called together");
  // Its client has asked twice, and gave up the first question.
  draft.wake(round.waiting.get(memberId), rebalancing(draft.groupId));
  const gathering = round.gathering && { ...round.gathering, hasNewcomer: round.waiting.size > 0 };
  const waiting = round.waiting.set(memberId, call);
  draft.enroll(withRound(draft.roster, { ...round, waiting, gathering }));
  completeIfAllJoined(draft);
  return null;
}

/** Nobody has to wait any longer than it takes. A group that begins gathers until its deadline. */
export function completeIfAllJoined(draft: Draft): void {
  const { round, members, promised } = draft.roster;
  if (round?.kind !== "join" || round.gathering !== null) return;
  if (members.size === 0 || (round.waiting.size === members.size && promised.size === 0)) {
    completeJoin(draft, round);
  }
}

/** The deadline has come. */
export function endJoinRound(draft: Draft, round: JoinRound): void {
  const { gathering } = round;
  if (gathering?.hasNewcomer === true && draft.now < gathering.until) {
    const { initialRebalanceDelayMs } = draft.context.settings;
    const deadline = Math.min(draft.now + initialRebalanceDelayMs, gathering.until);
    const next = { ...round, deadline, gathering: { ...gathering, hasNewcomer: false } };
    draft.enroll(withRound(draft.roster, next));
    return;
  }
  completeJoin(draft, round);
}

/**
 * Whoever has joined is the next generation, with those static members that are away: they may come
 * back as they were until their session ends (KIP-345).
 */
function completeJoin(draft: Draft, { waiting: joined }: JoinRound): void {
  for (const { memberId, instanceId } of draft.roster.members.values()) {
    if (instanceId === null && !joined.has(memberId)) {
      draft.enroll(withoutMember(draft.roster, memberId));
    }
  }
  const { roster } = draft;
  if (roster.members.size === 0) {
    writeEmptyGeneration(draft);
    return;
  }
  if (joined.size === 0) {
    const deadline = draft.now + rebalanceTimeoutMs(roster);
    draft.enroll(withRound(roster, { kind: "join", waiting: joined, deadline, gathering: null }));
    return;
  }
  beginGeneration(draft, joined);
}

function writeEmptyGeneration(draft: Draft): void {
  const { group } = draft;
  draft.enroll(withRound(draft.roster, null));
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
 * The generation is written down before anybody hears of it, so that after a failover none gets the
 * same number (I40). Kafka writes it down once the leader has assigned.
 */
function beginGeneration(draft: Draft, joined: JoinRound["waiting"]): void {
  const { group, roster } = draft;
  const generation = draft.lastGeneration + 1;
  forgetConsumerGroup(draft);
  const protocol = electedProtocol(roster);
  const inOrder = [...joined].sort(([, a], [, b]) => a - b);
  const [first] = inOrder as [[string, CallId]];
  const isLedAgain = group !== undefined && group.leader !== null && joined.has(group.leader);
  writeGeneration(draft, {
    protocolType: roster.protocolType,
    generation,
    protocol,
    leader: isLedAgain ? group.leader : first[0],
    isSettled: false,
    members: roster.members.values().map((member) => memberOf(member, protocol)),
  });
  const missing = PersistentMap.empty<string, true>().setAll(inOrder.map(([id]) => [id, true]));
  draft.enroll(withRound(draft.roster, syncRound(draft, missing)));
  for (const [memberId, call] of inOrder) {
    renewSession(draft, memberId);
    draft.wake(call, generationFor(draft.group as NonNullable<typeof group>, memberId));
  }
}

/** Everybody in `missing` has as long as for a rebalance to ask for its part. */
export function syncRound(
  { now, roster }: Pick<Draft, "now" | "roster">,
  missing: SyncRound["missing"],
): SyncRound {
  const deadline = now + rebalanceTimeoutMs(roster);
  return { kind: "sync", missing, waiting: PersistentMap.empty(), deadline };
}

/** The member is out. Whoever waits in its name is told to join anew. */
export function dismiss(draft: Draft, memberId: string): void {
  const { roster } = draft;
  draft.wake(roster.round?.waiting.get(memberId), unknownMember(draft.groupId, memberId));
  draft.enroll(withoutMember(roster, memberId));
}
