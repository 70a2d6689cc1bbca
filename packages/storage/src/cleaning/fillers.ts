import { allocateBytes, type Crc32c, type Epoch, type Offset, viewOf } from "@sordini/base";
import {
  attributesAtByte,
  baseOffsetAt,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  batchSizeAt,
  crcAtByte,
  deleteHorizonBit,
  lastOffsetDeltaAtByte,
  leaderEpochAt,
  magicAtByte,
  maxTimestampAtByte,
  nextOffsetAt,
  producerIdAtByte,
  stampBatch,
} from "@sordini/records";
import type { OffsetRange, ReadResult } from "../types.ts";

// A filler is a batch without records or a producer, which covers offsets whose records are gone.
// No CRC covers a batch's base offset, but one does cover its number of offsets. In a log without
// gaps, a batch with a wrong base offset therefore overlaps a neighbour
// (docs/design/storage.md#repair).

interface Filler extends OffsetRange {
  readonly epoch: Epoch;
  /** True if it replaces a batch with a delete horizon, so a tombstone or a marker may be gone. */
  readonly hasDeleteHorizon?: boolean;
}

/** Builds a filler for at most `segmentOffsetsLimit` offsets of one leader epoch. */
export function fillerBatch(
  { from, to, epoch, hasDeleteHorizon = false }: Filler,
  crc32c: Crc32c,
): Uint8Array {
  const bytes = allocateBytes(batchOverheadBytes);
  const view = viewOf(bytes);
  view.setInt32(batchLengthAtByte, batchOverheadBytes - batchLengthEndsAtByte);
  bytes[magicAtByte] = 2;
  if (hasDeleteHorizon) view.setInt16(attributesAtByte, deleteHorizonBit);
  view.setInt32(lastOffsetDeltaAtByte, to - from - 1);
  view.setBigInt64(maxTimestampAtByte, -1n);
  bytes.fill(0xff, producerIdAtByte, batchOverheadBytes - 4); // The producer fields are all -1.
  view.setInt32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)) | 0);
  stampBatch(bytes, 0, { baseOffset: from, leaderEpoch: epoch });
  return bytes;
}

/** Returns true if the first batch in `bytes` is a filler. */
export function isFiller(bytes: Uint8Array): boolean {
  if (batchSizeAt(bytes, 0) !== batchOverheadBytes) return false;
  return viewOf(bytes).getBigInt64(producerIdAtByte) === -1n;
}

/** Returns the part of the filler at the start of `bytes` that lies within `range`. */
export function fillerWithin(bytes: Uint8Array, range: OffsetRange, crc32c: Crc32c): Uint8Array {
  const from = Math.max(baseOffsetAt(bytes, 0), range.from);
  const to = Math.min(nextOffsetAt(bytes, 0), range.to);
  const hasDeleteHorizon = (viewOf(bytes).getInt16(attributesAtByte) & deleteHorizonBit) !== 0;
  return fillerBatch({ from, to, epoch: leaderEpochAt(bytes, 0), hasDeleteHorizon }, crc32c);
}

/**
 * Shortens a leading filler so that it starts at `offset`. A follower's log may end within the
 * offsets that its leader's filler covers, and the follower can only append from there.
 */
export function withFillerFrom(read: ReadResult, offset: Offset, crc32c: Crc32c): ReadResult {
  const first = read.recordSets[0];
  if (first === undefined || !isFiller(first) || baseOffsetAt(first, 0) >= offset) return read;
  const filler = fillerWithin(first, { from: offset, to: Infinity }, crc32c);
  const recordSets = [filler, first.subarray(filler.length), ...read.recordSets.slice(1)];
  return { ...read, recordSets: recordSets.filter(({ length }) => length > 0) };
}
