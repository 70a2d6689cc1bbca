import { randomBelow, type Rng } from "@sordini/base";
import type { RecordContent } from "@sordini/records";
import type { TopicInfo } from "../cluster/topic-cache.ts";
import { noPartition } from "../cluster/leader-calls.ts";
import { SordiniError } from "../errors.ts";
import type { Bytes } from "../types/serde.ts";
import type { Batch } from "./batch.ts";
import type { Partitioner } from "../types/producer.ts";
import { partitionOfKey } from "./partitioner.ts";
import { PartitionQueue, type QueueContext } from "./partition-queue.ts";

export interface TopicWriterOptions {
  readonly queueContext: QueueContext;
  readonly rng: Rng;
  /** How many bytes of records without a key go to one partition before switching. */
  readonly stickyBytes: number;
}

/** Holds a topic's partition queues and chooses the queue for each record. */
export class TopicWriter {
  readonly #options: TopicWriterOptions;
  readonly queues: PartitionQueue[] = [];
  /** The latest known metadata of the topic. */
  info: TopicInfo;
  #sticky = 0;
  #stickyUntilBytes = 0;

  constructor(info: TopicInfo, options: TopicWriterOptions) {
    this.info = info;
    this.#options = options;
    this.update(info);
  }

  /** Applies new metadata. A topic's partition count can only grow. */
  update(info: TopicInfo): void {
    this.info = info;
    for (let partition = this.queues.length; partition < info.partitions.length; partition++) {
      const topicPartition = { topic: info.name, partition };
      this.queues.push(new PartitionQueue(topicPartition, this.#options.queueContext));
    }
  }

  /** Applies the metadata of a recreated topic, which may have fewer partitions. */
  replace(info: TopicInfo): void {
    this.queues.splice(info.partitions.length);
    this.#sticky = 0;
    this.#stickyUntilBytes = 0;
    this.update(info);
  }

  /**
   * Returns the new partition of a record that was queued in `partition` before the topic was
   * recreated. Throws if the record's explicit partition no longer exists.
   */
  partitionOf(
    key: Bytes | null,
    { partition, isPinned }: { readonly partition: number; readonly isPinned: boolean },
    partitioner: Partitioner | undefined,
  ): number {
    const exists = partition < this.queues.length;
    if (isPinned && !exists) throw noPartition({ topic: this.info.name, partition });
    const stays = isPinned || (exists && key === null && partitioner === undefined);
    return stays ? partition : this.#choose(key, partitioner);
  }

  /** Frees the buffer space of a batch that is no longer in any queue. */
  release(batch: Batch): void {
    this.#options.queueContext.space.free(batch.bufferedBytes);
  }

  /** Returns the record's queue. Throws UNKNOWN_TOPIC_OR_PARTITION for a missing partition. */
  queueFor(
    content: RecordContent,
    requested: number | undefined,
    partitioner: Partitioner | undefined,
  ): PartitionQueue {
    const partition = requested ?? this.#choose(content.key ?? null, partitioner);
    const queue = this.queues[partition];
    if (queue === undefined) throw noPartition({ topic: this.info.name, partition });
    return queue;
  }

  #choose(key: Bytes | null, partitioner: Partitioner | undefined): number {
    if (partitioner !== undefined) return this.#chooseBy(partitioner, key);
    return key === null ? this.#chooseSticky() : partitionOfKey(key, this.queues.length);
  }

  #chooseBy(partitioner: Partitioner, key: Bytes | null): number {
    const partitionCount = this.queues.length;
    const partition = partitioner({ topic: this.info.name, key, partitionCount });
    if (Number.isInteger(partition) && partition >= 0 && partition < partitionCount) {
      return partition;
    }
    throw new SordiniError(
      "INVALID_REQUEST",
      `The partitioner must return 0 to ${partitionCount - 1}, got ${partition}`,
      { topic: this.info.name },
    );
  }

  // Sticky partitioning (KIP-794): fill one batch, then switch partitions. Switching to the
  // shortest queue steers records away from slow brokers.
  #chooseSticky(): number {
    const current = this.queues[this.#sticky] as PartitionQueue;
    if (current.takenBytes < this.#stickyUntilBytes) return this.#sticky;
    this.#sticky = this.#leastWaiting();
    const next = this.queues[this.#sticky] as PartitionQueue;
    this.#stickyUntilBytes = next.takenBytes + this.#options.stickyBytes;
    return this.#sticky;
  }

  #leastWaiting(): number {
    const count = this.queues.length;
    const start = randomBelow(this.#options.rng, count);
    let best = start;
    let bestBytes = Number.POSITIVE_INFINITY;
    for (let i = 0; i < count; i++) {
      const partition = (start + i) % count;
      const hasLeader = (this.info.partitions[partition]?.leaderId ?? -1) >= 0;
      const { bufferedBytes } = this.queues[partition] as PartitionQueue;
      if (!hasLeader || bufferedBytes >= bestBytes) continue;
      best = partition;
      bestBytes = bufferedBytes;
    }
    return best;
  }
}
