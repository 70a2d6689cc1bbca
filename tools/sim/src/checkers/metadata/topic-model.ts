import { unreachable } from "@sordini/base";
import type { Model, Operation } from "./linearizable.ts";

// Models one topic name in the metadata log (I12). The topic is either absent or has an id, a
// partition count and configs. Names are independent, so each has its own history.

export type TopicCall =
  | { readonly kind: "create"; readonly name: string; readonly partitions: number }
  | { readonly kind: "delete"; readonly name: string }
  /** `count` is the new total. */
  | { readonly kind: "grow"; readonly name: string; readonly count: number }
  /** A null `value` restores the default. */
  | {
      readonly kind: "configure";
      readonly name: string;
      readonly key: string;
      readonly value: string | null;
    }
  /** A quorum read from the active controller. */
  | { readonly kind: "describe"; readonly name: string };

export type TopicAnswer =
  /** A create, delete, grow or configure succeeded. `topicId` is null if it was not returned. */
  | { readonly kind: "done"; readonly topicId: string | null }
  /** UNKNOWN_TOPIC_OR_PARTITION, or a describe found no topic. */
  | { readonly kind: "absent" }
  /** TOPIC_ALREADY_EXISTS. */
  | { readonly kind: "exists" }
  /** INVALID_PARTITIONS: the new count is not above the current one. */
  | { readonly kind: "notMore" }
  | { readonly kind: "described"; readonly topic: DescribedTopic };

export interface DescribedTopic {
  readonly topicId: string;
  readonly partitions: number;
  readonly configs: ReadonlyMap<string, string>;
}

export type TopicOperation = Operation<TopicCall, TopicAnswer>;

/** Null if the topic does not exist. */
export type TopicState = {
  /** Null if the response to the creation was lost and no later response has had the id. */
  readonly topicId: string | null;
  readonly partitions: number;
  readonly configs: ReadonlyMap<string, string>;
} | null;

export const topicModel: Model<TopicState, TopicCall, TopicAnswer> = {
  initial: null,
  step(state, call, answer) {
    if (call.kind === "create") return create(state, call.partitions, answer);
    if (state === null) return isAnswer(answer, "absent") ? null : undefined;
    switch (call.kind) {
      case "delete":
        return isDone(state, answer) ? null : undefined;
      case "grow":
        return grow(state, call.count, answer);
      case "configure":
        return isDone(state, answer) ? withLearnedId(configure(state, call), answer) : undefined;
      case "describe":
        return describe(state, answer);
      default:
        return unreachable(call);
    }
  },
  keyOf(state) {
    if (state === null) return "";
    const { topicId, partitions, configs } = state;
    return JSON.stringify([topicId, partitions, sorted(configs)]);
  },
};

type Topic = Exclude<TopicState, null>;
/** Undefined if the response is unknown, in which case any response matches. */
type MaybeResponse = TopicAnswer | undefined;

function create(state: TopicState, partitions: number, answer: MaybeResponse): TopicState | undefined {
  if (state !== null) return isAnswer(answer, "exists") ? state : undefined;
  if (!isAnswer(answer, "done")) return undefined;
  const topicId = answer?.kind === "done" ? answer.topicId : null;
  return { topicId, partitions, configs: new Map() };
}

function grow(topic: Topic, count: number, answer: MaybeResponse): Topic | undefined {
  if (count <= topic.partitions) return isAnswer(answer, "notMore") ? topic : undefined;
  return isDone(topic, answer) ? withLearnedId({ ...topic, partitions: count }, answer) : undefined;
}

function configure(
  topic: Topic,
  { key, value }: { readonly key: string; readonly value: string | null },
): Topic {
  const configs = new Map(topic.configs);
  if (value === null) configs.delete(key);
  else configs.set(key, value);
  return { ...topic, configs };
}

function describe(topic: Topic, answer: MaybeResponse): Topic | undefined {
  if (answer === undefined) return topic;
  if (answer.kind !== "described") return undefined;
  const { topicId, partitions, configs } = answer.topic;
  if (partitions !== topic.partitions || !isIdOf(topic, topicId)) return undefined;
  const isSame = JSON.stringify(sorted(configs)) === JSON.stringify(sorted(topic.configs));
  return isSame ? { ...topic, topicId } : undefined;
}

function isAnswer(answer: MaybeResponse, kind: TopicAnswer["kind"]): boolean {
  return answer === undefined || answer.kind === kind;
}

function isDone(topic: Topic, answer: MaybeResponse): boolean {
  if (answer === undefined) return true;
  return answer.kind === "done" && (answer.topicId === null || isIdOf(topic, answer.topicId));
}

function isIdOf(topic: Topic, topicId: string): boolean {
  return topic.topicId === null || topic.topicId === topicId;
}

/** Learns the topic id from a response, in case the response to the creation was lost. */
function withLearnedId(topic: Topic, answer: MaybeResponse): Topic {
  if (answer?.kind !== "done" || answer.topicId === null) return topic;
  return { ...topic, topicId: answer.topicId };
}

function sorted(configs: ReadonlyMap<string, string>): readonly (readonly [string, string])[] {
  return [...configs].sort(([a], [b]) => (a < b ? -1 : 1));
}
