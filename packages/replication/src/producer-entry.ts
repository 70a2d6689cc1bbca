import type { Millis, Offset } from "@sordini/base";
import { producerBatchesMax, sequenceAfter } from "@sordini/model";

/** One of a producer's five most recent batches, with the fields that identify a retry of it. */
export interface RecentBatch {
  readonly firstSequence: number;
  readonly lastSequence: number;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  readonly codec: number;
  readonly recordsCrc: number;
}

/** The state of one producer id in one partition. */
export interface ProducerEntry {
  readonly producerId: number;
  readonly epoch: number;
  /** The offset after the producer's last batch, including control batches. */
  readonly end: Offset;
  /** When this replica appended the producer's last batch, on the broker's monotonic clock. */
  readonly lastAppendMs: Millis;
  /** The largest timestamp in the last batch, or -1. It is used only for DescribeProducers. */
  readonly lastTimestamp: Millis;
  /** The coordinator epoch of the producer's last marker, or -1. */
  readonly coordinatorEpoch: number;
  /** At most five batches, oldest first. Empty after a control batch has raised the epoch. */
  readonly batches: readonly RecentBatch[];
}

/**
 * An entry without its producer id, as a string of raw 16-bit words. A broker holds a million of
 * these. A flat string is V8's smallest heap value of variable length (16 bytes of overhead, where
 * the same fields as objects take several hundred), and it is immutable, so a snapshot can share
 * it.
 */
export type PackedEntry = string & { readonly brand: "PackedEntry" };

const headerBytes = 30;
const batchBytes = 22;
const words = new Uint16Array((headerBytes + producerBatchesMax * batchBytes) / 2);
const view = new DataView(words.buffer);
/** The used part of `words` for each number of batches. */
const wordsByBatchCount = Array.from({ length: producerBatchesMax + 1 }, (_, count) =>
  words.subarray(0, (headerBytes + count * batchBytes) / 2),
);

/** Converts an entry with at most five batches to its compact form. */
export function packEntry(entry: ProducerEntry): PackedEntry {
  view.setFloat64(0, entry.end);
  view.setFloat64(8, entry.lastAppendMs);
  view.setFloat64(16, entry.lastTimestamp);
  view.setInt16(24, entry.epoch);
  view.setInt32(26, entry.coordinatorEpoch);
  let position = headerBytes;
  for (const batch of entry.batches) {
    view.setFloat64(position, batch.baseOffset);
    view.setInt32(position + 8, batch.nextOffset - batch.baseOffset - 1);
    view.setInt32(position + 12, batch.firstSequence);
    view.setUint32(position + 16, batch.recordsCrc);
    view.setInt16(position + 20, batch.codec);
    position += batchBytes;
  }
  const used = wordsByBatchCount[entry.batches.length] as Uint16Array;
  return Reflect.apply(String.fromCharCode, null, used) as PackedEntry;
}

/** The inverse of `packEntry`. */
export function unpackEntry(producerId: number, packed: PackedEntry): ProducerEntry {
  for (let i = 0; i < packed.length; i++) words[i] = packed.charCodeAt(i);
  const batches: RecentBatch[] = [];
  for (let position = headerBytes; position < packed.length * 2; position += batchBytes) {
    const baseOffset = view.getFloat64(position);
    const lastOffsetDelta = view.getInt32(position + 8);
    const firstSequence = view.getInt32(position + 12);
    batches.push({
      firstSequence,
      lastSequence: sequenceAfter(firstSequence, lastOffsetDelta),
      baseOffset,
      nextOffset: baseOffset + lastOffsetDelta + 1,
      codec: view.getInt16(position + 20),
      recordsCrc: view.getUint32(position + 16),
    });
  }
  return {
    producerId,
    epoch: view.getInt16(24),
    end: view.getFloat64(0),
    lastAppendMs: view.getFloat64(8),
    lastTimestamp: view.getFloat64(16),
    coordinatorEpoch: view.getInt32(26),
    batches,
  };
}
