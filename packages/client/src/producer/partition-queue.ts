import { type Clock, type Millis, producerBatchesMax } from "@sordini/base";
import {
  BatchBuilder,
  type CompressionCodec,
  type RecordContent,
  sealBatch,
} from "@sordini/records";
import { systemCrc32c } from "../crc.ts";
import { SordiniError } from "../errors.ts";
import { batchesPerRequestMax, singleRecordBatchBytesMax } from "../limits.ts";
import type { Guard } from "../runtime/guard.ts";
import type { Stuck } from "../waits.ts";
import type { TopicPartition } from "../types/topic.ts";
import { rejected } from "../waiting.ts";
import { Batch, type Outcome } from "./batch.ts";
import type { BufferSpace } from "./buffer-space.ts";
import type { Builders } from "./builders.ts";
import { pack } from "./pack.ts";
import type { ProducerName } from "./producer-name.ts";
import { type Part, splitBatch } from "./regroup.ts";
import { Sequence } from "./sequence.ts";

export interface QueueContext {
  readonly clock: Clock;
  readonly builders: Builders;
  readonly compression: CompressionCodec;
  readonly space: BufferSpace;
  readonly guard: Guard;
  /** Null if the producer is not idempotent. */
  readonly name: ProducerName | null;
  /** Called when a batch is full or has finished compressing, and should be sent. */
  readonly onReady: () => void;
}

/** Consecutive batches of one partition that are sent in one request and share its result. */
export interface Run {
  readonly queue: PartitionQueue;
  readonly batches: readonly Batch[];
  readonly sizeBytes: number;
  /** The non-retriable error that the leader returned, if any. */
  refusal: SordiniError | null;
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
  readonly place: TopicPartition;
  readonly #context: QueueContext;
  #open: { readonly batch: Batch; readonly builder: BatchBuilder } | null = null;
  readonly #closed: Batch[] = [];
  /** In the order in which they were sent. */
  #underWay: Run[] = [];
  readonly #sequence: Sequence;
  /** Whether the leader has acknowledged a batch, and so knows the current sequence. */
  #isSteady = false;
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
  #runBatchesMax = batchesPerRequestMax;
  /** Whether the queue is on the sender's ready list. */
  isListed = false;

  constructor(place: TopicPartition, context: QueueContext) {
    this.place = place;
    this.#context = context;
    this.#sequence = new Sequence(context.name);
  }

  get isUnderWay(): boolean {
    return this.#underWay.length > 0;
  }

  /** Returns false if the record set has been settled or requeued. */
  isAwaited(run: Run): boolean {
    return this.#underWay.includes(run);
  }

  get firstUnderWay(): Run | undefined {
    return this.#underWay[0];
  }

  /** False while an idempotent producer is waiting for its producer id. */
  get isNamed(): boolean {
    return this.#sequence.isReady;
  }

  /**
   * Whether another record set may be sent. Only full batches are pipelined behind one in flight,
   * because many small batches cost more than they gain.
   */
  get isFree(): boolean {
    if (this.#underWay.length === 0) return true;
    return this.#isSteady && this.#closed.length > 0 && this.#leavingMax > 0;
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
    const { place, failures: attempts, lastError: error } = this;
    const sinceMs = this.#stuckSinceMs;
    return sinceMs === null ? null : { place, sinceMs, attempts, error };
  }

  /** Records that the queue is waiting for a response or for credit from its leader. */
  waits(): void {
    this.#stuckSinceMs ??= this.#context.clock.monotonicMs();
  }

  /** Records a failed attempt, even if nothing was in flight. */
  failed(error: SordiniError): void {
    this.failures++;
    this.lastError = error;
    this.waits();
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
    this.#pack(batch, builder);
    this.#context.builders.giveBack(builder);
  }

  /** Takes the next batches to send, up to `bytesMax` but at least one if any is ready. */
  takeRun(bytesMax: number): Run | null {
    if (this.#closed.length === 0) this.close();
    const batches = this.#closed.splice(0, this.#countNext(bytesMax));
    if (batches.length === 0) return null;
    let sizeBytes = 0;
    for (const batch of batches) sizeBytes += this.#seal(batch);
    const run = { queue: this, batches, sizeBytes, refusal: null };
    this.#underWay.push(run);
    this.waits();
    return run;
  }

  /** Completes a stored record set. `baseOffset` is -1 if it is unknown. */
  succeed(run: Run, baseOffset: number): void {
    let offset = baseOffset;
    this.#underWay = this.#underWay.filter((other) => other !== run);
    this.#recovered();
    this.#isSteady = this.#sequence.isCounted;
    if (this.isUnderWay) this.#stuckSinceMs = this.#context.clock.monotonicMs();
    for (const batch of run.batches) {
      this.#settle(batch, { error: null, offset, partition: this.place.partition });
      if (offset >= 0) offset += batch.count;
    }
  }

  /** Moves everything in flight back to the front of the queue, in the same order. */
  retryRuns(): void {
    if (this.#sequence.isCounted) {
      for (const { batches } of this.#underWay) {
        for (const batch of batches) batch.sentWith = batches;
      }
    }
    this.#isSteady = false;
    this.#takeBack();
  }

  /**
   * Returns whether a non-retriable error is final for the first record set in flight. A sequence
   * error is not final if an earlier attempt may have been stored: this leader may be stale, and
   * its successor may have those batches.
   */
  isRefused({ batches }: Run, { code }: SordiniError): boolean {
    return !sequenceErrors.has(code) || batches[0]?.sentWith === null;
  }

  /**
   * Handles a final rejection, and requeues everything in flight. A sequence error starts a new
   * producer epoch. Otherwise, several batches are retried one by one, a single batch is split if
   * only some of its records may be at fault, and anything else fails.
   */
  refuseRun({ batches }: Run, error: SordiniError): void {
    this.#takeBack();
    this.#recovered();
    if (sequenceErrors.has(error.code)) {
      // The leader lacks acknowledged batches, or another producer is using this id.
      if (error.code === "INVALID_PRODUCER_EPOCH") this.#sequence.rename();
      this.#isSteady = false;
      return this.#beginEpoch();
    }
    if (batches.length > 1) {
      this.#runBatchesMax = 1;
      const isPartlyStored = error.code === "DUPLICATE_SEQUENCE_NUMBER";
      for (const batch of batches) batch.sentWith = isPartlyStored ? [batch] : null;
      return;
    }
    const batch = this.#closed.shift() as Batch;
    const parts = recordErrors.has(error.code) ? partsOf(batch) : [];
    this.#closed.unshift(...parts.map((part) => part.batch));
    for (const part of parts) this.#pack(part.batch, part.builder);
    this.#beginEpoch();
    if (parts.length > 0) return;
    this.#settle(batch, { error: batch.count === 1 ? ofOneRecord(error) : error, offset: -1 });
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
    if (isSealed) this.#beginEpoch();
    if (this.#closed.length === 0) this.failWaiting(error, isDue);
  }

  /** Returns all unsettled batches in order. */
  unsettled(): readonly Batch[] {
    const open = this.#open === null ? [] : [this.#open.batch];
    return [...this.#underWay.flatMap(({ batches }) => batches), ...this.#closed, ...open];
  }

  /** Resets the leader and sequence state after the topic was recreated. */
  restart(): void {
    this.leaderEpoch = -1;
    this.retryAtMs = 0;
    this.unknownSinceMs = null;
    this.#isSteady = false;
    this.#beginEpoch();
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
    this.#pack(batch, builder);
  }

  #begin(): { readonly batch: Batch; readonly builder: BatchBuilder } {
    const batch = new Batch(this.place, this.#context.clock.monotonicMs());
    this.#open = { batch, builder: this.#context.builders.take() };
    return this.#open;
  }

  #discardOpen(): void {
    if (this.#open !== null) this.#context.builders.giveBack(this.#open.builder);
    this.#open = null;
  }

  /** Puts a record that exceeds the batch size into a batch of its own. */
  #appendAlone(content: RecordContent, timestampMs: Millis): Batch {
    const builder = new BatchBuilder({ bytesMax: singleRecordBatchBytesMax });
    if (!builder.append(content, timestampMs)) {
      const what = `The record exceeds the limit of ${singleRecordBatchBytesMax} bytes. Split it.`;
      throw new SordiniError("MESSAGE_TOO_LARGE", what, this.place);
    }
    const batch = new Batch(this.place, this.#context.clock.monotonicMs());
    this.#count(batch, builder.sizeBytes);
    this.#closed.push(batch);
    this.#pack(batch, builder);
    this.#context.onReady();
    return batch;
  }

  /**
   * Encodes a closed batch, possibly asynchronously. A compression error is always reported
   * asynchronously, because the `send` that closed the batch belongs to a different record.
   */
  #pack(batch: Batch, builder: BatchBuilder): void {
    const { compression, guard, onReady } = this.#context;
    const failed = guard.wrap((cause: unknown) => this.#failUnpacked(batch, cause));
    try {
      const { bytes, plain } = pack(builder, compression);
      if (plain === null) {
        batch.bytes = bytes;
        return;
      }
      batch.plain = plain;
      const packed = guard.wrap((compressed: Uint8Array) => {
        if (batch.isSettled) return;
        batch.bytes = compressed;
        batch.plain = null;
        onReady();
      });
      void bytes.then(packed, failed);
    } catch (cause) {
      void rejected(cause).catch(failed);
    }
  }

  #failUnpacked(batch: Batch, cause: unknown): void {
    const at = this.#closed.indexOf(batch);
    if (at < 0) return;
    this.#closed.splice(at, 1);
    const what = `Cannot compress the batch: ${String(cause)}`;
    this.#settle(batch, {
      error: new SordiniError("UNKNOWN_SERVER_ERROR", what, { ...this.place, cause }),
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
  get #leavingMax(): number {
    if (!this.#sequence.isCounted) return this.#runBatchesMax;
    let count = 0;
    for (const { batches, refusal } of this.#underWay) {
      if (refusal !== null) return 0;
      count += batches.length;
    }
    return Math.min(this.#runBatchesMax, producerBatchesMax - count);
  }

  #countNext(bytesMax: number): number {
    const again = this.#closed[0]?.sentWith ?? null;
    if (again !== null) return again.length;
    const countMax = this.#leavingMax;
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
      sealBatch(bytes, { stamp: this.#sequence.take(batch.count), crc32c: systemCrc32c });
      batch.isSealed = true;
    }
    return bytes.length;
  }

  #takeBack(): void {
    this.#closed.unshift(...this.#underWay.flatMap(({ batches }) => batches));
    this.#underWay = [];
  }

  /** Restarts the sequence in a new epoch. No queued batch may have been stored. */
  #beginEpoch(): void {
    const isKnown = this.#sequence.beginEpoch();
    this.#isSteady &&= isKnown;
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
    if (this.#closed.length === 0) this.#runBatchesMax = batchesPerRequestMax;
  }
}

/** Adds advice to a MESSAGE_TOO_LARGE error for a single record. */
function ofOneRecord(error: SordiniError): SordiniError {
  const { code, topic, partition } = error;
  if (code !== "MESSAGE_TOO_LARGE") return error;
  const what =
    `The record is too large for topic "${topic}": ${error.message}; send a smaller record, or ` +
    "raise that limit with alterConfigs or `sordini topic alter`";
  return new SordiniError(code, what, { topic, partition, cause: error });
}

/** Errors that mean the leader expected a different sequence number or epoch. */
const sequenceErrors: ReadonlySet<string> = new Set([
  "OUT_OF_ORDER_SEQUENCE_NUMBER",
  "INVALID_PRODUCER_EPOCH",
  "UNKNOWN_PRODUCER_ID",
]);

/** Errors that are caused by the batch's size or by one of its records. */
const recordErrors: ReadonlySet<string> = new Set([
  "MESSAGE_TOO_LARGE",
  "RECORD_LIST_TOO_LARGE",
  "INVALID_RECORD",
  "INVALID_TIMESTAMP",
]);

/** Returns the two halves of a batch, or an empty list if it cannot be split. */
function partsOf(batch: Batch): readonly Part[] {
  try {
    return splitBatch(batch);
  } catch {
    return [];
  }
}
