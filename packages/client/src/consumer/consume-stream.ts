import { partitionKey } from "@sordini/base";
import { clientService, type ConsumedPartitionMessage } from "@sordini/rpc";
import type { Leader } from "../cluster/metadata.ts";
import { openStream, type StreamContext } from "../cluster/stream.ts";
import type { SordiniError } from "../errors.ts";
import { requestTimeoutMsMax, partitionsPerRequestMax, creditReturnShare } from "../limits.ts";
import type { OpenStream } from "../runtime/transport.ts";
import type { AssignedPartition } from "./assigned-partition.ts";

export interface ConsumeStreamEvents {
  /** Delivers a partition's batches or its error. An error also unassigns the partition. */
  onConsumed(partition: AssignedPartition, message: ConsumedPartitionMessage): void;
  onClosed(error: SordiniError): void;
}

export interface ConsumeStreamOptions extends StreamContext {
  readonly leader: Leader;
  /** The maximum bytes that may be in flight or unread. */
  readonly creditBytes: number;
  readonly minBytes: number;
  readonly maxWaitMs: number;
  readonly readCommitted: boolean;
  readonly events: ConsumeStreamEvents;
}

/** The stream of batches from one broker. */
export class ConsumeStream {
  readonly leader: Leader;
  readonly #options: ConsumeStreamOptions;
  readonly #stream: OpenStream<typeof clientService.consume>;
  readonly #assigned = new Map<string, AssignedPartition>();
  /** Partitions whose assignment changed in this tick. The changes are sent together. */
  readonly #changes = new Map<string, TopicIdPartition>();
  #isFlushScheduled = false;
  #usedBytes = 0;
  #isOpen = true;
  /** Stays false if the transport does not report connections. */
  isConnected = false;

  constructor(options: ConsumeStreamOptions) {
    const { leader, events, creditBytes, minBytes, maxWaitMs, readCommitted } = options;
    this.leader = leader;
    this.#options = options;
    const target = { ...options, address: leader.address };
    this.#stream = openStream(target, clientService.consume, {
      onConnected: () => {
        this.isConnected = true;
      },
      onMessage: ({ partitions }) => {
        for (const message of partitions) this.#onConsumed(message);
      },
      onDrain: () => {},
      onClosed: (error) => {
        this.#isOpen = false;
        events.onClosed(error);
      },
    });
    this.#stream.write({
      creditBytes,
      minBytes,
      readCommitted,
      maxWaitMs: Math.min(maxWaitMs, requestTimeoutMsMax),
    });
  }

  get partitions(): readonly AssignedPartition[] {
    return [...this.#assigned.values()];
  }

  /** Subscribes to the partition's batches from its `nextOffset`, tagged with `assignmentId`. */
  assign(partition: AssignedPartition, at: NonNullable<AssignedPartition["attachedTo"]>): void {
    partition.stream = this;
    partition.attachedTo = at;
    const target = { topicId: at.topicId, partition: partition.partition };
    this.#assigned.set(partitionKey(target), partition);
    this.#change(target);
  }

  unassign(partition: AssignedPartition): void {
    partition.stream = null;
    const { topicId } = partition.attachedTo ?? { topicId: "" };
    const target = { topicId, partition: partition.partition };
    if (this.#assigned.delete(partitionKey(target))) this.#change(target);
  }

  /** Returns credit for bytes that were read or dropped, so that the broker can send more. */
  release(bytes: number): void {
    this.#usedBytes += bytes;
    if (!this.#isOpen || this.#usedBytes < this.#options.creditBytes * creditReturnShare) return;
    this.#stream.write({ creditBytes: this.#usedBytes });
    this.#usedBytes = 0;
  }

  cancel(): void {
    this.#isOpen = false;
    this.#stream.cancel();
  }

  #onConsumed(message: ConsumedPartitionMessage): void {
    const key = partitionKey(message);
    const partition = this.#assigned.get(key);
    if (partition === undefined || partition.assignmentId !== message.assignmentId) {
      this.release(bytesOf(message));
      return;
    }
    if (message.errorCode !== 0) {
      this.#assigned.delete(key);
      partition.stream = null;
    }
    this.#options.events.onConsumed(partition, message);
  }

  #change(target: TopicIdPartition): void {
    this.#changes.set(partitionKey(target), target);
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    this.#options.timers.soon(() => this.#flushChanges());
  }

  #flushChanges(): void {
    this.#isFlushScheduled = false;
    if (!this.#isOpen) return;
    const changes = [...this.#changes];
    this.#changes.clear();
    const assign = changes.flatMap(([key, { topicId, partition }]) => {
      const assigned = this.#assigned.get(key);
      if (assigned === undefined) return [];
      const { nextOffset: offset, assignmentId, attachedTo } = assigned;
      const leaderEpoch = attachedTo?.leaderEpoch ?? -1;
      return [{ topicId, partition, leaderEpoch, offset, assignmentId }];
    });
    const unassign = changes.flatMap(([key, target]) => (this.#assigned.has(key) ? [] : [target]));
    // Brokers limit the number of partitions in one message.
    const step = partitionsPerRequestMax;
    for (let from = 0; from < Math.max(assign.length, unassign.length); from += step) {
      const to = from + step;
      this.#stream.write({ assign: assign.slice(from, to), unassign: unassign.slice(from, to) });
    }
  }
}

function bytesOf({ recordSets }: ConsumedPartitionMessage): number {
  return recordSets.reduce((sum, batches) => sum + batches.length, 0);
}

interface TopicIdPartition {
  readonly topicId: string;
  readonly partition: number;
}
