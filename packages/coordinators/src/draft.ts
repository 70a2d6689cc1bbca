import type { Failure, Millis, Rng } from "@sordini/base";
import type { Image as ClusterImage } from "@sordini/metadata";
import type { CallId, GroupReply } from "./commands.ts";
import type { ConsumerGroup } from "./consumer/group.ts";
import type { ClassicGroup, Image } from "./image.ts";
import type { CoordinatorRecord } from "./log/records.ts";
import { replay } from "./replay.ts";
import { emptyRoster, type Roster, type RosterMember } from "./roster.ts";
import type { GroupSettings } from "./settings.ts";
import type { CoordinatorState } from "./state.ts";

/** A decision that changes nothing yet. */
export interface Plan {
  /** To be appended as one batch. */
  readonly records: readonly CoordinatorRecord[];
  /** Null: whoever asks has to wait, until a later plan wakes him. */
  readonly reply: GroupReply | null;
  /** Those who have waited long enough. */
  readonly woken: readonly Woken[];
  /** What it leads to. */
  readonly state: CoordinatorState;
  /**
   * When the group wants to be woken, by the monotonic clock; Infinity: only by a command. It
   * replaces what was said before.
   */
  readonly wakeAt: Millis;
}

export interface Woken {
  readonly call: CallId;
  readonly reply: GroupReply;
}

/** What a plan may use besides the state. */
export interface PlanContext {
  /** By the monotonic clock, for sessions and waits. */
  readonly now: Millis;
  /** By the wall clock, for what is written down. */
  readonly wallMs: Millis;
  /** For member ids. */
  readonly rng: Rng;
  readonly settings: GroupSettings;
  /** Which topics there are. */
  readonly cluster: ClusterImage;
  readonly patterns: TopicPatterns;
  /** The sum of `memberBytesOf` over all groups that this broker coordinates. */
  readonly memberBytes: number;
}

/** Subscription patterns, in RE2 syntax. Matching can take long, so it happens outside of plans. */
export interface TopicPatterns {
  /** Returns INVALID_REGULAR_EXPRESSION, or null if the pattern is valid. */
  check(pattern: string): Failure | null;
  /**
   * The names of the topics that the pattern matches, internal ones included, or null if they are
   * not known yet. The result may lag behind the metadata. The group is woken when it changes.
   */
  topicsOf(groupId: string, pattern: string): readonly string[] | null;
}

/**
 * A plan for one group in the making. Each record is replayed as it is added, so that later
 * decisions of the same command see the earlier ones.
 */
export class Draft {
  readonly groupId: string;
  readonly context: PlanContext;
  readonly #before: CoordinatorState;
  readonly #records: CoordinatorRecord[] = [];
  readonly #woken: Woken[] = [];
  #image: Image;
  #roster: Roster;

  constructor(state: CoordinatorState, groupId: string, context: PlanContext) {
    this.groupId = groupId;
    this.context = context;
    this.#before = state;
    this.#image = state.image;
    this.#roster = state.rosters.get(groupId) ?? emptyRoster;
  }

  get now(): Millis {
    return this.context.now;
  }

  /** As it will be once the records so far have committed. */
  get image(): Image {
    return this.#image;
  }

  get group(): ClassicGroup | undefined {
    return this.#image.groups.get(this.groupId);
  }

  get consumerGroup(): ConsumerGroup | undefined {
    return this.#image.consumerGroups.get(this.groupId);
  }

  /**
   * The last generation, or epoch: the next one is higher, also when the group changes its protocol
   * (I40). 0: there was none.
   */
  get lastGeneration(): number {
    return Math.max(this.consumerGroup?.epoch ?? 0, this.group?.generation ?? 0);
  }

  /** Whatever protocol they use. */
  get hasMembers(): boolean {
    return this.#roster.members.size > 0 || (this.consumerGroup?.members.size ?? 0) > 0;
  }

  get roster(): Roster {
    return this.#roster;
  }

  /** As `stateOf` wants it. */
  get rosters(): Pick<CoordinatorState["rosters"], "get"> {
    return { get: () => this.#roster };
  }

  add(record: CoordinatorRecord): void {
    this.#image = replay(this.#image, record);
    this.#records.push(record);
  }

  /** Gives the group another roster. */
  enroll(roster: Roster): void {
    this.#roster = roster;
  }

  /** The group has something to see to after so long. */
  wakeWithin(delayMs: Millis): void {
    const wakeAt = Math.min(this.#roster.wakeAt, this.now + delayMs);
    this.#roster = { ...this.#roster, wakeAt };
  }

  /** Answers somebody who waits. */
  wake(call: CallId | undefined, reply: GroupReply): void {
    if (call !== undefined) this.#woken.push({ call, reply });
  }

  member(memberId: string): RosterMember | undefined {
    return this.#roster.members.get(memberId);
  }

  /** The finished plan. */
  plan(reply: GroupReply | null): Plan {
    const { rosters } = this.#before;
    const roster = this.#roster;
    const isIdle = roster.wakeAt === Number.POSITIVE_INFINITY;
    return {
      records: this.#records,
      reply,
      woken: this.#woken,
      state: {
        image: this.#image,
        rosters: isIdle ? rosters.delete(this.groupId) : rosters.set(this.groupId, roster),
      },
      wakeAt: roster.wakeAt,
    };
  }
}
