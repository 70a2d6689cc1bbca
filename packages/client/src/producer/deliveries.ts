import type { SordiniError } from "../errors.ts";
import type { OnDelivery, RecordMetadata } from "../types/producer.ts";
import { callBack } from "../waiting.ts";
import type { Batch } from "./batch.ts";
import type { Owner, Pending } from "./owner.ts";

/**
 * Reports the results of consecutive records that one producer has put into a batch. Each record
 * either has a callback or waits on the shared promise.
 */
export class Deliveries implements Pending {
  readonly owner: Owner;
  readonly #batch: Batch;
  readonly #firstIndex: number;
  /** One entry per record. Null marks a record that is awaited instead. */
  readonly #callbacks: (OnDelivery | null)[] = [];
  #shared: PromiseWithResolvers<void> | null = null;
  #bytes = 0;
  /** Set if the producer was closed before the batch was settled. */
  #failure: SordiniError | null = null;
  #isReported = false;

  constructor(batch: Batch, owner: Owner) {
    this.owner = owner;
    this.#batch = batch;
    this.#firstIndex = batch.count;
    owner.add(this);
  }

  get count(): number {
    return this.#callbacks.length;
  }

  countBytes(bytes: number): void {
    this.#bytes += bytes;
    this.owner.bufferedBytes += bytes;
  }

  /** Registers a record whose result goes to `callback`. */
  add(callback: OnDelivery | null): void {
    this.#batch.count++;
    this.#callbacks.push(callback);
  }

  /** Registers a record and returns a promise for its result. */
  addAwaited(): Promise<RecordMetadata> {
    const index = this.#batch.count;
    this.add(null);
    // A promise from `then` costs half as much as one with its own resolver functions.
    return this.whenSettled().then(() => {
      const error = this.#failure ?? this.#batch.outcomeOf(index).error;
      if (error !== null) throw error;
      return this.#batch.metadataOf(index);
    });
  }

  whenSettled(): Promise<void> {
    this.#shared ??= Promise.withResolvers<void>();
    return this.#shared.promise;
  }

  fail(error: SordiniError): void {
    this.#failure = error;
    this.report();
  }

  /** Reports the results, unless `fail` has done so already. */
  report(): void {
    if (this.#isReported) return;
    this.#isReported = true;
    this.owner.bufferedBytes -= this.#bytes;
    this.owner.delete(this);
    this.#shared?.resolve();
    const failed = this.#failure && { error: this.#failure };
    for (const [at, callback] of this.#callbacks.entries()) {
      if (callback === null) continue;
      const index = this.#firstIndex + at;
      const outcome = failed ?? this.#batch.outcomeOf(index);
      const leaderEpoch = outcome.error === null ? outcome.leaderEpoch : undefined;
      callBack(() => callback(outcome.error, this.#batch.metadataOf(index), leaderEpoch));
    }
  }
}
