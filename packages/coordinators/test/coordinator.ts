import { assert, failure, Prng } from "@sordini/base";
import { type TopicImage, topicByName } from "@sordini/metadata";
import {
  type CallId,
  decodeRecord,
  defaultSettings,
  emptyImage,
  emptyState,
  encodeRecord,
  type GroupCommand,
  type GroupReply,
  type GroupSettings,
  type KeyAndValue,
  memberBytesOf,
  type Plan,
  type PlanContext,
  plan,
  replay,
  takeOver,
} from "../src/index.ts";
import { smallCluster, withPartition } from "./cluster.ts";
import { checkPlan } from "./invariants.ts";

/** A command that may have to wait brings its own number; here it is given one. */
type Unnumbered<C> = C extends { readonly call: CallId } ? Omit<C, "call"> : C;
export type Question = Unnumbered<GroupCommand>;

export interface Outcome {
  readonly plan: Plan;
  readonly call: CallId;
}

/** Carries out plans, without a log that other nodes hold: nothing waits for a commit. */
export class Coordinator {
  state = emptyState;
  /** By the monotonic clock. The wall clock is a day ahead. */
  now = 0;
  settings: GroupSettings = defaultSettings;
  cluster = smallCluster;
  /** All records that committed, as the topic has them. */
  readonly log: KeyAndValue[] = [];
  /** By group: when it wants to be woken. */
  readonly alarms = new Map<string, number>();
  /** Questions that have no answer yet, by group. */
  readonly waiting = new Map<CallId, string>();
  /** What became of them; null: the coordinator was gone, or could not write it down. */
  readonly answers = new Map<CallId, GroupReply | null>();
  readonly #rng = new Prng(7);
  #calls = 0;

  get context(): PlanContext {
    const { now, settings, cluster } = this;
    const patterns = patternsOf(cluster);
    const wallMs = now + 86_400_000;
    const groupIds = this.state.rosters.keys();
    const memberBytes = groupIds.reduce((sum, id) => sum + memberBytesOf(this.state, id), 0);
    return { now, wallMs, rng: this.#rng, settings, cluster, patterns, memberBytes };
  }

  /** With `commits` false the records of the plan are lost, and everybody is told so. */
  submit(question: Question, { commits } = { commits: true }): Outcome {
    const call = ++this.#calls;
    const before = this.state;
    const planned = plan(before, { ...question, call } as GroupCommand, this.context);
    checkPlan(before, planned);
    if (planned.reply === null) this.waiting.set(call, question.groupId);
    for (const woken of planned.woken) {
      assert(this.waiting.delete(woken.call), "only who waits is woken, and once");
    }
    const isLost = !commits && planned.records.length > 0;
    for (const woken of planned.woken) this.answers.set(woken.call, isLost ? null : woken.reply);
    this.state = isLost ? { ...planned.state, image: before.image } : planned.state;
    if (!isLost) this.log.push(...planned.records.map(encodeRecord));
    // What is due is not put off by whatever comes in between.
    const isDue = (this.alarms.get(question.groupId) ?? Infinity) <= this.now;
    const isKept = isLost || (isDue && question.kind !== "wakeGroup");
    this.alarms.set(question.groupId, isKept ? this.now : planned.wakeAt);
    return { plan: planned, call };
  }

  /** Lets time pass, and wakes whoever wants to be woken meanwhile. */
  *pass(forMs: number): Generator<{ groupId: string; plan: Plan }, void> {
    const until = this.now + forMs;
    for (;;) {
      const [next] = [...this.alarms].sort(([, a], [, b]) => a - b);
      if (next === undefined || next[1] > until) break;
      const [groupId, at] = next;
      this.now = Math.max(this.now, at);
      const { plan: planned } = this.submit({ kind: "wakeGroup", groupId });
      const isDone = planned.wakeAt > this.now || planned.records.length > 0;
      assert(isDone, `${groupId} wants to be woken again at once`);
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

  /** Another node leads, which knows the log alone. Whoever waits finds nobody at the other end. */
  failOver(): readonly CallId[] {
    const image = this.log.map(decodeRecord).reduce(replay, emptyImage);
    const lost = [...this.waiting.keys()];
    for (const call of lost) this.answers.set(call, null);
    this.waiting.clear();
    this.alarms.clear();
    this.state = takeOver(image, this.context);
    for (const [groupId, { wakeAt }] of this.state.rosters) this.alarms.set(groupId, wakeAt);
    return lost;
  }
}

/** Resolves the patterns of tests at once, with JavaScript's own engine. */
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
