import type { Millis } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import type { Assignment } from "./assignment.ts";
import type { CallId, Protocol } from "./commands.ts";
import { footprintOf } from "./footprint.ts";
import { rebalanceTimeoutMsMin } from "./limits.ts";

/**
 * The state of a group that exists only in the coordinator's memory: sessions, deadlines and
 * waiting requests. `rebuild` derives it from the image after a takeover or a failed append.
 */
export type LiveGroup = ClassicMembership | ConsumerSessions;

interface Schedule {
  /**
   * The group is not checked for expiry before this time, and exists until then even without
   * members and offsets. It is 0 if no check is scheduled.
   */
  readonly expiryCheckAt: Millis;
  /** When to wake the group. It is never later than any of the group's deadlines. */
  readonly wakeAt: Millis;
}

/** The current members of a classic group. During a rebalance they differ from the stored ones. */
export interface ClassicMembership extends Schedule {
  readonly type: "classic";
  /** The members' protocol type, or "" before the first member joins. */
  readonly protocolType: string;
  readonly members: PersistentMap<string, LiveMember>;
  /** Index: the member id of each static member, by instance id (I42). */
  readonly instances: PersistentMap<string, string>;
  /** Index: how many members support each protocol. */
  readonly protocolCounts: PersistentMap<string, number>;
  /** Index: the sum of the members' footprints. */
  readonly memberBytes: number;
  /** The member ids that were issued but not yet used, with their expiry times (KIP-394). */
  readonly pendingIds: PersistentMap<string, Millis>;
  /** The current phase of a rebalance, or null once every member has fetched its assignment. */
  readonly round: JoinRound | SyncRound | null;
}

export interface LiveMember {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly sessionTimeoutMs: Millis;
  readonly rebalanceTimeoutMs: Millis;
  /** The supported protocols, most preferred first. A member rebuilt from the log has only one. */
  readonly protocols: readonly Protocol[];
  /** When the session expires. It is Infinity while the member waits for a response. */
  readonly deadline: Millis;
}

/** The join phase of a rebalance, which Kafka calls PreparingRebalance. */
export interface JoinRound {
  readonly kind: "join";
  /** The JoinGroup request of each member that has rejoined. */
  readonly waiting: PersistentMap<string, CallId>;
  /** When dynamic members that have not rejoined are removed. */
  readonly deadline: Millis;
  /** Set while a new group waits out `group.initial.rebalance.delay.ms`. */
  readonly initialDelay: InitialDelay | null;
}

export interface InitialDelay {
  /** Whether a member has joined since the deadline was set, which extends the delay. */
  readonly hasNewMember: boolean;
  /** The time beyond which the delay is not extended. */
  readonly until: Millis;
}

/** The sync phase of a rebalance, in which the members fetch their assignments. */
export interface SyncRound {
  readonly kind: "sync";
  /** The members that have not sent SyncGroup yet. */
  readonly missing: PersistentMap<string, true>;
  /** The SyncGroup requests that are waiting for the leader's assignment. */
  readonly waiting: PersistentMap<string, CallId>;
  /** When the missing members are removed. */
  readonly deadline: Millis;
}

/**
 * The deadlines and preferences of a consumer group's members. The rest is in the image. A share
 * group uses only `deadlines`.
 */
export interface ConsumerSessions extends Schedule {
  readonly type: "consumer";
  /** When each member's session expires. */
  readonly deadlines: PersistentMap<string, Millis>;
  /** When each member that must revoke partitions or rejoin is removed for not doing so. */
  readonly rebalanceDeadlines: PersistentMap<string, Millis>;
  /** The preferred partitions of each member that named any in its latest heartbeat. */
  readonly preferences: PersistentMap<string, Assignment>;
  /** The estimated memory of `preferences`, in bytes. */
  readonly preferenceBytes: number;
  /** A share group's target assignments, for the members that are not silent. */
  readonly shareTargets?: {
    /** The group epoch for which they were computed. */
    readonly epoch: number;
    /** The earliest time at which one of these members can count as silent. */
    readonly checkAt: Millis;
    readonly targets: ReadonlyMap<string, Assignment>;
  };
}

export const emptyMembership: ClassicMembership = {
  type: "classic",
  protocolType: "",
  members: PersistentMap.empty(),
  instances: PersistentMap.empty(),
  protocolCounts: PersistentMap.empty(),
  memberBytes: 0,
  pendingIds: PersistentMap.empty(),
  round: null,
  expiryCheckAt: 0,
  wakeAt: Number.POSITIVE_INFINITY,
};

/** Returns `live` if it is classic, and otherwise an empty membership with the same schedule. */
export function asClassic(live: LiveGroup): ClassicMembership {
  if (live.type === "classic") return live;
  return { ...emptyMembership, expiryCheckAt: live.expiryCheckAt, wakeAt: live.wakeAt };
}

/** Returns `live` for a consumer group, and otherwise empty sessions with the same schedule. */
export function asConsumer(live: LiveGroup): ConsumerSessions {
  if (live.type === "consumer") return live;
  return {
    type: "consumer",
    deadlines: PersistentMap.empty(),
    rebalanceDeadlines: PersistentMap.empty(),
    preferences: PersistentMap.empty(),
    preferenceBytes: 0,
    expiryCheckAt: live.expiryCheckAt,
    wakeAt: live.wakeAt,
  };
}

/**
 * Copies the metadata out of the request's buffer. `slice` of a Buffer would only return a view.
 */
export function copyProtocols(protocols: readonly Protocol[]): readonly Protocol[] {
  return protocols.map(({ name, metadata }) => ({ name, metadata: new Uint8Array(metadata) }));
}

/** Adds the member, or replaces the member with the same id. */
export function withMember(membership: ClassicMembership, member: LiveMember): ClassicMembership {
  const { memberId, instanceId, deadline } = member;
  const { members, instances, protocolCounts, pendingIds, wakeAt } = membership;
  const before = members.get(memberId);
  return {
    ...membership,
    members: members.set(memberId, member),
    instances: instanceId === null ? instances : instances.set(instanceId, memberId),
    protocolCounts: adjustCounts(
      before ? adjustCounts(protocolCounts, before, -1) : protocolCounts,
      member,
      1,
    ),
    memberBytes: membership.memberBytes + footprintOf(member) - footprintOf(before),
    pendingIds: pendingIds.delete(memberId),
    wakeAt: Math.min(wakeAt, deadline),
  };
}

/** Removes the member. The caller must already have responded to its waiting request. */
export function withoutMember(membership: ClassicMembership, memberId: string): ClassicMembership {
  const { members, instances, protocolCounts, round } = membership;
  const member = members.get(memberId);
  if (member === undefined) return membership;
  const { instanceId } = member;
  return {
    ...membership,
    members: members.delete(memberId),
    instances: instanceId === null ? instances : instances.delete(instanceId),
    protocolCounts: adjustCounts(protocolCounts, member, -1),
    memberBytes: membership.memberBytes - footprintOf(member),
    round: round === null ? null : roundWithout(round, memberId),
  };
}

function roundWithout(round: JoinRound | SyncRound, memberId: string): JoinRound | SyncRound {
  const waiting = round.waiting.delete(memberId);
  if (round.kind === "join") return { ...round, waiting };
  return { ...round, waiting, missing: round.missing.delete(memberId) };
}

function adjustCounts(
  protocolCounts: ClassicMembership["protocolCounts"],
  { protocols }: LiveMember,
  change: 1 | -1,
): ClassicMembership["protocolCounts"] {
  let counts = protocolCounts;
  for (const name of new Set(protocols.map((protocol) => protocol.name))) {
    const count = (counts.get(name) ?? 0) + change;
    counts = count > 0 ? counts.set(name, count) : counts.delete(name);
  }
  return counts;
}

/** Sets a member's session deadline in constant time. */
export function withDeadline(
  membership: ClassicMembership,
  member: LiveMember,
  deadline: Millis,
): ClassicMembership {
  return {
    ...membership,
    members: membership.members.set(member.memberId, { ...member, deadline }),
    wakeAt: Math.min(membership.wakeAt, deadline),
  };
}

/** Sets the phase of the rebalance, and ensures that the group is woken by its deadline. */
export function withRound(
  membership: ClassicMembership,
  round: ClassicMembership["round"],
): ClassicMembership {
  return {
    ...membership,
    round,
    wakeAt: Math.min(membership.wakeAt, round?.deadline ?? membership.wakeAt),
  };
}

/**
 * Returns the group's earliest deadline. It visits every member, so only `planWakeGroup` calls it.
 */
export function nextDeadline(live: LiveGroup): Millis {
  return deadlinesOf(live).reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
}

function deadlinesOf(live: LiveGroup): Millis[] {
  switch (live.type) {
    case "consumer":
      return [...live.deadlines.values(), ...live.rebalanceDeadlines.values()];
    case "classic":
      return [
        ...live.members.values().map(({ deadline }) => deadline),
        ...live.pendingIds.values(),
        live.round?.deadline ?? Number.POSITIVE_INFINITY,
      ];
  }
}

/** Returns whether the member is waiting for a response, during which it cannot send heartbeats. */
export function isWaiting({ round }: ClassicMembership, memberId: string): boolean {
  return round?.waiting.has(memberId) === true;
}

/** Returns the group's rebalance timeout, which is the largest of its members' timeouts. */
export function rebalanceTimeoutMs({ members }: ClassicMembership): Millis {
  return members
    .values()
    .reduce((longest, each) => Math.max(longest, each.rebalanceTimeoutMs), rebalanceTimeoutMsMin);
}
