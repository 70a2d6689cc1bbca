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
  awayEpoch,
  type ConsumerHeartbeat,
  type GroupReply,
  hasNews,
  type Image,
} from "@sordini/coordinators";
import { memberGraceMs, memberTakeOverGraceMs } from "../limits.ts";
import type { MemberName, MemberSession, MemberEvents } from "./api.ts";

// A member that keeps a stream to its coordinator need not poll, and its death need not be waited
// for. Both are shortcuts in time only: what the group decides is decided by the same heartbeats as
// for everybody else (docs/adr/0026).

/** Ids of such members begin so: by it the next coordinator knows whose streams to expect. */
export const sessionMemberPrefix = "sordini-session-";

export interface MemberSessionsHost {
  readonly timers: Timers;
  /** The groups, once all that is under way has committed. */
  readonly image: () => Image;
  readonly carryOut: (command: ConsumerHeartbeat) => Promise<GroupReply | null>;
}

type Presence =
  | { readonly kind: "connected"; readonly events: MemberEvents }
  | { readonly kind: "expected"; readonly timer: Timer };

/** The members with streams of one coordinator's groups. */
export class MemberSessions {
  readonly #host: MemberSessionsHost;
  /** By group and member. */
  readonly #groups = new Map<string, Map<string, Presence>>();
  /** Groups whose members are looked at when this turn ends. */
  readonly #changed = new Set<string>();

  constructor(host: MemberSessionsHost) {
    this.#host = host;
  }

  /** The log is loaded: whoever died together with the last coordinator will not come. */
  takeOver(): void {
    for (const [groupId, { parts }] of this.#host.image().consumerGroups) {
      for (const [memberId, { epoch }] of parts) {
        const isExpected = memberId.startsWith(sessionMemberPrefix) && epoch !== awayEpoch;
        if (isExpected) this.#expect({ groupId, memberId }, memberTakeOverGraceMs);
      }
    }
  }

  open(member: MemberName, events: MemberEvents): MemberSession {
    const { groupId, memberId } = member;
    const before = this.#presenceOf(member);
    const presence = { kind: "connected", events } as const;
    this.#set(member, presence);
    if (before !== undefined) end(before, replaced);
    return {
      memberId,
      isSettled: () =>
        this.#host.image().consumerGroups.get(groupId)?.parts.get(memberId)?.state === "stable",
      close: () => {
        if (this.#presenceOf(member) === presence) this.#expect(member, memberGraceMs);
      },
    };
  }

  /** The group's members, or what they have, may be others now. */
  onChanged(groupId: string): void {
    if (!this.#groups.has(groupId) || this.#changed.has(groupId)) return;
    this.#changed.add(groupId);
    this.#host.timers.soon(() => {
      this.#changed.delete(groupId);
      const group = this.#host.image().consumerGroups.get(groupId);
      for (const [memberId, presence] of this.#groups.get(groupId) ?? []) {
        if (presence.kind === "connected" && hasNews(group, memberId)) presence.events.onNews();
      }
    });
  }

  /** Ends every stream. Nobody leaves on that account. */
  stop(why: Failure): void {
    const all = [...this.#groups.values()].flatMap((members) => [...members.values()]);
    this.#groups.clear();
    for (const presence of all) end(presence, why);
  }

  #expect(member: MemberName, withinMs: Millis): void {
    const timer = this.#host.timers.after(withinMs, () => void this.#giveUp(member));
    this.#set(member, { kind: "expected", timer });
  }

  async #giveUp(member: MemberName): Promise<void> {
    const presence = this.#presenceOf(member);
    const reply = await this.#host.carryOut(leaveOf(member, this.#host.image()));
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

const replaced = failure("NETWORK_EXCEPTION", "the member has opened another stream");

function end(presence: Presence, why: Failure): void {
  if (presence.kind === "connected") presence.events.onEnded(why);
  else presence.timer.cancel();
}

/** What the member would have said. A static one keeps its partitions for its next process. */
function leaveOf({ groupId, memberId }: MemberName, image: Image): ConsumerHeartbeat {
  const instanceId = image.consumerGroups.get(groupId)?.members.get(memberId)?.instanceId ?? null;
  return {
    kind: "consumerHeartbeat",
    groupId,
    memberId,
    memberEpoch: instanceId === null ? -1 : awayEpoch,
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
