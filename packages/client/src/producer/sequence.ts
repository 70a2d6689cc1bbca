import { assert } from "@sordini/base";
import { producerEpochMax, type ProducerIdentity, sequenceAfter } from "@sordini/model";
import { noProducer, type ProducerStamp } from "@sordini/records";
import type { ProducerIdManager } from "./producer-id-manager.ts";

type ProducerIds = Pick<ProducerIdManager, "id" | "firstEpoch" | "discard">;

/**
 * Assigns sequence numbers for one partition, so that the leader stores each record once and in
 * order (I27). If a batch is abandoned, all later ones would follow a gap. The sequence then
 * restarts at 0 in a new epoch, which also fences late copies from the old epoch. Epochs are
 * tracked per partition, so this needs no request to a broker.
 */
export class Sequence {
  readonly isTransactional = false;
  readonly #producerIds: ProducerIds | null;
  #id: number | null = null;
  #epoch = 0;
  #next = 0;

  /** `producerIds` is null if the producer is not idempotent. */
  constructor(producerIds: ProducerIds | null) {
    this.#producerIds = producerIds;
  }

  get isIdempotent(): boolean {
    return this.#producerIds !== null;
  }

  /** False while an idempotent producer is waiting for its producer id. */
  get isReady(): boolean {
    return this.#producerIds === null || this.#id !== null || this.#producerIds.id !== null;
  }

  /** Reserves sequence numbers for `count` records. */
  take(count: number): ProducerStamp {
    if (this.#producerIds === null) return noProducer;
    if (this.#id === null) {
      this.#id = this.#producerIds.id;
      this.#epoch = Math.max(this.#epoch, this.#producerIds.firstEpoch);
    }
    assert(this.#id !== null, "A batch is sent only after the producer has an id");
    const stamp = { id: this.#id, epoch: this.#epoch, baseSequence: this.#next };
    this.#next = sequenceAfter(this.#next, count);
    return stamp;
  }

  /** Starts a new epoch. Returns false if epochs are exhausted and a new producer id is needed. */
  beginEpoch(): boolean {
    this.#next = 0;
    this.#epoch++;
    if (this.#epoch <= producerEpochMax) return true;
    this.discardProducerId();
    return false;
  }

  /**
   * Makes it safe to forget this sequence, by moving all new ones to a higher epoch. A topic that a
   * lagging broker has reported as deleted may still exist. If a new sequence started at 0 in the
   * same epoch, the leader would take its first batch for a retry, and would not store it.
   */
  end(): void {
    const ids = this.#producerIds;
    if (this.#id === null || this.#id !== ids?.id) return;
    if (this.beginEpoch()) ids.firstEpoch = Math.max(ids.firstEpoch, this.#epoch);
  }

  /** Discards the producer id, so that the next batch uses a new one. */
  discardProducerId(): void {
    if (this.#id !== null) this.#producerIds?.discard(this.#id);
    this.#id = null;
    this.#epoch = 0;
    this.#next = 0;
  }
}

/**
 * Assigns a transactional producer's sequence numbers for one partition. They start at 0 in each
 * epoch, which in version 1 can span many transactions (KIP-890). A batch is never abandoned
 * without its epoch, so there are no gaps to close.
 */
export class TransactionSequence {
  readonly isTransactional = true;
  readonly isIdempotent = true;
  readonly isReady = true;
  readonly #current: () => ProducerIdentity;
  #producer: ProducerIdentity | null = null;
  #next = 0;

  /** `current` returns the identity of the open transaction. */
  constructor(current: () => ProducerIdentity) {
    this.#current = current;
  }

  /** Reserves sequence numbers for `count` records. */
  take(count: number): ProducerStamp {
    const producer = this.#current();
    const baseSequence = producer === this.#producer ? this.#next : 0;
    this.#producer = producer;
    this.#next = sequenceAfter(baseSequence, count);
    const { producerId: id, producerEpoch: epoch } = producer;
    return { id, epoch, baseSequence, isTransactional: true };
  }

  /**
   * Reuses the sequence numbers from `sequence` onwards. The leader must have stored none of them.
   */
  rewind(sequence: number): void {
    this.#next = sequence;
  }
}
