import { Logger } from "@nestjs/common";
import type {
  TopicPartitionOffset,
  TopicPartitionOffsetAndMetadata,
  TopicPartitions,
} from "@nestjs/microservices/external/kafka.interface.js";
import type { Consumer, StartPosition, TopicPartition } from "../../index.ts";

/** Without `partitions`, an entry means the whole topic. */
type Selection = readonly { readonly topic: string; readonly partitions?: readonly number[] }[];

const specialOffsets: Readonly<Record<string, StartPosition>> = {
  "-1": "latest",
  "-2": "earliest",
};

/** The methods of a kafkajs consumer that handlers call on `KafkaContext.getConsumer()`. */
export class ConsumerAdapter {
  readonly #consumer: Consumer;
  /** Whether each topic is paused. A partition's own entry overrides "all". */
  readonly #pauses = new Map<string, Map<number | "all", boolean>>();

  constructor(consumer: Consumer) {
    this.#consumer = consumer;
  }

  commitOffsets(offsets: readonly TopicPartitionOffsetAndMetadata[]): Promise<void> {
    return this.#consumer.commit(
      offsets.map(({ topic, partition, offset, metadata }) => ({
        topic,
        partition,
        offset: Number(offset),
        metadata: metadata ?? "",
      })),
    );
  }

  /** kafkajs's method returns no promise, so an error can only be logged. */
  seek({ topic, partition, offset }: TopicPartitionOffset): void {
    this.#consumer
      .seek({ topic, partition, to: specialOffsets[offset] ?? Number(offset) })
      .catch((error: unknown) => new Logger("Sordini").error(error));
  }

  pause(selection: Selection): void {
    this.#setPaused(selection, true);
  }

  resume(selection: Selection): void {
    this.#setPaused(selection, false);
  }

  paused(): TopicPartitions[] {
    const paused = this.#consumer.assignment.filter((each) => this.#isPaused(each));
    return [...Map.groupBy(paused, ({ topic }) => topic)].map(([topic, ofTopic]) => ({
      topic,
      partitions: ofTopic.map(({ partition }) => partition),
    }));
  }

  #isPaused({ topic, partition }: TopicPartition): boolean {
    const pauses = this.#pauses.get(topic);
    return pauses?.get(partition) ?? pauses?.get("all") ?? false;
  }

  /** Must also run for newly assigned partitions, because kafkajs's pauses outlast a rebalance. */
  applyPauses(partitions: readonly TopicPartition[]): void {
    this.#consumer.pause(partitions.filter((each) => this.#isPaused(each)));
    this.#consumer.resume(partitions.filter((each) => !this.#isPaused(each)));
  }

  #setPaused(selection: Selection, isPaused: boolean): void {
    for (const { topic, partitions } of selection) {
      const pauses = new Map(partitions === undefined ? [] : this.#pauses.get(topic));
      for (const partition of partitions ?? ["all" as const]) pauses.set(partition, isPaused);
      this.#pauses.set(topic, pauses);
    }
    this.applyPauses(this.#consumer.assignment);
  }
}
