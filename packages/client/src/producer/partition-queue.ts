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
  /** Null: the producer is not idempotent. */
  readonly name: ProducerName | null;
  /** A batch is full, or was compressed on another thread: it need not linger any longer. */
  readonly onReady: () => void;
}

/** Batches in a row that are under way to their leader together, and share its answer. */
export interface Run {
  readonly queue: PartitionQueue;
  readonly batches: readonly Batch[];
  readonly sizeBytes: number;
  /** The answer, if it is an error that trying again does not cure. */
  refusal: SordiniError | null;
}

/**
 * One partition's records on their way: an open batch that takes more, closed ones in order, and
 * runs that are under way. Without sequence numbers that is one run: a broker could not tell that
 * an earlier one is missing, and would store a second one before the first one's retry.
 *
 * With them a leader stores nothing behind a gap, and knows what comes again. So whatever befalls
 * one run, all go back to the front and leave again in their order. An idempotent producer's batch
 * whose fate is not known never gets another place in the sequence, as it might be stored twice.
 */
export class PartitionQueue {
  readonly place: TopicPartition;
  readonly #context: QueueContext;
  #open: { readonly batch: Batch; readonly builder: BatchBuilder } | null = null;
  readonly #closed: Batch[] = [];
  /** In the order in which they left. */
  #underWay: Run[] = [];
  readonly #sequence: Sequence;
  /** The leader has acknowledged something, so that it knows where the sequence is. */
  #isSteady = false;
  /** Bytes of records that wait here or are under way. */
  bufferedBytes = 0;
  /** Bytes of all records that ever came here. */
  takenBytes = 0;
  /** Not to be sent before; set after a failure. */
  retryAtMs = 0;
  /** Of the leader that was sent to last. */
  leaderEpoch = -1;
  /** Failures in a row. */
  failures = 0;
  lastError: SordiniError | null = null;
  /** Since when nothing has moved: the first failure, or a request without an answer. */
  #stuckSinceMs: Millis | null = null;
  /** Since when brokers say that there is no such topic. */
  unknownSinceMs: number | null = null;
  /**
   * 1 after a broker refused a run of several batches: which of them it meant is found one by one.
   */
  #runBatchesMax = batchesPerRequestMax;
  /** Set while the sender has this queue on its list. */
  isListed = false;

  constructor(place: TopicPartition, context: QueueContext) {
    this.place = place;
    this.#context = context;
    this.#sequence = new Sequence(context.name);
  }

  get isUnderWay(): boolean {
    return this.#underWay.length > 0;
  }

  /** False: what became of it is known, or was asked for anew. */
  isAwaited(run: Run): boolean {
    return this.#underWay.includes(run);
  }

  get firstUnderWay(): Run | undefined {
    return this.#underWay[0];
  }

  /** False: an idempotent producer that has no id yet. */
  get isNamed(): boolean {
    return this.#sequence.isReady;
  }

  /**
   * Another run may leave. Behind one that is under way only what is full: the rest gathers
   * meanwhile, since many small batches cost more than they gain.
   */
  get isFree(): boolean {
    if (this.#underWay.length === 0) return true;
    return this.#isSteady && this.#closed.length > 0 && this.#leavingMax > 0;
  }

  get isEmpty(): boolean {
    return this.#open === null && this.#closed.length === 0;
  }

  /** When the oldest batch that is not under way was begun; undefined when there is none. */
  get oldestMs(): number | undefined {
    return (this.#closed[0] ?? this.#open?.batch)?.createdMs;
  }

  /** There is a batch that no record can be added to any more. */
  get hasClosed(): boolean {
    return this.#closed.length > 0;
  }

  /** What there is to tell while nothing moves; null while something may. */
  get stuck(): Stuck | null {
    const { place, failures: attempts, lastError: error } = this;
    const sinceMs = this.#stuckSinceMs;
    return sinceMs === null ? null : { place, sinceMs, attempts, error };
  }

  /** It is its leader's turn: to answer, or to grant credit. */
  waits(): void {
    this.#stuckSinceMs ??= this.#context.clock.monotonicMs();
  }

  /** An attempt failed, whether or not anything of this queue was under way. */
  failed(error: SordiniError): void {
    this.failures++;
    this.lastError = error;
    this.waits();
  }

  /** Puts the record into the open batch, which is returned. Throws MESSAGE_TOO_LARGE. */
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

  /** Ends the open batch: what comes next goes into another one. */
  close(): void {
    if (this.#open === null) return;
    const { batch, builder } = this.#open;
    this.#open = null;
    this.#closed.push(batch);
    this.#pack(batch, builder);
    this.#context.builders.giveBack(builder);
  }

  /** Takes what may be sent next, at least one batch and otherwise up to `bytesMax`. */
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

  /** The run was stored, the first record at `baseOffset` (-1: not known). */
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

  /** What is under way goes back to the front, to be sent again in the same order. */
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
   * Whether an error that trying again does not cure is the last word on the first run under way.
   * It is not when a leader does not know what was acknowledged before, and this run may be stored:
   * another leader may have taken over, unheard of by that one and by us, and know both.
   */
  isRefused({ batches }: Run, { code }: SordiniError): boolean {
    return !sequenceErrors.has(code) || batches[0]?.sentWith === null;
  }

  /**
   * The run was refused for good, and with it what is under way behind it. Several batches are
   * tried one by one; one batch is halved where its other records may fare better; what is left has
   * failed, unless all that it needs is another place in the producer's sequence.
   */
  refuseRun({ batches }: Run, error: SordiniError): void {
    this.#takeBack();
    this.#recovered();
    if (sequenceErrors.has(error.code)) {
      // A leader lacks what was acknowledged before, or somebody else writes under this id.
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
   * Fails batches from the front while `isDue` says so; nothing of them is under way. With one that
   * may be stored fail the others of which that is not known: without it they are out of order, and
   * in another place of the sequence they might be stored twice.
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

  /** Every batch that is not settled yet, in order. */
  unsettled(): readonly Batch[] {
    const open = this.#open === null ? [] : [this.#open.batch];
    return [...this.#underWay.flatMap(({ batches }) => batches), ...this.#closed, ...open];
  }

  /** Nothing that was learnt under the topic's last id holds under its new one. */
  restart(): void {
    this.leaderEpoch = -1;
    this.retryAtMs = 0;
    this.unknownSinceMs = null;
    this.#isSteady = false;
    this.#beginEpoch();
  }

  /** Gives away every batch, closed; nothing of them is under way. */
  takeAll(): readonly Batch[] {
    this.close();
    const batches = this.#closed.splice(0);
    for (const { bufferedBytes } of batches) this.bufferedBytes -= bufferedBytes;
    return batches;
  }

  /** Takes over a batch that was made of another queue's. */
  adopt({ batch, builder }: Part): void {
    this.close(); // the order is that of adoption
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

  /** A record that is larger than a batch should be gets a batch of its own. */
  #appendAlone(content: RecordContent, timestampMs: Millis): Batch {
    const builder = new BatchBuilder({ bytesMax: singleRecordBatchBytesMax });
    if (!builder.append(content, timestampMs)) {
      const most = singleRecordBatchBytesMax;
      const what = `the record has more than ${most} bytes, which no setting allows`;
      throw new SordiniError("MESSAGE_TOO_LARGE", `${what}: send parts`, this.place);
    }
    const batch = new Batch(this.place, this.#context.clock.monotonicMs());
    this.#count(batch, builder.sizeBytes);
    this.#closed.push(batch);
    this.#pack(batch, builder);
    this.#context.onReady();
    return batch;
  }

  /**
   * Gives a closed batch its bytes, now or later. What compressing throws is told later too: the
   * record that closed the batch may be another one's.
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
    const what = `the batch could not be compressed: ${String(cause)}`;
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

  /** Batches that may leave now, besides those that are under way; none behind a refused one. */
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

  /** Gives a batch that leaves its place in the producer's sequence; its size. */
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

  /** What waits here is not stored, and begins the sequence anew. */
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

/** What to do about a record that its topic does not take. */
function ofOneRecord(error: SordiniError): SordiniError {
  const { code, topic, partition } = error;
  if (code !== "MESSAGE_TOO_LARGE") return error;
  const what =
    `the record is too large for topic "${topic}": ${error.message}; raise that setting of the ` +
    "topic (alterConfigs, `sordini topic alter`), or send less";
  return new SordiniError(code, what, { topic, partition, cause: error });
}

/** The batch is not the next one of its producer, as far as the leader knows. */
const sequenceErrors: ReadonlySet<string> = new Set([
  "OUT_OF_ORDER_SEQUENCE_NUMBER",
  "INVALID_PRODUCER_EPOCH",
  "UNKNOWN_PRODUCER_ID",
]);

/** Errors that say something of the batch's size, or of some record in it. */
const recordErrors: ReadonlySet<string> = new Set([
  "MESSAGE_TOO_LARGE",
  "RECORD_LIST_TOO_LARGE",
  "INVALID_RECORD",
  "INVALID_TIMESTAMP",
]);

/** The halves of a batch; none when it cannot be halved, for whatever reason. */
function partsOf(batch: Batch): readonly Part[] {
  try {
    return splitBatch(batch);
  } catch {
    return [];
  }
}
