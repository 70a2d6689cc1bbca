import type { Millis } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import { everybodySyncs } from "./classic/sync-group.ts";
import type { PlanContext } from "./draft.ts";
import type { ClassicGroup, Image } from "./image.ts";
import { emptyRoster, type Roster, withMember, withRound } from "./roster.ts";
import type { CoordinatorState } from "./state.ts";

/**
 * A coordinator begins with what its log says, once all of it is replayed. Every member has a whole
 * session to be heard from: that its last coordinator is gone is no fault of its own. Each group
 * then wants to be woken at its `wakeAt`.
 */
export function takeOver(image: Image, { now, settings }: Beginning): CoordinatorState {
  const expiryCheckAt = now + settings.offsetsRetentionCheckIntervalMs;
  const idle = { ...emptyRoster, expiryCheckAt, wakeAt: expiryCheckAt };
  const { groups, consumerGroups, offsets } = image;
  const ids = new Set([...groups.keys(), ...consumerGroups.keys(), ...offsets.keys()]);
  const rosters = [...ids].map((groupId) => {
    // Members of consumer groups get their sessions when the group is woken, at once.
    if (consumerGroups.has(groupId)) return [groupId, { ...idle, wakeAt: now }] as const;
    const group = groups.get(groupId);
    const isEmpty = group === undefined || group.members.size === 0;
    return [groupId, isEmpty ? idle : rosterOf(group, now)] as const;
  });
  return { image, rosters: PersistentMap.empty<string, Roster>().setAll(rosters) };
}

type Beginning = Pick<PlanContext, "now" | "settings">;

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
