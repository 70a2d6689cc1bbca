import { compareText } from "@sordini/metadata";
import type { GroupType } from "@sordini/model";
import { emptyAssignment } from "../classic/generation.ts";
import { classicGroupOf } from "../image.ts";
import {
  type CoordinatorState,
  groupIdsOf,
  type GroupState,
  membershipOf,
  stateOf,
} from "../state.ts";

/** One entry of a ListGroups response. */
export interface ListedGroup {
  readonly groupId: string;
  readonly type: GroupType | "share";
  readonly state: GroupState;
  /** The protocol type, or "" for a group that only stores offsets. */
  readonly protocolType: string;
}

export interface GroupDescription extends ListedGroup {
  /** The selected protocol, or "" unless the group is stable. */
  readonly protocol: string;
  readonly members: readonly MemberDescription[];
}

export interface MemberDescription {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  /** The subscription and the assignment are empty unless the group is stable. */
  readonly subscription: Uint8Array;
  readonly assignment: Uint8Array;
}

/** Lists all groups of this coordinator, sorted by id. */
export function listGroups(state: CoordinatorState): readonly ListedGroup[] {
  const unwritten = state.liveGroups.keys().filter((groupId) => stateOf(state, groupId) !== "Dead");
  const ids = new Set([...groupIdsOf(state.image), ...unwritten]);
  return [...ids].sort(compareText).map((groupId) => summaryOf(state, groupId));
}

function summaryOf(state: CoordinatorState, groupId: string): ListedGroup {
  const group = state.image.groups.get(groupId);
  switch (group?.type) {
    case "consumer":
    case "share":
      return {
        groupId,
        type: group.type,
        state: stateOf(state, groupId),
        protocolType: group.type,
      };
    case "classic":
    case undefined: {
      const protocolType = group?.protocolType ?? membershipOf(state, groupId).protocolType;
      return { groupId, type: "classic", state: stateOf(state, groupId), protocolType };
    }
  }
}

/** Describes a classic group and its members. A group that does not exist has the state Dead. */
export function describeGroup(state: CoordinatorState, groupId: string): GroupDescription {
  const group = classicGroupOf(state.image, groupId);
  const summary = summaryOf(state, groupId);
  const isStable = summary.state === "Stable";
  const present = membershipOf(state, groupId).members.values();
  const members = present.map(({ memberId, instanceId, clientId, clientHost }) => {
    const stored = isStable ? group?.members.get(memberId) : undefined;
    const { subscription = emptyAssignment, assignment = emptyAssignment } = stored ?? {};
    return { memberId, instanceId, clientId, clientHost, subscription, assignment };
  });
  return {
    ...summary,
    protocol: isStable ? (group?.protocol ?? "") : "",
    members: members.sort((a, b) => compareText(a.memberId, b.memberId)),
  };
}
