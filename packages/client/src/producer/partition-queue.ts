import { type Clock, isAuthorizationError, type Millis, recordBatchBytesMax } from "@sordini/base";
import { producerBatchesMax } from "@sordini/model";
import {
  BatchBuilder,
  type CompressionCodec,
  type RecordContent,
  sealBatch,
} from "@sordini/records";
import { systemCrc32c } from "@sordini/compression/crc";
import { SordiniError } from "../errors.ts";
import { batchesPerRequestMax, sequenceConfirmedMsMax } from "../limits.ts";
import type { Guard } from "../runtime/guard.ts";
import type { Stuck } from "../wait-reporter.ts";
import type { TopicPartition } from "../types/topic.ts";
import { rejected } from "../waiting.ts";
import { Batch, type Outcome } from "./batch.ts";
import type { BufferSpace } from "./buffer-space.ts";
import type { BuilderPool } from "./builder-pool.ts";
import { encodeBatch } from "./encode-batch.ts";
import type { Part } from "./regroup.ts";
import {
  partsOf,
  recordErrors,
  sequenceErrors,
  unknownOutcomeError,
  withSizeAdvice,
} from "./rejections.ts";
import type { Sequence, TransactionSequence } from "./sequence.ts";

export interface QueueContext {
  readonly clock: Clock;
  readonly builders: BuilderPool;
  readonly compression: CompressionCodec;
  readonly space: BufferSpace;
  readonly guard: Guard;
  readonly newSequence: () => Sequence | TransactionSequence;
  /** Called when a batch is full or has finished compressing, and should be sent. */
  readonly onReady: () => void;
}

/** Consecutive batches of one partition that are sent in one request and share its result. */
export interface RecordSet {
  readonly queue: PartitionQueue;
  readonly batches: readonly Batch[];
  readonly sizeBytes: number;
  /** The non-retriable error that the leader returned, if any. */
  rejection: SordiniError | null;
}

/**
 * The unacknowledged records of one partition: an open batch, closed batches in order, and record
 * sets in flight.
 *
 * Without idempotence only one record set may be in flight, or a later one could overtake a retry.
 * With idempotence the leader rejects gaps and detects duplicates, so after any failure all record
 * sets are requeued and resent in order. A batch with an unknown outcome never gets a new sequence
 * number, because it could then be stored twice.
 */
export class PartitionQueue {
  readonly topicPartition: TopicPartition;
  readonly #context: QueueContext;
  #open: { readonly batch: Batch; readonly builder: BatchBuilder } | null = null;
  readonly #closed: Batch[] = [];
  /** In the order in which they were sent. */
  #inFlight: RecordSet[] = [];
  readonly #sequence: Sequence | TransactionSequence;
  /** Whether the leader has acknowledged a batch, and so knows the current sequence. */
  #isSequenceConfirmed = false;
  #acknowledgedAtMs: Millis = 0;
  /** Bytes of records that are queued or in flight. */
  bufferedBytes = 0;
  /** Total bytes ever appended. */
  takenBytes = 0;
  /** The earliest time of the next attempt after a failure. */
  retryAtMs = 0;
  /** The epoch of the leader that the last request went to. */
  leaderEpoch = -1;
  /** The number of consecutive failures. */
  failures = 0;
  lastError: SordiniError | null = null;
  /** When progress stopped: the first failure, or the start of an unanswered request. */
  #stuckSinceMs: Millis | null = null;
  /** When brokers started to report that the topic does not exist. */
  unknownSinceMs: number | null = null;
  /** Drops to 1 after a multi-batch record set is rejected, to find the offending batch. */
  #batchesPerSetMax = batchesPerRequestMax;
  /** Whether the queue is on the sender's ready list. */
  isListed = false;

  constructor(topicPartition: TopicPartition, context: QueueContext) {
    this.topicPartition = topicPartition;
    this.#context = context;
    this.#sequence = context.newSequence();
  }

  get isInFlight(): boolean {
    return this.#inFlight.length > 0;
  }

  /** Returns false if the record set has been settled or requeued. */
  isAwaited(recordSet: RecordSet): boolean {
    return this.#inFlight.includes(recordSet);
  }

  get firstInFlight(): RecordSet | undefined {
    return this.#inFlight[0];
  }

  /** False while an idempotent producer is waiting for its producer id. */
  get hasProducerId(): boolean {
    return this.#sequence.isReady;
  }

  /**
   * Whether another record set may be sent. Only full batches are pipelined behind one in flight,
   * because many small batches cost more than they gain.
   */
  get canSend(): boolean {
    if (this.#inFlight.length === 0) return true;
    return this.#isSequenceConfirmed && this.#closed.length > 0 && this.#sendableBatchCount > 0;
  }

  get isEmpty(): boolean {
    return this.#open === null && this.#closed.length === 0;
  }

  /** The creation time of the oldest unsent batch, if there is one. */
  get oldestMs(): number | undefined {
    return (this.#closed[0] ?? this.#open?.batch)?.createdMs;
  }

  /** Whether a closed batch is waiting to be sent. */
  get hasClosed(): boolean {
    return this.#closed.length > 0;
  }

  /** The state to report to `onWaiting`, or null if the queue is making progress. */
  get stuck(): Stuck | null {
    const { topicPartition, failures: attempts, lastError: error } = this;
    const sinceMs = this.#stuckSinceMs;
    return sinceMs === null ? null : { target: topicPartition, sinceMs, attempts, error };
  }

  /** Records that the queue is waiting for a response or for credit from its leader. */
  markWaiting(reason?: SordiniError | null): void {
    if (reason) this.lastError = reason;
    this.#stuckSinceMs ??= this.#context.clock.monotonicMs();
  }

  /** Records a failed attempt, even if nothing was in flight. */
  failed(error: SordiniError): void {
    this.failures++;
    this.lastError = error;
    this.markWaiting();
  }

  /** Appends the record and returns its batch. Throws MESSAGE_TOO_LARGE. */
  append(content: RecordContent, timestampMs: Millis): Batch {
    const open = this.#open ?? this.#begin();
    const before = open.builder.sizeBytes;
    if (open.builder.append(content, timestampMs)) {
      this.#count(open.batch, open.builder.sizeBytes - before);
      return open.batch;
    }
    if (open.builder.count === 0) {
      this.#discardOpen();
      return this.#appendAlone(content, timestampMs);
    }
    this.close();
    this.#context.onReady();
    return this.append(content, timestampMs);
  }

  /** Closes the open batch, so that the next record starts a new one. */
  close(): void {
    if (this.#open === null) return;
    const { batch, builder } = this.#open;
    this.#open = null;
    this.#closed.push(batch);
    this.#encode(batch, builder);
    this.#context.builders.release(builder);
  }

  /** Takes the next batches to send, up to `bytesMax` but at least one if any is ready. */
  takeRecordSet(bytesMax: number): RecordSet | null {
    if (this.#closed.length === 0) this.close();
    const batches = this.#closed.splice(0, this.#countNext(bytesMax));
    if (batches.length === 0) return null;
    // A leader that has expired this producer accepts any sequence number. It could refuse these
    // batches and store the next ones, which would then be renumbered and stored again.
    const idleMs = this.#context.clock.monotonicMs() - this.#acknowledgedAtMs;
    if (!this.isInFlight && idleMs > sequenceConfirmedMsMax) this.#isSequenceConfirmed = false;
    let sizeBytes = 0;
    for (const batch of batches) sizeBytes += this.#seal(batch);
    const recordSet = { queue: this, batches, sizeBytes, rejection: null };
    this.#inFlight.push(recordSet);
    this.markWaiting();
    return recordSet;
  }

  /** Completes a stored record set. `baseOffset` is -1 if it is unknown. */
  succeed(recordSet: RecordSet, baseOffset: number): void {
    let offset = baseOffset;
    this.#inFlight = this.#inFlight.filter((other) => other !== recordSet);
    this.#recovered();
    this.#isSequenceConfirmed = this.#sequence.isIdempotent;
    this.#acknowledgedAtMs = this.#context.clock.monotonicMs();
    if (this.isInFlight) this.#stuckSinceMs = this.#acknowledgedAtMs;
    for (const batch of recordSet.batches) {
      this.#settle(batch, { error: null, offset, partition: this.topicPartition.partition });
      if (offset >= 0) offset += batch.count;
    }
  }

  /** Moves everything in flight back to the front of the queue, in the same order. */
  requeueInFlight(): void {
    if (this.#sequence.isIdempotent) {
      for (const { batches } of this.#inFlight) {
        for (const batch of batches) batch.sentWith = batches;
      }
    }
    this.#isSequenceConfirmed = false;
    this.#requeue();
  }

  /**
   * Returns whether a non-retriable error is final for the first record set in flight. A sequence
   * error is not final if an earlier attempt may have been stored: this leader may be stale, and
   * its successor may have those batches. In a transaction it is final: the abort undoes them.
   */
  isFinalRejection({ batches }: RecordSet, { code }: SordiniError): boolean {
    if (this.#sequence.isTransactional) return true;
    return !sequenceErrors.has(code) || batches[0]?.sentWith === null;
  }

  /**
   * Handles a final rejection, and requeues everything in flight. A sequence error starts a new
   * producer epoch, except in a transaction. Otherwise, several batches are retried one by one, a
   * single batch is split if only some of its records may be at fault, and anything else fails.
   */
  handleRejection({ batches }: RecordSet, error: SordiniError): void {
    // The broker authorizes a request before it checks whether a batch is a duplicate.
    if (isAuthorizationError(error.code) && batches[0]?.sentWith !== null) {
      return this.#failInDoubt(error);
    }
    this.#requeue();
    this.#recovered();
    if (sequenceErrors.has(error.code) && !this.#sequence.isTransactional) {
      // The leader lacks acknowledged batches, or another producer is using this id.
      if (error.code === "INVALID_PRODUCER_EPOCH") this.#sequence.discardProducerId();
      this.#isSequenceConfirmed = false;
      return this.#renumber();
    }
    if (batches.length > 1) {
      this.#batchesPerSetMax = 1;
      const isPartlyStored = error.code === "DUPLICATE_SEQUENCE_NUMBER";
      for (const batch of batches) batch.sentWith = isPartlyStored ? [batch] : null;
      return;
    }
    const batch = this.#closed.shift() as Batch;
    const parts = recordErrors.has(error.code) ? partsOf(batch) : [];
    this.#closed.unshift(...parts.map((part) => part.batch));
    for (const part of parts) this.#encode(part.batch, part.builder);
    this.#renumber(batch.baseSequence);
    if (parts.length > 0) return;
    this.#settle(batch, { error: batch.count === 1 ? withSizeAdvice(error) : error, offset: -1 });
  }

  /**
   * Fails batches from the front while `isDue` returns true. Nothing may be in flight. If a batch
   * with an unknown outcome fails, so do the following ones with an unknown outcome: their sequence
   * numbers now follow a gap, and new numbers could store them twice.
   */
  failWaiting(error: () => SordiniError, isDue: (batch: Batch) => boolean): void {
    const first = this.#closed[0] ?? this.#open?.batch;
    if (first === undefined || !isDue(first)) return;
    if (this.#closed.length === 0) this.close();
    const isLost = first.sentWith !== null;
    const isSealed = first.isSealed;
    for (let next = this.#closed[0]; next !== undefined; next = this.#closed[0]) {
      if (!isDue(next) && !(isLost && next.sentWith !== null)) break;
      this.#closed.shift();
      this.#settle(next, { error: error(), offset: -1 });
    }
    if (isSealed) this.#renumber(first.baseSequence);
    if (this.#closed.length === 0) this.failWaiting(error, isDue);
  }

  /** Fails all batches, and forgets their failed attempts. Nothing may be in flight. */
  discard(error: SordiniError): void {
    this.failWaiting(
      () => error,
      () => true,
    );
    this.#recovered();
  }

  /** Returns all unsettled batches in order. */
  unsettled(): readonly Batch[] {
    const open = this.#open === null ? [] : [this.#open.batch];
    return [...this.#inFlight.flatMap(({ batches }) => batches), ...this.#closed, ...open];
  }

  /** Resets the leader and sequence state after the topic was recreated. */
  restart(): void {
    this.leaderEpoch = -1;
    this.retryAtMs = 0;
    this.unknownSinceMs = null;
    this.#isSequenceConfirmed = false;
    this.#renumber();
  }

  /** Closes, removes and returns all batches. Nothing may be in flight. */
  takeAll(): readonly Batch[] {
    this.close();
    const batches = this.#closed.splice(0);
    for (const { bufferedBytes } of batches) this.bufferedBytes -= bufferedBytes;
    return batches;
  }

  /** Appends a batch that was built from another queue's records. */
  adopt({ batch, builder }: Part): void {
    this.close(); // Closing the open batch keeps the records in order.
    this.bufferedBytes += batch.bufferedBytes;
    this.#closed.push(batch);
    this.#encode(batch, builder);
  }

  /**
   * Fails every batch with an unknown outcome. A denial does not show that they were never stored,
   * so sending them with new sequence numbers could store them twice. In a transaction the denial
   * is definite, because the abort undoes them.
   */
  #failInDoubt(denial: SordiniError): void {
    this.requeueInFlight();
    this.failWaiting(
      () => (this.#sequence.isTransactional ? denial : unknownOutcomeError(denial)),
      ({ sentWith }) => sentWith !== null,
    );
    this.#recovered();
  }

  #begin(): { readonly batch: Batch; readonly builder: BatchBuilder } {
    const batch = new Batch(this.topicPartition, this.#context.clock.monotonicMs());
    this.#open = { batch, builder: this.#context.builders.take() };
    return this.#open;
  }

  #discardOpen(): void {
    if (this.#open !== null) this.#context.builders.release(this.#open.builder);
    this.#open = null;
  }

  /** Puts a record that exceeds the batch size into a batch of its own. */
  #appendAlone(content: RecordContent, timestampMs: Millis): Batch {
    const builder = new BatchBuilder({ bytesMax: recordBatchBytesMax });
    if (!builder.append(content, timestampMs)) {
      const message = `The record exceeds the limit of ${recordBatchBytesMax} bytes`;
      throw new SordiniError("MESSAGE_TOO_LARGE", message, this.topicPartition);
    }
    const batch = new Batch(this.topicPartition, this.#context.clock.monotonicMs());
    this.#count(batch, builder.sizeBytes);
    this.#closed.push(batch);
    this.#encode(batch, builder);
    this.#context.onReady();
    return batch;
  }

  /**
   * Encodes a closed batch, possibly asynchronously. A compression error is always reported
   * asynchronously, because the `send` that closed the batch belongs to a different record.
   */
  #encode(batch: Batch, builder: BatchBuilder): void {
    const { compression, guard, onReady } = this.#context;
    const failed = guard.wrap((cause: unknown) => this.#failCompression(batch, cause));
    try {
      const { bytes, plain } = encodeBatch(builder, compression);
      if (plain === null) {
        batch.bytes = bytes;
        return;
      }
      batch.plain = plain;
      const onCompressed = guard.wrap((compressed: Uint8Array) => {
        if (batch.isSettled) return;
        batch.bytes = compressed;
        batch.plain = null;
        onReady();
      });
      void bytes.then(onCompressed, failed);
    } catch (cause) {
      void rejected(cause).catch(failed);
    }
  }

  #failCompression(batch: Batch, cause: unknown): void {
    const at = this.#closed.indexOf(batch);
    if (at < 0) return;
    this.#closed.splice(at, 1);
    const message = `Cannot compress the batch: ${String(cause)}`;
    this.#settle(batch, {
      error: new SordiniError("UNKNOWN_SERVER_ERROR", message, { ...this.topicPartition, cause }),
      offset: -1,
    });
    this.#context.onReady();
  }

  #count(batch: Batch, bytes: number): void {
    batch.bufferedBytes += bytes;
    this.bufferedBytes += bytes;
    this.takenBytes += bytes;
    this.#context.space.take(bytes);
  }

  #settle(batch: Batch, outcome: Outcome): void {
    this.bufferedBytes -= batch.bufferedBytes;
    this.#context.space.free(batch.bufferedBytes);
    batch.settle(outcome);
  }

  /** How many more batches may be sent now. None may follow a rejected record set. */
  get #sendableBatchCount(): number {
    if (!this.#sequence.isIdempotent) return this.#batchesPerSetMax;
    let count = 0;
    for (const { batches, rejection } of this.#inFlight) {
      if (rejection !== null) return 0;
      count += batches.length;
    }
    return Math.min(this.#batchesPerSetMax, producerBatchesMax - count);
  }

  #countNext(bytesMax: number): number {
    const resent = this.#closed[0]?.sentWith ?? null;
    if (resent !== null) return resent.length;
    const countMax = this.#sendableBatchCount;
    let count = 0;
    let sizeBytes = 0;
    for (const { bytes } of this.#closed) {
      if (bytes === null || count >= countMax) break;
      if (count > 0 && sizeBytes + bytes.length > bytesMax) break;
      sizeBytes += bytes.length;
      count++;
    }
    return count;
  }

  /** Assigns the batch its sequence number on the first send, and returns its size. */
  #seal(batch: Batch): number {
    const bytes = batch.bytes as Uint8Array;
    if (!batch.isSealed) {
      const stamp = this.#sequence.take(batch.count);
      sealBatch(bytes, { stamp, crc32c: systemCrc32c });
      batch.isSealed = true;
      batch.baseSequence = stamp.baseSequence;
      // Each transaction begins a sequence that the leader does not know yet.
      if (stamp.isTransactional && stamp.baseSequence === 0) this.#isSequenceConfirmed = false;
    }
    return bytes.length;
  }

  #requeue(): void {
    this.#closed.unshift(...this.#inFlight.flatMap(({ batches }) => batches));
    this.#inFlight = [];
  }

  /**
   * Numbers the queued batches again, none of which may have been stored. A transaction continues
   * at `firstUnstored` in the same epoch, and any other producer restarts at 0 in a new epoch.
   */
  #renumber(firstUnstored = 0): void {
    if (this.#sequence.isTransactional) this.#sequence.rewind(firstUnstored);
    else if (!this.#sequence.beginEpoch()) this.#isSequenceConfirmed = false;
    for (const batch of this.#closed) {
      batch.isSealed = false;
      batch.sentWith = null;
    }
  }

  #recovered(): void {
    this.#stuckSinceMs = null;
    this.failures = 0;
    this.lastError = null;
    this.retryAtMs = 0;
    this.unknownSinceMs = null;
    if (this.#closed.length === 0) this.#batchesPerSetMax = batchesPerRequestMax;
  }
}
