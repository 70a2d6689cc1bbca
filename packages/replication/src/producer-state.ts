import { assert, failure, type Failure, type Millis, type Offset } from "@sordini/base";
import { sequenceAfter, type TransactionMarker } from "@sordini/model";
import {
  epochsOf,
  extendEntry,
  isNextSequence,
  type PackedEntry,
  packEntry,
  type ProducerEntry,
  type RecentBatch,
  unpackEntry,
} from "./producer-entry.ts";
import type { ProducerTransactionState } from "./transaction-checks.ts";
import { TransactionIndex, type TransactionSnapshot } from "./transaction-index.ts";

/** The fields of a record batch's header that identify it within its producer's sequence. */
export interface ProducerBatch {
  /** -1 if the batch is not from an idempotent producer. */
  readonly producerId: number;
  readonly producerEpoch: number;
  /** -1 in control batches, which end transactions and carry no sequence. */
  readonly baseSequence: number;
  readonly lastOffsetDelta: number;
  /** The id of the compression codec. */
  readonly codec: number;
  /** The CRC-32C of the (compressed) records without the batch header. */
  readonly recordsCrc: number;
}

/** A batch that has been appended to the log. */
export interface LoggedBatch extends ProducerBatch {
  readonly baseOffset: Offset;
  readonly maxTimestamp: Millis;
  /** Undefined if the batch has no effect on its producer's transaction. */
  readonly transaction?: TransactionEffect | undefined;
}

/**
 * A batch adds records to a transaction, or ends it. `marker` is null for a control batch without a
 * marker record, which Sordini never writes.
 */
export type TransactionEffect =
  | { readonly kind: "records" }
  | {
      readonly kind: "marker";
      readonly marker: Pick<TransactionMarker, "result" | "coordinatorEpoch"> | null;
    };

/** The result of `ProducerTable.check` for a batch that is accepted. */
export type ProducerCheckResult = { readonly kind: "append" } | DuplicateBatch;

/** The log already has a batch with these sequence numbers. */
export interface DuplicateBatch {
  readonly kind: "duplicate";
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  /**
   * True if the bytes of the records differ from the stored ones. The caller must then compare the
   * records: sarama retries with new timestamps, and kafkajs can reuse a sequence for new records.
   */
  readonly crcDiffers: boolean;
}

/** An immutable copy of the producer state of the log below `end`. */
export interface ProducerSnapshot {
  readonly end: Offset;
  readonly size: number;
  /** Iterates over the entries in the order of their last batches. */
  entries(): Iterable<ProducerEntry>;
  /** False if the state has no open or aborted transaction and no coordinator epoch. */
  readonly hasTransactions: boolean;
  transactions(): TransactionSnapshot;
}

/** Which producers `ProducerTable.expire` removes. */
export interface ExpiryRule {
  /** A producer expires if its last batch was appended at or before this time. */
  readonly idleSinceMs: Millis;
  /** A producer with a batch at or above this offset still awaits its commit, and is kept. */
  readonly highWatermark: Offset;
  /** The maximum number of producers to remove. */
  readonly countMax: number;
}

const append: ProducerCheckResult = { kind: "append" };

/**
 * Holds the epoch and the last five batches of each idempotent producer of one partition, so that
 * the leader can acknowledge a retry with the original offset instead of storing it twice (I27).
 *
 * The table is derived from the log's batch headers and markers alone (I28), so every replica
 * computes the same one. Only `expire` removes an entry. Expiry ignores record timestamps, because
 * a producer may set them to any date (B47).
 */
export class ProducerTable {
  /** Ordered by last batch, because an update deletes the key before it sets it. */
  readonly #entries = new Map<number, PackedEntry>();
  readonly transactions: TransactionIndex;
  #end: Offset;
  #hasCoordinatorEpochs = false;

  /** Creates a table without entries for a log that will be replayed from `end` on. */
  constructor(end: Offset = 0, transactions?: TransactionSnapshot) {
    this.#end = end;
    this.transactions = new TransactionIndex(transactions);
  }

  /** The offset after the last batch that was replayed. */
  get end(): Offset {
    return this.#end;
  }

  /** The number of producer ids. */
  get size(): number {
    return this.#entries.size;
  }

  has(producerId: number): boolean {
    return this.#entries.has(producerId);
  }

  /** Returns a copy of the producer's entry, or undefined if it is unknown or has expired. */
  get(producerId: number): ProducerEntry | undefined {
    const packed = this.#entries.get(producerId);
    return packed === undefined ? undefined : unpackEntry(producerId, packed);
  }

  hasOpenTransaction(producerId: number): boolean {
    return this.transactions.firstOffsetOf(producerId) !== undefined;
  }

  /** Returns the producer's epochs and open transaction, or undefined if it is unknown. */
  transactionStateOf(producerId: number): ProducerTransactionState | undefined {
    const entry = this.get(producerId);
    if (entry === undefined) return undefined;
    const transactionStart = this.transactions.firstOffsetOf(producerId) ?? null;
    return { epoch: entry.epoch, coordinatorEpoch: entry.coordinatorEpoch, transactionStart };
  }

  /** Returns the first offset of the oldest open transaction, and when its producer last wrote. */
  oldestTransaction(): { readonly firstOffset: Offset; readonly lastAppendMs: Millis } | undefined {
    const producerId = this.transactions.oldestProducerId;
    if (producerId === undefined) return undefined;
    const firstOffset = this.transactions.firstOffsetOf(producerId) as Offset;
    return { firstOffset, lastAppendMs: this.get(producerId)?.lastAppendMs ?? -Infinity };
  }

  /** Adds an entry of a snapshot. Call it in the snapshot's order, before the first `replay`. */
  load(entry: ProducerEntry): void {
    this.#entries.set(entry.producerId, packEntry(entry));
    if (entry.coordinatorEpoch !== -1) this.#hasCoordinatorEpochs = true;
  }

  /**
   * Decides whether the leader may append `batch`. INVALID_PRODUCER_EPOCH means that a newer epoch
   * of this producer has written. OUT_OF_ORDER_SEQUENCE_NUMBER means that an earlier batch is
   * missing, or that this is a retry older than the last five batches. Both are definite (I23).
   */
  check(batch: ProducerBatch): ProducerCheckResult | Failure {
    const packed = this.#entries.get(batch.producerId);
    // A new or expired producer may start at any sequence number (KIP-360).
    if (packed === undefined) return append;
    const isSameEpoch = epochsOf(packed).epoch === batch.producerEpoch;
    if (isSameEpoch && isNextSequence(packed, batch.baseSequence)) return append;
    const entry = unpackEntry(batch.producerId, packed);
    if (batch.producerEpoch < entry.epoch) return fencedProducer(batch, entry);
    if (batch.baseSequence === -1) return append;
    if (batch.producerEpoch > entry.epoch) {
      return batch.baseSequence === 0 ? append : outOfOrder(batch, 0);
    }
    const stored = duplicateOf(batch, entry);
    if (stored !== undefined) {
      const { baseOffset, nextOffset } = stored;
      return { kind: "duplicate", baseOffset, nextOffset, crcDiffers: crcDiffers(batch, stored) };
    }
    const last = entry.batches.at(-1);
    const expected = last === undefined ? 0 : sequenceAfter(last.lastSequence, 1);
    return batch.baseSequence === expected ? append : outOfOrder(batch, expected);
  }

  /** Applies the next batch of the log. `nowMs` is the broker's monotonic clock. */
  replay(batch: LoggedBatch, nowMs: Millis): void {
    const end = batch.baseOffset + batch.lastOffsetDelta + 1;
    // The batch may begin below the end of the table, because a log can start inside a batch.
    assert(end > this.#end, () => `I28: batch ${batch.baseOffset} is below ${this.#end}`);
    this.#end = end;
    const { producerId, producerEpoch: epoch, baseOffset, transaction } = batch;
    if (producerId === -1) return;
    const marker = transaction?.kind === "marker" ? transaction.marker : null;
    if (transaction?.kind === "records") this.transactions.write(producerId, baseOffset);
    if (transaction?.kind === "marker") {
      this.transactions.end(producerId, baseOffset, marker?.result ?? null);
    }
    const before = this.#entries.get(producerId);
    const known = before === undefined ? undefined : epochsOf(before);
    const coordinatorEpoch = marker?.coordinatorEpoch ?? known?.coordinatorEpoch ?? -1;
    if (coordinatorEpoch !== -1) this.#hasCoordinatorEpochs = true;
    const lastTimestamp = batch.maxTimestamp;
    const head = { epoch, end, lastAppendMs: nowMs, lastTimestamp, coordinatorEpoch };
    const kept = known?.epoch === epoch ? before : undefined;
    const added = batch.baseSequence === -1 ? null : recentBatchOf(batch);
    this.#entries.delete(producerId);
    this.#entries.set(producerId, extendEntry(kept, head, added));
  }

  /**
   * Removes idle producers, longest idle first, and returns how many it removed. A producer with an
   * open transaction is skipped.
   */
  expire({ idleSinceMs, highWatermark, countMax }: ExpiryRule): number {
    let count = 0;
    for (const [producerId, packed] of this.#entries) {
      const { lastAppendMs, end } = unpackEntry(producerId, packed);
      if (count >= countMax || lastAppendMs > idleSinceMs || end > highWatermark) break;
      if (this.hasOpenTransaction(producerId)) continue;
      this.#entries.delete(producerId);
      count += 1;
    }
    return count;
  }

  /** Returns a snapshot. This is cheap, because entries are shared and unpacked only when read. */
  snapshot(): ProducerSnapshot {
    const ids = [...this.#entries.keys()];
    const packed = [...this.#entries.values()];
    const transactions = this.transactions.snapshot();
    return {
      end: this.#end,
      size: ids.length,
      hasTransactions: this.#hasCoordinatorEpochs || !this.transactions.isEmpty,
      transactions: () => transactions,
      *entries() {
        for (const [i, id] of ids.entries()) yield unpackEntry(id, packed[i] as PackedEntry);
      },
    };
  }
}

function recentBatchOf(batch: LoggedBatch): RecentBatch {
  return {
    firstSequence: batch.baseSequence,
    lastSequence: sequenceAfter(batch.baseSequence, batch.lastOffsetDelta),
    baseOffset: batch.baseOffset,
    nextOffset: batch.baseOffset + batch.lastOffsetDelta + 1,
    codec: batch.codec,
    recordsCrc: batch.recordsCrc,
  };
}

function duplicateOf(batch: ProducerBatch, entry: ProducerEntry): RecentBatch | undefined {
  const lastSequence = sequenceAfter(batch.baseSequence, batch.lastOffsetDelta);
  return entry.batches.find(
    (known) => known.firstSequence === batch.baseSequence && known.lastSequence === lastSequence,
  );
}

/**
 * If the broker has recompressed (`compression.type`) or compacted the stored batch, its CRC cannot
 * be compared with that of a retry. The sequence numbers alone then decide, as they always do in
 * Kafka.
 */
function crcDiffers(batch: ProducerBatch, known: RecentBatch): boolean {
  return batch.codec === known.codec && batch.recordsCrc !== known.recordsCrc;
}

function fencedProducer(batch: ProducerBatch, entry: ProducerEntry): Failure {
  return failure(
    "INVALID_PRODUCER_EPOCH",
    `Producer ${batch.producerId} with epoch ${batch.producerEpoch} is fenced: ` +
      `the partition has records from its newer epoch ${entry.epoch}`,
  );
}

function outOfOrder(batch: ProducerBatch, expected: number): Failure {
  return failure(
    "OUT_OF_ORDER_SEQUENCE_NUMBER",
    `Out of order sequence number for producer ${batch.producerId} with epoch ` +
      `${batch.producerEpoch}: got ${batch.baseSequence}, expected ${expected}`,
  );
}
