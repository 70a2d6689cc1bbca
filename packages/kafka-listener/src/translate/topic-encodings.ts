import type { TopicState } from "@sordini/broker";
import { apis, type ResponseOf, withEncoding } from "@sordini/wire";

export type MetadataTopic = ResponseOf<typeof apis.metadata>["topics"][number];

/** An entry lives as long as its `TopicState` is current, and has only the latest encoding. */
const cache = new WeakMap<TopicState, { readonly key: string; readonly topic: MetadataTopic }>();

/** The cost of copying a topic that is already encoded, in partitions. */
const cachedTopicCost = 0.1;

/**
 * Caches the encoded topics of the SDK's Metadata responses. Clients request the same topics
 * repeatedly, and all at the same time when a leader moves.
 */
export class TopicEncodings {
  readonly #key: string;
  readonly #encode: ReturnType<typeof withEncoding>;

  /** An encoding also depends on the `live` brokers, because it lists the offline replicas. */
  constructor(version: number, live: ReadonlySet<number>) {
    this.#key = `${version} ${[...live].join()}`;
    this.#encode = encoders[version] ??= withEncoding(
      apis.metadata.withPrivateFields(),
      version,
      "topics",
    );
  }

  /** Returns the cost of responding with these topics, in partitions. */
  costOf(topics: readonly TopicState[]): number {
    const costOf = (topic: TopicState) =>
      cache.get(topic)?.key === this.#key ? cachedTopicCost : topic.partitions.size;
    return Math.ceil(topics.reduce((sum, topic) => sum + costOf(topic), 0));
  }

  /** Returns a response's entry for a topic, and calls `describe` only if it is not cached. */
  entryOf(state: TopicState, describe: () => MetadataTopic): MetadataTopic {
    const cached = cache.get(state);
    if (cached?.key === this.#key) return cached.topic;
    // Only the bytes are kept, since the partitions take far more memory as objects.
    const topic = { ...this.#encode(describe()), partitions: [] };
    cache.set(state, { key: this.#key, topic });
    return topic;
  }
}

const encoders: ReturnType<typeof withEncoding>[] = [];
