import type { Millis } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import type { CallId, Protocol } from "./commands.ts";
import { footprintOf } from "./footprint.ts";
import { rebalanceTimeoutMsMin } from "./limits.ts";

// Who is in a group at this moment. The image says of whom a generation consists; between two
// generations members come and go, and that is nobody's business but the coordinator's.

export interface Roster {
  /** What the members are here for; "" before the first. */
  readonly protocolType: string;
  readonly members: PersistentMap<string, RosterMember>;
  /** Index: member ids of the static members, by instance id (I42). */
  readonly instances: PersistentMap<string, string>;
  /** Index: how many members know a protocol. */
  readonly supporters: PersistentMap<string, number>;
  /** Index: the sum of the members' footprints. */
  readonly memberBytes: number;
  /** Ids that were given out and not used yet, and until when they are kept (KIP-394). */
  readonly promised: PersistentMap<string, Millis>;
  /** Null: all members have their part of the present generation. */
  readonly round: JoinRound | SyncRound | null;
  /** Members to whom the coordinator assigns: its log says all else about them. */
  readonly sessions: Sessions;
  /**
   * The group is not checked for expiry before this time, and exists until then even without
   * members and offsets. 0: no check is scheduled.
   */
  readonly expiryCheckAt: Millis;
  /** Invariant: not after any of the deadlines in here. */
  readonly wakeAt: Millis;
}

export interface RosterMember {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly sessionTimeoutMs: Millis;
  readonly rebalanceTimeoutMs: Millis;
  /** Those that it likes best first. Of a member known only from the log there is one. */
  readonly protocols: readonly Protocol[];
  /** It is given up unless it is heard from. Infinity: it waits for an answer. */
  readonly deadline: Millis;
}

/** PreparingRebalance: members are called together for the next generation. */
export interface JoinRound {
  readonly kind: "join";
  /** Whoever has joined. */
  readonly waiting: PersistentMap<string, CallId>;
  /** Whoever has not joined by then is left out. */
  readonly deadline: Millis;
  /** A group that begins waits for others who begin at the same time; null: this one is known. */
  readonly gathering: Gathering | null;
}

export interface Gathering {
  /** Somebody came since the deadline was set: it is worth waiting on. */
  readonly hasNewcomer: boolean;
  /** But not for longer than this. */
  readonly until: Millis;
}

/** The members of a new generation ask for their parts. */
export interface SyncRound {
  readonly kind: "sync";
  /** Whoever has not asked. */
  readonly missing: PersistentMap<string, true>;
  /** Whoever asked before the leader has assigned. */
  readonly waiting: PersistentMap<string, CallId>;
  /** Whoever is missing then is given up. */
  readonly deadline: Millis;
}

/** Until when a consumer group waits for whom: as the classic members of a roster have it. */
export interface Sessions {
  /** By member: it is given up unless it is heard from. */
  readonly deadlines: PersistentMap<string, Millis>;
  /** By member that has to do something for the others: they wait for it no longer than this. */
  readonly tasks: PersistentMap<string, Millis>;
}

const noSessions: Sessions = {
  deadlines: PersistentMap.empty(),
  tasks: PersistentMap.empty(),
};

export const emptyRoster: Roster = {
  protocolType: "",
  members: PersistentMap.empty(),
  instances: PersistentMap.empty(),
  supporters: PersistentMap.empty(),
  memberBytes: 0,
  promised: PersistentMap.empty(),
  round: null,
  sessions: noSessions,
  expiryCheckAt: 0,
  wakeAt: Number.POSITIVE_INFINITY,
};

/** What a request says is gone with its frame: a copy, which `slice` of a Buffer is not. */
export function copied(protocols: readonly Protocol[]): readonly Protocol[] {
  return protocols.map(({ name, metadata }) => ({ name, metadata: new Uint8Array(metadata) }));
}

/** Adds the member, or replaces what is known of it. */
export function withMember(roster: Roster, member: RosterMember): Roster {
  const { memberId, instanceId, deadline } = member;
  const { members, instances, supporters, promised, wakeAt } = roster;
  const before = members.get(memberId);
  return {
    ...roster,
    members: members.set(memberId, member),
    instances: instanceId === null ? instances : instances.set(instanceId, memberId),
    supporters: counted(before ? counted(supporters, before, -1) : supporters, member, 1),
    memberBytes: roster.memberBytes + footprintOf(member) - footprintOf(before),
    promised: promised.delete(memberId),
    wakeAt: Math.min(wakeAt, deadline),
  };
}

/** Whoever waits in its name must have been answered. */
export function withoutMember(roster: Roster, memberId: string): Roster {
  const { members, instances, supporters, round } = roster;
  const member = members.get(memberId);
  if (member === undefined) return roster;
  const { instanceId } = member;
  return {
    ...roster,
    members: members.delete(memberId),
    instances: instanceId === null ? instances : instances.delete(instanceId),
    supporters: counted(supporters, member, -1),
    memberBytes: roster.memberBytes - footprintOf(member),
    round: round === null ? null : leftBy(round, memberId),
  };
}

function leftBy(round: JoinRound | SyncRound, memberId: string): JoinRound | SyncRound {
  const waiting = round.waiting.delete(memberId);
  if (round.kind === "join") return { ...round, waiting };
  return { ...round, waiting, missing: round.missing.delete(memberId) };
}

function counted(
  supporters: Roster["supporters"],
  { protocols }: RosterMember,
  change: 1 | -1,
): Roster["supporters"] {
  let counts = supporters;
  for (const name of new Set(protocols.map((protocol) => protocol.name))) {
    const count = (counts.get(name) ?? 0) + change;
    counts = count > 0 ? counts.set(name, count) : counts.delete(name);
  }
  return counts;
}

/** The same member was heard from: costs the same however many there are. */
export function withDeadline(roster: Roster, member: RosterMember, deadline: Millis): Roster {
  return {
    ...roster,
    members: roster.members.set(member.memberId, { ...member, deadline }),
    wakeAt: Math.min(roster.wakeAt, deadline),
  };
}

export function withRound(roster: Roster, round: Roster["round"]): Roster {
  return { ...roster, round, wakeAt: Math.min(roster.wakeAt, round?.deadline ?? roster.wakeAt) };
}

/** The earliest of all times in the roster. Only whoever was woken has to know it exactly. */
export function nextDeadline({ members, promised, round, sessions }: Roster): Millis {
  let earliest = round?.deadline ?? Number.POSITIVE_INFINITY;
  for (const { deadline } of members.values()) earliest = Math.min(earliest, deadline);
  for (const times of [promised, sessions.deadlines, sessions.tasks]) {
    for (const until of times.values()) earliest = Math.min(earliest, until);
  }
  return earliest;
}

/** True while the member's request is kept open: it cannot send heartbeats then. */
export function isWaiting({ round }: Roster, memberId: string): boolean {
  return round?.waiting.has(memberId) === true;
}

/** How long the slowest member may take to come to a rebalance. */
export function rebalanceTimeoutMs({ members }: Roster): Millis {
  return members
    .values()
    .reduce((longest, each) => Math.max(longest, each.rebalanceTimeoutMs), rebalanceTimeoutMsMin);
}
