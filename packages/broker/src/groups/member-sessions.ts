import {
  type Failure,
  failure,
  isFailure,
  isRetriable,
  type Millis,
  type Timer,
  type Timers,
} from "@sordini/base";
import {
  type ConsumerHeartbeat,
  consumerGroupOf,
  type GroupReply,
  hasUpdate,
  type Image,
  staticLeaveEpoch,
} from "@sordini/coordinators";
import { memberGraceMs, memberTakeOverGraceMs } from "../limits.ts";
import type { MemberName, MemberSession, MemberEvents } from "./api.ts";

// A member that keeps a session open to its coordinator does not need to poll for changes, and its
// failure is noticed when its connection closes. Sessions only speed things up: the
// group still makes every decision through ordinary heartbeats (docs/adr/0094).

/** The prefix of these members' ids. It tells a new coordinator which members should reconnect. */
export const sessionMemberPrefix = "sordini-session-";

export interface MemberSessionsHost {
  readonly timers: Timers;
  /** Returns the latest image, including changes that have not committed yet. */
  readonly image: () => Image;
  readonly execute: (command: ConsumerHeartbeat) => Promise<GroupReply | null>;
}

type Presence =
  | { readonly kind: "connected"; readonly events: MemberEvents }
  | { readonly kind: "expected"; readonly timer: Timer };

/** Tracks the members of one shard that are connected by a session. */
export class MemberSessions {
  readonly #host: MemberSessionsHost;
  /** The state of each session, by group id and member id. */
  readonly #groups = new Map<string, Map<string, Presence>>();
  /** The groups whose members will be checked for updates in the next tick. */
  readonly #changed = new Set<string>();

  constructor(host: MemberSessionsHost) {
    this.#host = host;
  }

  /** Starts a grace period for all session members, as some may have died with the old leader. */
  takeOver(): void {
    for (const [groupId, group] of this.#host.image().groups) {
      if (group.type !== "consumer") continue;
      for (const [memberId, { epoch }] of group.assignments) {
        const isExpected = memberId.startsWith(sessionMemberPrefix) && epoch !== staticLeaveEpoch;
        if (isExpected) this.#expect({ groupId, memberId }, memberTakeOverGraceMs);
      }
    }
  }

  /** Registers a member's session, and ends its previous one. */
  open(member: MemberName, events: MemberEvents): MemberSession {
    const { groupId, memberId } = member;
    const before = this.#presenceOf(member);
    const presence = { kind: "connected", events } as const;
    this.#set(member, presence);
    if (before !== undefined) end(before, replaced);
    return {
      memberId,
      isSettled: () => {
        const group = consumerGroupOf(this.#host.image(), groupId);
        return group?.assignments.get(memberId)?.state === "stable";
      },
      close: () => {
        if (this.#presenceOf(member) === presence) this.#expect(member, memberGraceMs);
      },
    };
  }

  /** Notifies each connected member of the group for which the change has produced an update. */
  onChanged(groupId: string): void {
    if (!this.#groups.has(groupId) || this.#changed.has(groupId)) return;
    this.#changed.add(groupId);
    this.#host.timers.soon(() => {
      this.#changed.delete(groupId);
      const group = consumerGroupOf(this.#host.image(), groupId);
      for (const [memberId, presence] of this.#groups.get(groupId) ?? []) {
        if (presence.kind === "connected" && hasUpdate(group, memberId)) presence.events.onUpdate();
      }
    });
  }

  /** Ends every session without removing any member. */
  stop(reason: Failure): void {
    const all = [...this.#groups.values()].flatMap((members) => [...members.values()]);
    this.#groups.clear();
    for (const presence of all) end(presence, reason);
  }

  #expect(member: MemberName, withinMs: Millis): void {
    const timer = this.#host.timers.after(withinMs, () => void this.#removeMember(member));
    this.#set(member, { kind: "expected", timer });
  }

  async #removeMember(member: MemberName): Promise<void> {
    const presence = this.#presenceOf(member);
    const reply = await this.#host.execute(leaveOf(member, this.#host.image()));
    if (this.#presenceOf(member) !== presence) return;
    if (reply !== null && isFailure(reply) && isRetriable(reply.error)) {
      return this.#expect(member, memberGraceMs);
    }
    const members = this.#groups.get(member.groupId);
    members?.delete(member.memberId);
    if (members?.size === 0) this.#groups.delete(member.groupId);
  }

  #presenceOf({ groupId, memberId }: MemberName): Presence | undefined {
    return this.#groups.get(groupId)?.get(memberId);
  }

  #set({ groupId, memberId }: MemberName, presence: Presence): void {
    const members = this.#groups.get(groupId) ?? new Map<string, Presence>();
    this.#groups.set(groupId, members.set(memberId, presence));
  }
}

const replaced = failure("NETWORK_EXCEPTION", "The member has opened another session");

function end(presence: Presence, reason: Failure): void {
  if (presence.kind === "connected") presence.events.onEnded(reason);
  else presence.timer.cancel();
}

/** Builds the heartbeat with which the member leaves. A static member leaves only temporarily. */
function leaveOf({ groupId, memberId }: MemberName, image: Image): ConsumerHeartbeat {
  const instanceId = consumerGroupOf(image, groupId)?.members.get(memberId)?.instanceId ?? null;
  return {
    kind: "consumerHeartbeat",
    groupId,
    memberId,
    isDisconnected: true,
    memberEpoch: instanceId === null ? -1 : staticLeaveEpoch,
    instanceId,
    rackId: null,
    clientId: "",
    clientHost: "",
    rebalanceTimeoutMs: null,
    subscribedTopicNames: null,
    subscribedTopicRegex: null,
    serverAssignor: null,
    owned: null,
  };
}
