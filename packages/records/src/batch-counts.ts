import {
  attributesAtByte,
  batchSizeAt,
  controlBit,
  recordCountAt,
  transactionalBit,
} from "./header.ts";

/** What a fetch needs to know about its batches, so that it does not have to read each header. */
export interface BatchCounts {
  /** The number of records, without transaction markers. */
  records: number;
  /** The number of batches without records. */
  emptyBatches: number;
  /** The number of transactional batches, without transaction markers. */
  transactionalBatches: number;
}

/** Returns the counts of valid batches. Unless the read has them, it walks the batch headers. */
export function countsOf(read: {
  readonly recordSets: readonly Uint8Array[];
  readonly counts?: BatchCounts | undefined;
}): BatchCounts {
  if (read.counts !== undefined) return read.counts;
  const counts = { records: 0, emptyBatches: 0, transactionalBatches: 0 };
  for (const bytes of read.recordSets) {
    for (let at = 0; at < bytes.length; at += batchSizeAt(bytes, at)) countBatch(counts, bytes, at);
  }
  return counts;
}

/** Adds the batch at `position` to `counts`. */
export function countBatch(counts: BatchCounts, bytes: Uint8Array, position: number): void {
  const records = recordCountAt(bytes, position);
  if (records === 0) counts.emptyBatches += 1;
  // The attributes are a big-endian 16-bit field, and both bits are in its low byte.
  const attributes = bytes[position + attributesAtByte + 1] as number;
  if ((attributes & controlBit) !== 0) return;
  counts.records += records;
  if ((attributes & transactionalBit) !== 0) counts.transactionalBatches += 1;
}

/** Returns `a` plus `b`, or `a` minus `b` if `sign` is -1. Counts wrap around at 2^32. */
export function addCounts(a: BatchCounts, b: BatchCounts, sign: 1 | -1 = 1): BatchCounts {
  return {
    records: (a.records + sign * b.records) >>> 0,
    emptyBatches: (a.emptyBatches + sign * b.emptyBatches) >>> 0,
    transactionalBatches: (a.transactionalBatches + sign * b.transactionalBatches) >>> 0,
  };
}
