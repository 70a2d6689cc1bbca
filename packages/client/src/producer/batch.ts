import { assert } from "@sordini/base";
import type { ProducerStamp } from "@sordini/records";
import type { SordiniError } from "../errors.ts";
import type { OnDelivery, RecordMetadata } from "../types/producer.ts";
import type { TopicPartition } from "../types/topic.ts";
import { callBack } from "../waiting.ts";

/** The delivery result of a batch, or of one of its records. */
export type Outcome =
  | {
      readonly error: null;
      readonly offset: number;
      readonly partition: number;
      readonly leaderEpoch?: number | undefined;
    }
  | { readonly error: SordiniError; readonly offset: -1 };

/**
 * Records that are sent and acknowledged together. Each record either has a callback or waits on
 * the batch's shared promise.
 */
export class Batch {
  readonly topicPartition: TopicPartition;
  readonly createdMs: number;
  /** The number of records. */
  count = 0;
  /** The buffer space that the batch occupies until it is settled. */
  bufferedBytes = 0;
  /** The encoded batch. Null until the batch is closed and compressed. */
  bytes: Uint8Array | null = null;
  /** The producer id, epoch and sequence number, which a retry must not change. */
  stamp: ProducerStamp | null = null;
  /** The stamp that has been written into `bytes`, if any. */
  sealedWith: ProducerStamp | null = null;
  /** Whether an earlier attempt with this stamp may have been stored. */
  isInDoubt = false;
  /** The uncompressed batch, while the thread pool is compressing it. */
  plain: Uint8Array | null = null;
  /** One entry per record. Null marks a record that is awaited instead. */
  readonly #callbacks: (OnDelivery | null)[] = [];
  #outcome: Outcome | null = null;
  /** The outcome of each record. Set only if the batch was split. */
  #outcomes: readonly Outcome[] | null = null;
  #shared: PromiseWithResolvers<void> | null = null;
  #waiting: (() => void)[] = [];
  /** The indexes of records with an explicit partition, or null if there are none. */
  #pinned: Set<number> | null = null;

  constructor(topicPartition: TopicPartition, createdMs: number) {
    this.topicPartition = topicPartition;
    this.createdMs = createdMs;
  }

  get isSettled(): boolean {
    return this.#outcome !== null;
  }

  /** Registers a record whose result goes to `callback`. */
  add(callback: OnDelivery | null): void {
    this.count++;
    this.#callbacks.push(callback);
  }

  /** Registers a record and returns a promise for its result. */
  addAwaited(): Promise<RecordMetadata> {
    const index = this.count;
    this.add(null);
    this.#shared ??= Promise.withResolvers<void>();
    // A promise from `then` costs half as much as one with its own resolver functions.
    return this.#shared.promise.then(() => {
      const error = this.errorOf(index);
      if (error !== null) throw error;
      return this.metadataOf(index);
    });
  }

  /** Marks the next record as having an explicit partition. */
  pinNext(): void {
    this.#pinned ??= new Set();
    this.#pinned.add(this.count);
  }

  isPinned(index: number): boolean {
    return this.#pinned?.has(index) === true;
  }

  /** Completes the batch with an error or with its base offset, which is -1 if unknown. */
  settle(outcome: Outcome): void {
    assert(this.#outcome === null, "a batch is settled once");
    this.#outcome = outcome;
    this.bytes = null;
    this.plain = null;
    this.#shared?.resolve();
    for (const [index, callback] of this.#callbacks.entries()) {
      if (callback === null) continue;
      const own = this.#outcomes?.[index] ?? outcome;
      const leaderEpoch = own.error === null ? own.leaderEpoch : undefined;
      callBack(() => callback(own.error, this.metadataOf(index), leaderEpoch));
    }
    for (const wake of this.#waiting) wake();
  }

  /** Settles a batch that was split, with the outcome of each record. */
  settleEach(outcomes: readonly Outcome[]): void {
    assert(outcomes.length === this.count, "every record has an outcome");
    this.#outcomes = outcomes;
    this.settle(outcomes.find(({ error }) => error !== null) ?? (outcomes[0] as Outcome));
  }

  /** Returns the record's error, or null if it was stored. The batch must be settled. */
  errorOf(index: number): SordiniError | null {
    const outcome = this.#outcomes?.[index] ?? this.#outcome;
    assert(outcome !== null, "the batch is not settled yet");
    return outcome.error;
  }

  /** Returns the record's partition and offset. The batch must be settled. */
  metadataOf(index: number): RecordMetadata {
    const { topic, partition } = this.topicPartition;
    const own = this.#outcomes?.[index];
    // The record may have moved to another partition if the topic was recreated.
    if (own?.error === null) return { topic, partition: own.partition, offset: own.offset };
    const first = own === undefined && this.#outcome !== null ? this.#outcome.offset : -1;
    return { topic, partition, offset: first < 0 ? -1 : first + index };
  }

  /** Resolves once the batch has succeeded or failed. */
  whenSettled(): Promise<void> {
    if (this.isSettled) return Promise.resolve();
    return new Promise((resolve) => this.#waiting.push(resolve));
  }
}
