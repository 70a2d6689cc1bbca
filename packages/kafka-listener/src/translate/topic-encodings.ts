import type { TopicState } from "@sordini/broker";
import { apis, type ResponseOf, withEncoding } from "@sordini/wire";

export type MetadataTopic = ResponseOf<typeof apis.metadata>["topics"][number];

interface Encoded {
  readonly key: string;
  readonly topic: MetadataTopic;
}

/** The encodings of each topic, newest first. They live as long as its `TopicState` is current. */
const cache = new WeakMap<TopicState, readonly Encoded[]>();

/** The clients of a topic use only a few versions of Metadata. */
const encodingsPerTopicMax = 4;

/** The cost of copying a topic that is already encoded, in partitions. */
const cachedTopicCost = 0.1;

/**
 * Caches the encoded topics of Metadata responses. Clients request the same topics repeatedly,
 * and all at the same time when a leader moves.
 */
export class TopicEncodings {
  readonly #key: string;
  readonly #encode: ReturnType<typeof withEncoding>;

  /** An encoding also depends on the `live` brokers, because it lists the offline replicas. */
  constructor(
    { version, isSdk }: { readonly version: number; readonly isSdk: boolean },
    live: ReadonlySet<number>,
  ) {
    this.#key = `${version} ${isSdk} ${[...live].join()}`;
    const api = isSdk ? apis.metadata.withPrivateFields() : apis.metadata;
    const encoders = isSdk ? sdkEncoders : kafkaEncoders;
    this.#encode = encoders[version] ??= withEncoding(api, version, "topics");
  }

  /** Returns the cost of responding with these topics, in partitions. */
  costOf(topics: readonly TopicState[]): number {
    const costOf = (topic: TopicState) =>
      this.#find(topic) === undefined ? topic.partitions.size : cachedTopicCost;
    return Math.ceil(topics.reduce((sum, topic) => sum + costOf(topic), 0));
  }

  /** Returns a response's entry for a topic, and calls `describe` only if it is not cached. */
  entryOf(state: TopicState, describe: () => MetadataTopic): MetadataTopic {
    const cached = this.#find(state);
    if (cached !== undefined) return cached;
    // Only the bytes are kept, since the partitions take far more memory as objects.
    const topic = { ...this.#encode(describe()), partitions: [] };
    const newestFirst = [{ key: this.#key, topic }, ...(cache.get(state) ?? [])];
    cache.set(state, newestFirst.slice(0, encodingsPerTopicMax));
    return topic;
  }

  #find(state: TopicState): MetadataTopic | undefined {
    return cache.get(state)?.find(({ key }) => key === this.#key)?.topic;
  }
}

const kafkaEncoders: ReturnType<typeof withEncoding>[] = [];
const sdkEncoders: ReturnType<typeof withEncoding>[] = [];
