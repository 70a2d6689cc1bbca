import { assert, type Failure, type Millis, type Rng, type Portion } from "@sordini/base";
import type { ClusterEvent, TransactionRef } from "@sordini/model";
import type { Image as ClusterImage } from "@sordini/metadata";
import type { CallId, GroupReply } from "./commands.ts";
import type { ConsumerGroup } from "./consumer/group.ts";
import {
  type ClassicGroup,
  classicGroupOf,
  consumerGroupOf,
  type Image,
  shareGroupOf,
} from "./image.ts";
import type { CoordinatorRecord } from "./log/records.ts";
import { type MemberCause, memberEvent } from "./rebalance-events.ts";
import { replay, replayAll, replayPending } from "./replay.ts";
import {
  asClassic,
  asConsumer,
  type ConsumerSessions,
  emptyMembership,
  type LiveGroup,
  type ClassicMembership,
  type LiveMember,
} from "./live-group.ts";
import type { GroupSettings } from "./settings.ts";
import type { CoordinatorState } from "./state.ts";
import type { ShareGroup } from "./share/group.ts";

/** The outcome of a command. It has no effect until the coordinator runtime applies it. */
export interface Plan {
  /** The records to append as one batch. */
  readonly records: readonly CoordinatorRecord[];
  /** The transaction to which the batch belongs, if any. */
  readonly transaction: TransactionRef | undefined;
  /** The reply, or null if it is deferred until a later plan lists it in `deferredReplies`. */
  readonly reply: GroupReply | null;
  /** The replies to earlier requests that this command completes. */
  readonly deferredReplies: readonly DeferredReply[];
  /** The reasons for which this command makes the group rebalance. */
  readonly events: readonly ClusterEvent[];
  /** The state after the command. */
  readonly state: CoordinatorState;
  /** The monotonic time at which to wake the group, or Infinity. It replaces any earlier time. */
  readonly wakeAt: Millis;
  /** Whether the group's live state stays valid if the records fail to commit. */
  readonly survivesFailedAppend: boolean;
}

export interface DeferredReply {
  readonly call: CallId;
  readonly reply: GroupReply;
}

/** The inputs of a plan other than the state and the command. */
export interface PlanContext {
  /** The monotonic time, which is used for sessions and deadlines. */
  readonly now: Millis;
  /** The wall-clock time, which is used in records. */
  readonly wallMs: Millis;
  /** True while `wallMs` may be wrong, so that nothing may expire by it (I81). */
  readonly isClockSuspect?: boolean;
  /** The source of member ids. */
  readonly rng: Rng;
  readonly settings: GroupSettings;
  /** The cluster metadata. */
  readonly cluster: ClusterImage;
  readonly patterns: TopicPatterns;
  /** Undefined if the broker has no authorizer, so that every member may see every topic. */
  readonly visibility?: TopicVisibility | undefined;
  /** The principal's portion of the broker's memory for `memberBytesOf`. */
  readonly memberPortion: Portion;
  /** The principal may use this portion of the memory for `offsetBytesOf`. Default: no limit. */
  readonly offsetPortion?: Portion | undefined;
}

/** Resolves subscription patterns (RE2 syntax). Matching can be slow, so it runs outside plans. */
export interface TopicPatterns {
  /** Returns INVALID_REGULAR_EXPRESSION, or null if the pattern is valid. */
  check(pattern: string): Failure | null;
  /**
   * Returns the names of the topics that the pattern matches, or null if they are not known yet.
   * The result may lag behind the metadata. The group is woken when it changes.
   */
  topicsOf(groupId: string, pattern: string): readonly string[] | null;
}

/** Applies the ACLs to the topics that a member's pattern matches. */
export interface TopicVisibility {
  /** Returns false until the member has sent a heartbeat to this coordinator. */
  knows(groupId: string, memberId: string): boolean;
  /**
   * Returns those of `matched` that the member may describe, or null if that is not known yet. The
   * group is woken when the result changes.
   */
  filter(groupId: string, memberId: string, matched: readonly string[]): readonly string[] | null;
}

/**
 * A plan under construction for one group. Each record is replayed as it is added, so that later
 * decisions of the same command see the earlier ones.
 */
export class Draft {
  readonly groupId: string;
  readonly context: PlanContext;
  readonly #before: CoordinatorState;
  readonly #records: CoordinatorRecord[] = [];
  readonly #deferredReplies: DeferredReply[] = [];
  readonly #events: ClusterEvent[] = [];
  readonly #initialGeneration: number;
  #image: Image;
  #live: LiveGroup;
  #transaction: TransactionRef | undefined;

  constructor(state: CoordinatorState, groupId: string, context: PlanContext) {
    this.groupId = groupId;
    this.context = context;
    this.#before = state;
    this.#image = state.image;
    this.#live = state.liveGroups.get(groupId) ?? emptyMembership;
    this.#initialGeneration = this.#generation;
  }

  get now(): Millis {
    return this.context.now;
  }

  /** The image with all records of this draft applied. */
  get image(): Image {
    return this.#image;
  }

  /** The stored group, if it is a classic group. */
  get group(): ClassicGroup | undefined {
    return classicGroupOf(this.#image, this.groupId);
  }

  /** The stored group, if it is a consumer group. */
  get consumerGroup(): ConsumerGroup | undefined {
    return consumerGroupOf(this.#image, this.groupId);
  }

  /** The stored group, if it is a share group. */
  get shareGroup(): ShareGroup | undefined {
    return shareGroupOf(this.#image, this.groupId);
  }

  /**
   * The latest generation or group epoch, or 0 for a new group. It carries over when this plan
   * changes the type of the group, so that the next one is always higher (I40).
   */
  get lastGeneration(): number {
    return Math.max(this.#initialGeneration, this.#generation);
  }

  /** Whether the group has members of any protocol. */
  get hasMembers(): boolean {
    const stored = this.consumerGroup ?? this.shareGroup;
    return this.membership.members.size > 0 || (stored?.members.size ?? 0) > 0;
  }

  /** The group's in-memory state, of either type. */
  get live(): LiveGroup {
    return this.#live;
  }

  /** The in-memory state of a classic group. It is empty if the group is of the other type. */
  get membership(): ClassicMembership {
    return asClassic(this.#live);
  }

  /** The in-memory state of a consumer group or a share group. It is empty for a classic group. */
  get sessions(): ConsumerSessions {
    return asConsumer(this.#live);
  }

  /** Lets `stateOf` read a draft like a `CoordinatorState`. */
  get liveGroups(): Pick<CoordinatorState["liveGroups"], "get"> {
    return { get: () => this.#live };
  }

  /** Makes the plan's batch part of a transaction. */
  joinTransaction(transaction: TransactionRef): void {
    assert(this.#records.length === 0, "a batch must be transactional as a whole");
    this.#transaction = transaction;
  }

  /** Adds a record to the plan and applies it to the draft's image. */
  add(record: CoordinatorRecord): void {
    this.#image =
      this.#transaction === undefined
        ? replay(this.#image, record)
        : replayPending(this.#image, record, this.#transaction.producerId);
    this.#records.push(record);
  }

  /** Like `add` for each record, but the offsets of a topic change the image only once. */
  addAll(records: readonly CoordinatorRecord[]): void {
    if (this.#transaction !== undefined) return records.forEach((record) => this.add(record));
    this.#image = replayAll(this.#image, records);
    for (const record of records) this.#records.push(record);
  }

  /** Replaces the group's in-memory state. */
  setLive(live: LiveGroup): void {
    this.#live = live;
  }

  /** Ensures that the group is woken after at most `delayMs`. */
  wakeWithin(delayMs: Millis): void {
    this.#live = { ...this.#live, wakeAt: Math.min(this.#live.wakeAt, this.now + delayMs) };
  }

  /** Replies to a deferred request. Does nothing if `call` is undefined. */
  respond(call: CallId | undefined, reply: GroupReply): void {
    if (call !== undefined) this.#deferredReplies.push({ call, reply });
  }

  /** Reports a reason for a rebalance. */
  report(event: ClusterEvent): void {
    this.#events.push(event);
  }

  /** Reports that a member makes the group rebalance. Call it while the member is in the group. */
  reportMember(memberId: string, cause: MemberCause): void {
    const member = this.member(memberId) ?? this.consumerGroup?.members.get(memberId);
    if (member !== undefined) this.report(memberEvent(this.groupId, member, cause));
  }

  /** Returns a live member of a classic group. */
  member(memberId: string): LiveMember | undefined {
    return this.membership.members.get(memberId);
  }

  /** Finishes the plan. The live state is dropped if the group has no deadline. */
  plan(reply: GroupReply | null, { survivesFailedAppend } = { survivesFailedAppend: false }): Plan {
    const { liveGroups } = this.#before;
    const { wakeAt } = this.#live;
    const isIdle = wakeAt === Number.POSITIVE_INFINITY;
    return {
      records: this.#records,
      transaction: this.#transaction,
      reply,
      deferredReplies: this.#deferredReplies,
      events: this.#events,
      state: {
        image: this.#image,
        liveGroups: isIdle
          ? liveGroups.delete(this.groupId)
          : liveGroups.set(this.groupId, this.#live),
      },
      wakeAt,
      survivesFailedAppend,
    };
  }

  get #generation(): number {
    const group = this.#image.groups.get(this.groupId);
    switch (group?.type) {
      case "consumer":
      case "share":
        return group.epoch;
      case "classic":
        return group.generation;
      case undefined:
        return 0;
    }
  }
}
