import { randomInt } from "node:crypto";
import type { Client, ConsumedRecord, PartitionSource, Producer } from "../../index.ts";

export interface ReplyReaderOptions {
  readonly client: Client;
  readonly producer: Producer;
  readonly onReply: (record: ConsumedRecord) => Promise<void>;
  /** Called when these topics are no longer read. The next `open` starts again. */
  readonly onFailed: (topics: readonly string[], error: unknown) => void;
}

type Source = PartitionSource<string>;

/**
 * Reads one random partition of each reply topic, without a group. No rebalance can take that
 * partition away, and instances can share it, because each ignores the others' correlation ids.
 */
export class ReplyReader {
  readonly #options: ReplyReaderOptions;
  readonly #sources = new Map<string, Promise<Source>>();

  constructor(options: ReplyReaderOptions) {
    this.#options = options;
  }

  /** Resolves to each topic's partition, once every later reply in it is certain to be read. */
  open(topics: readonly string[]): Promise<Source[]> {
    const added = topics.filter((topic) => !this.#sources.has(topic));
    for (const topic of added) this.#sources.set(topic, this.#choose(topic));
    if (added.length > 0) void this.#read(added);
    return this.#sourcesOf(topics);
  }

  #sourcesOf(topics: readonly string[]): Promise<Source[]> {
    return Promise.all(topics.flatMap((topic) => this.#sources.get(topic) ?? []));
  }

  async #choose(topic: string): Promise<Source> {
    const { client, producer } = this.#options;
    await producer.ready(topic); // This creates a missing topic, and needs no permission to write.
    const admin = client.admin();
    const ends = await admin.listOffsets([topic], "latest");
    const { partition, offset } = ends[randomInt(ends.length)] as (typeof ends)[number];
    return { topic, partition, from: offset ?? "earliest" };
  }

  async #read(topics: readonly string[]): Promise<void> {
    const { client, onReply, onFailed } = this.#options;
    try {
      const sources = await this.#sourcesOf(topics);
      await using consumer = client.consumer({ outOfRange: "earliest" });
      for await (const record of consumer.subscribe(sources)) await onReply(record);
    } catch (error) {
      for (const topic of topics) this.#sources.delete(topic);
      onFailed(topics, error);
    }
  }
}
