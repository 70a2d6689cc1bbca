import { noPartition } from "../cluster/leader-questions.ts";
import type { Metadata, TopicInfo } from "../cluster/metadata.ts";
import { SordiniError } from "../errors.ts";
import type { ConsumerSettings } from "../options.ts";
import type { PartitionSource, Source } from "../types/consumer.ts";
import type { TopicPartition } from "../types/topic.ts";
import { AssignedPartition } from "./assigned-partition.ts";
import type { BatchIteration, PartitionSupply } from "./batch-iteration.ts";
import { definitionOf, findStarts, isPartitionSource, partitionsOf, topicNameOf } from "./start.ts";

export interface NamedPartitionsContext {
  readonly metadata: Metadata;
  readonly settings: ConsumerSettings;
  readonly sources: readonly Source[];
}

/** What a consumer without a group reads: the partitions that it names, as their topics change. */
export class NamedPartitions implements PartitionSupply {
  readonly #context: NamedPartitionsContext;
  /** Partitions that are to be read as soon as it is known from where. */
  #sought: readonly TopicPartition[] = [];
  /** Why that stays unknown, for whoever was promised an end. */
  shortfall: SordiniError | null = null;
  #hasBegun = false;

  constructor(context: NamedPartitionsContext) {
    this.#context = context;
  }

  isWhole(): boolean {
    return this.#hasBegun && (this.#sought.length === 0 || this.shortfall !== null);
  }

  async start(iteration: BatchIteration): Promise<void> {
    const { sources, settings } = this.#context;
    const { stopAtEnd, outOfRange } = settings;
    try {
      await iteration.asking(async (context) => {
        const wanted = await partitionsOf(context, sources, settings.from);
        await findStarts(context, wanted, {
          stopAtEnd,
          outOfRange,
          onFound: (partitions, left) => {
            this.#hasBegun = true;
            this.#sought = left;
            iteration.add(partitions);
            this.onMetadata(iteration);
          },
        });
      });
    } catch (error) {
      // What can be read to its end is given out first.
      const isLate = this.#sought.length > 0 && error instanceof SordiniError && error.retriable;
      if (isLate && stopAtEnd) this.shortfall = error;
      else iteration.fail(error);
    }
    iteration.wake();
  }

  onMetadata(iteration: BatchIteration): void {
    const { metadata } = this.#context;
    for (const partition of iteration.partitions) {
      const topic = metadata.topic(partition.topic);
      if (topic === undefined || topic.topicId === partition.topicId) continue;
      if (partition.isFinished) continue;
      this.#startAnew(iteration, partition, topic);
    }
    this.#addPartitions(iteration);
  }

  /**
   * The topic was deleted and another one created under its name, in which an offset of the old one
   * means nothing. All that it holds came after reading had begun: so whatever `from` said, it is
   * read from its first record on. Only an end that was promised is one that cannot be reached.
   */
  #startAnew(
    iteration: BatchIteration,
    partition: AssignedPartition,
    { name, topicId, partitions }: TopicInfo,
  ): void {
    const { settings, sources } = this.#context;
    const place = { topic: name, partition: partition.partition };
    if (settings.stopAtEnd) {
      const what = `topic "${name}" was deleted and created again before it was read to its end`;
      iteration.fail(new SordiniError("UNKNOWN_TOPIC_ID", what, place));
      return;
    }
    if (partitions[partition.partition] !== undefined) {
      partition.startAnew(topicId);
      iteration.moveTo(partition, 0);
      partition.isAtStart = true;
      return;
    }
    const isNamed = sources.some((source) => isPartitionSource(source) && isOf(source, place));
    if (isNamed) iteration.fail(noPartition(place));
    else iteration.remove(partition);
  }

  /** Partitions that were added to a topic are read from their beginning. */
  #addPartitions(iteration: BatchIteration): void {
    const { sources, metadata, settings } = this.#context;
    if (settings.stopAtEnd) return;
    for (const source of sources) {
      if (isPartitionSource(source)) continue;
      const topic = topicNameOf(source);
      const { topicId = "", partitions = [] } = metadata.topic(topic) ?? {};
      for (const { partition } of partitions) {
        const place = { topic, partition };
        if (iteration.find(place) !== undefined || isAmong(this.#sought, place)) continue;
        const definition = definitionOf(source);
        const start = { definition, topicId, offset: 0, endOffset: Number.POSITIVE_INFINITY };
        const added = new AssignedPartition(place, start);
        added.isAtStart = true;
        iteration.add([added]);
      }
    }
  }
}

function isOf(source: PartitionSource, { topic, partition }: TopicPartition): boolean {
  return topicNameOf(source.topic) === topic && source.partition === partition;
}

function isAmong(places: readonly TopicPartition[], { topic, partition }: TopicPartition): boolean {
  return places.some((place) => place.topic === topic && place.partition === partition);
}
