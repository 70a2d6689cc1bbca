import type { Millis } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import { everybodySyncs } from "./classic/sync-group.ts";
import type { PlanContext } from "./draft.ts";
import type { ClassicGroup, Image } from "./image.ts";
import { emptyRoster, noSessions, type Roster, withMember, withRound } from "./roster.ts";
import type { CoordinatorState } from "./state.ts";

/**
 * A coordinator begins with what its log says, once all of it is replayed. Every member has a whole
 * session to be heard from: that its last coordinator is gone is no fault of its own. Each group
 * then wants to be woken at its `wakeAt`.
 */
export function takeOver(image: Image, { now, wallMs, settings }: Beginning): CoordinatorState {
  // Members of consumer groups get their sessions when the group is woken, at once.
  const sessions = { ...noSessions, emptySince: wallMs };
  // Nobody is in any hurry to forget: when to do so is looked up at the first check.
  const wakeAt = now + settings.offsetsRetentionCheckIntervalMs;
  const { groups, consumerGroups, offsets } = image;
  const ids = new Set([...groups.keys(), ...consumerGroups.keys(), ...offsets.keys()]);
  const rosters = [...ids].map((groupId) => {
    if (consumerGroups.has(groupId))
      return [groupId, { ...emptyRoster, sessions, wakeAt: now }] as const;
    const group = groups.get(groupId);
    const isEmpty = group === undefined || group.members.size === 0;
    return [groupId, isEmpty ? { ...emptyRoster, wakeAt } : rosterOf(group, now)] as const;
  });
  return { image, rosters: PersistentMap.empty<string, Roster>().setAll(rosters) };
}

type Beginning = Pick<PlanContext, "now" | "wallMs" | "settings">;

/** Of a group with members, by what the log says of them. */
export function rosterOf(group: ClassicGroup, now: Millis): Roster {
  const { protocolType, protocol, members, settledAt } = group;
  let roster: Roster = { ...emptyRoster, protocolType };
  for (const { subscription, assignment: _, ...member } of members.values()) {
    const protocols = [{ name: protocol ?? "", metadata: subscription }];
    roster = withMember(roster, { ...member, protocols, deadline: now + member.sessionTimeoutMs });
  }
  return settledAt === -1 ? withRound(roster, everybodySyncs({ now, roster }, group)) : roster;
}
