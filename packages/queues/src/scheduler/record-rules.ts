import { type Failure, failure } from "@sordini/base";
import type { ClusterView } from "@sordini/broker/feature";
import type { JobContent } from "@sordini/coordinators/scheduler";
import type { TopicImage } from "@sordini/metadata";
import { BatchBuilder } from "@sordini/records";

/** Predicts whether a topic will accept a record, according to its current settings. */
export class RecordRules {
  /** The size of the largest uncompressed batch that the topic accepts. */
  readonly batchBytesMax: number;
  readonly #topic: TopicImage;
  readonly #requiresKey: boolean;
  readonly #builder: BatchBuilder;

  constructor(view: ClusterView, topic: TopicImage) {
    const limit = view.topicSetting(topic.name, "max.message.bytes");
    const compression = view.topicSetting(topic.name, "compression.type");
    const isCompressed = compression !== "producer" && compression !== "uncompressed";
    // The limit also applies after the leader has compressed a batch, which enlarges random bytes.
    this.batchBytesMax = isCompressed ? Math.max(0, Math.floor(limit * 0.99) - 64) : limit;
    this.#topic = topic;
    this.#requiresKey = view.topicSetting(topic.name, "cleanup.policy").includes("compact");
    this.#builder = new BatchBuilder({ bytesMax: this.batchBytesMax });
  }

  /** Returns why the topic would refuse the record, or null. */
  check(content: JobContent): Failure | null {
    const { name, partitions } = this.#topic;
    if (content.partition !== -1 && !partitions.has(content.partition)) {
      return failure(
        "UNKNOWN_TOPIC_OR_PARTITION",
        `Partition ${content.partition} of topic "${name}" not found: ` +
          `the partition count is ${partitions.size}`,
      );
    }
    if (this.#requiresKey && content.key === null) {
      return failure("INVALID_RECORD", `Topic "${name}" is compacted, so a record needs a key`);
    }
    this.#builder.reset();
    if (this.#builder.append(content, 0)) return null;
    return failure(
      "MESSAGE_TOO_LARGE",
      `The record does not fit in an uncompressed batch of ${this.batchBytesMax} bytes. ` +
        `Make it smaller, or raise max.message.bytes of topic "${name}".`,
    );
  }
}
