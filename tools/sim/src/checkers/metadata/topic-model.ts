import { unreachable } from "@sordini/base";
import type { Model, Operation } from "./linearizable.ts";

// Models one topic name in the metadata log (I12). The topic is either absent or has an id, a
// partition count and configs. Names are independent, so each has its own history.

export type TopicCall =
  | { readonly kind: "create"; readonly name: string; readonly partitions: number }
  | { readonly kind: "delete"; readonly name: string }
  /** `count` is the new total. */
  | { readonly kind: "grow"; readonly name: string; readonly count: number }
  /** Changes several configs at once. A null value reverts to the default. */
  | {
      readonly kind: "configure";
      readonly name: string;
      readonly configs: Readonly<Record<string, string | null>>;
    }
  /** A quorum read from the active controller. */
  | { readonly kind: "describe"; readonly name: string };

export type TopicResponse =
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

export type TopicOperation = Operation<TopicCall, TopicResponse>;

/** Null if the topic does not exist. */
export type TopicState = {
  /** Null if the response to the creation was lost and no later response has had the id. */
  readonly topicId: string | null;
  readonly partitions: number;
  readonly configs: ReadonlyMap<string, string>;
} | null;

export const topicModel: Model<TopicState, TopicCall, TopicResponse> = {
  initial: null,
  step(state, call, response) {
    if (call.kind === "create") return create(state, call.partitions, response);
    if (state === null) return isResponse(response, "absent") ? null : undefined;
    switch (call.kind) {
      case "delete":
        return isDone(state, response) ? null : undefined;
      case "grow":
        return grow(state, call.count, response);
      case "configure":
        return isDone(state, response)
          ? withLearnedId(configure(state, call.configs), response)
          : undefined;
      case "describe":
        return describe(state, response);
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
type MaybeResponse = TopicResponse | undefined;

function create(
  state: TopicState,
  partitions: number,
  response: MaybeResponse,
): TopicState | undefined {
  if (state !== null) return isResponse(response, "exists") ? state : undefined;
  if (!isResponse(response, "done")) return undefined;
  const topicId = response?.kind === "done" ? response.topicId : null;
  return { topicId, partitions, configs: new Map() };
}

function grow(topic: Topic, count: number, response: MaybeResponse): Topic | undefined {
  if (count <= topic.partitions) return isResponse(response, "notMore") ? topic : undefined;
  return isDone(topic, response)
    ? withLearnedId({ ...topic, partitions: count }, response)
    : undefined;
}

function configure(topic: Topic, changes: Readonly<Record<string, string | null>>): Topic {
  const configs = new Map(topic.configs);
  for (const [key, value] of Object.entries(changes)) {
    if (value === null) configs.delete(key);
    else configs.set(key, value);
  }
  return { ...topic, configs };
}

function describe(topic: Topic, response: MaybeResponse): Topic | undefined {
  if (response === undefined) return topic;
  if (response.kind !== "described") return undefined;
  const { topicId, partitions, configs } = response.topic;
  if (partitions !== topic.partitions || !isIdOf(topic, topicId)) return undefined;
  const isSame = JSON.stringify(sorted(configs)) === JSON.stringify(sorted(topic.configs));
  return isSame ? { ...topic, topicId } : undefined;
}

function isResponse(response: MaybeResponse, kind: TopicResponse["kind"]): boolean {
  return response === undefined || response.kind === kind;
}

function isDone(topic: Topic, response: MaybeResponse): boolean {
  if (response === undefined) return true;
  return response.kind === "done" && (response.topicId === null || isIdOf(topic, response.topicId));
}

function isIdOf(topic: Topic, topicId: string): boolean {
  return topic.topicId === null || topic.topicId === topicId;
}

/** Learns the topic id from a response, in case the response to the creation was lost. */
function withLearnedId(topic: Topic, response: MaybeResponse): Topic {
  if (response?.kind !== "done" || response.topicId === null) return topic;
  return { ...topic, topicId: response.topicId };
}

function sorted(configs: ReadonlyMap<string, string>): readonly (readonly [string, string])[] {
  return [...configs].sort(([a], [b]) => (a < b ? -1 : 1));
}
