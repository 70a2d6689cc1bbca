import { assert, failure, Prng } from "@sordini/base";
import type { TransactionResult } from "@sordini/model";
import { type TopicImage, topicByName } from "@sordini/metadata";
import {
  type CallId,
  decodeRecord,
  emptyImage,
  emptyState,
  encodeRecord,
  type GroupCommand,
  type GroupReply,
  groupIdsOf,
  type Image,
  type KeyAndValue,
  memberBytesOf,
  type Plan,
  type PlanContext,
  plan,
  replay,
  replayMarker,
  replayPending,
  rebuild,
} from "../../src/groups/index.ts";
import { smallCluster, withPartition } from "./cluster.ts";
import { checkPlan } from "./invariants.ts";
import { defaultSettings } from "./default-settings.ts";

/** A command without its call id, which `Coordinator.submit` assigns. */
type Unnumbered<C> = C extends { readonly call: CallId } ? Omit<C, "call"> : C;
export type Request = Unnumbered<GroupCommand>;

export interface Outcome {
  readonly plan: Plan;
  readonly call: CallId;
}

/** An encoded record, with its producer if it belongs to a transaction. */
export interface LoggedRecord extends KeyAndValue {
  readonly producerId?: number | undefined;
}

export interface LoggedMarker {
  readonly producerId: number;
  readonly result: TransactionResult;
}

export type LogEntry = LoggedRecord | LoggedMarker;

/** Builds the image of a log, as a new coordinator does. */
export function load(log: readonly LogEntry[]): Image {
  return log.reduce((image: Image, entry) => {
    if ("result" in entry) return replayMarker(image, entry);
    const record = decodeRecord(entry);
    const { producerId } = entry;
    return producerId === undefined
      ? replay(image, record)
      : replayPending(image, record, producerId);
  }, emptyImage);
}

/**
 * A synchronous stand-in for the coordinator runtime, in which records commit or fail immediately.
 */
export class Coordinator {
  state = emptyState;
  /** The monotonic time. The wall clock is one day ahead. */
  now = 0;
  settings = defaultSettings;
  cluster = smallCluster;
  /** All committed records, encoded. */
  readonly log: LoggedRecord[] = [];
  /** The markers, each with the number of records that precede it. */
  readonly #markers: (LoggedMarker & { readonly position: number })[] = [];
  /** When to wake each group. */
  readonly timers = new Map<string, number>();
  /** The group id of each deferred request. */
  readonly waiting = new Map<CallId, string>();
  /**
   * The replies to deferred requests. Null: the coordinator failed or the records did not commit.
   */
  readonly replies = new Map<CallId, GroupReply | null>();
  readonly #rng = new Prng(7);
  #calls = 0;

  get context(): PlanContext {
    const { now, settings, cluster } = this;
    const patterns = patternsOf(cluster);
    const wallMs = now + 86_400_000;
    const groupIds = this.state.liveGroups.keys();
    const memberBytes = groupIds.reduce((sum, id) => sum + memberBytesOf(this.state, id), 0);
    return {
      now,
      wallMs,
      rng: this.#rng,
      settings,
      cluster,
      patterns,
      memberPortion: { used: memberBytes, limit: settings.memberBytesMax },
    };
  }

  /** Plans and applies a command. If `commits` is false, its records fail to commit. */
  submit(request: Request, { commits } = { commits: true }): Outcome {
    const call = ++this.#calls;
    const before = this.state;
    const planned = plan(before, { ...request, call } as GroupCommand, this.context);
    checkPlan(before, planned);
    if (planned.reply === null) this.waiting.set(call, request.groupId);
    for (const deferred of planned.deferredReplies) {
      assert(this.waiting.delete(deferred.call), "a plan replied to a request that is not waiting");
    }
    const isLost = !commits && planned.records.length > 0;
    for (const deferred of planned.deferredReplies) {
      this.replies.set(deferred.call, isLost ? null : deferred.reply);
    }
    const { groupId } = request;
    this.state = isLost ? { ...planned.state, image: before.image } : planned.state;
    const producerId = planned.transaction?.producerId;
    if (!isLost)
      this.log.push(...planned.records.map((each) => ({ ...encodeRecord(each), producerId })));
    else if (!planned.survivesFailedAppend) this.#rebuild(groupId);
    // As in the runtime, a command cannot postpone a timer that is already due.
    const isDue =
      (this.timers.get(groupId) ?? Infinity) <= this.now && request.kind !== "wakeGroup";
    this.timers.set(
      groupId,
      isDue ? this.now : (this.state.liveGroups.get(groupId)?.wakeAt ?? Infinity),
    );
    return { plan: planned, call };
  }

  writeMarker(marker: LoggedMarker): void {
    this.#markers.push({ ...marker, position: this.log.length });
    this.state = { ...this.state, image: replayMarker(this.state.image, marker) };
  }

  /** The records and the markers, in log order. */
  get entries(): readonly LogEntry[] {
    const entries: LogEntry[] = [...this.log];
    for (const marker of this.#markers.toReversed()) entries.splice(marker.position, 0, marker);
    return entries;
  }

  #rebuild(groupId: string): void {
    this.state = rebuild(this.state, [groupId], this.context);
    for (const [call, waitsIn] of this.waiting) {
      if (waitsIn !== groupId) continue;
      this.waiting.delete(call);
      this.replies.set(call, null);
    }
  }

  /** Advances the clock and wakes each group whose time comes. */
  *pass(forMs: number): Generator<{ groupId: string; plan: Plan }, void> {
    const until = this.now + forMs;
    for (;;) {
      const [next] = [...this.timers].sort(([, a], [, b]) => a - b);
      if (next === undefined || next[1] > until) break;
      const [groupId, at] = next;
      this.now = Math.max(this.now, at);
      const { plan: planned } = this.submit({ kind: "wakeGroup", groupId });
      const isDone = planned.wakeAt > this.now || planned.records.length > 0;
      assert(isDone, `group ${groupId} is woken in a loop`);
      yield { groupId, plan: planned };
    }
    this.now = until;
  }

  addPartitions(topic: string, count: number): void {
    const { topicId, partitions } = topicByName(this.cluster, topic) as TopicImage;
    for (let i = 0; i < count; i += 1) {
      this.cluster = withPartition(this.cluster, topicId, partitions.size + i);
    }
  }

  /** Replaces the coordinator by one that loads the log. Returns the requests that were waiting. */
  failOver(): readonly CallId[] {
    const image = load(this.entries);
    const lost = [...this.waiting.keys()];
    for (const call of lost) this.replies.set(call, null);
    this.waiting.clear();
    this.timers.clear();
    this.state = rebuild({ ...emptyState, image }, groupIdsOf(image), this.context);
    for (const [groupId, { wakeAt }] of this.state.liveGroups) this.timers.set(groupId, wakeAt);
    return lost;
  }
}

/** Resolves patterns synchronously, using JavaScript's regular expressions. */
export function patternsOf(cluster: PlanContext["cluster"]): PlanContext["patterns"] {
  return {
    check: (pattern) =>
      pattern.includes("(?=") ? failure("INVALID_REGULAR_EXPRESSION", "no look-ahead") : null,
    topicsOf: (_, pattern) =>
      cluster.topicIds.keys().filter((name) => new RegExp(`^(?:${pattern})$`, "u").test(name)),
  };
}

export function isReply<K extends string>(
  reply: GroupReply | null,
  kind: K,
): reply is Extract<GroupReply, { kind: K }> {
  return reply !== null && "kind" in reply && reply.kind === kind;
}
