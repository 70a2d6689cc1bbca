import {
  type Crc32c,
  type EpochHistory,
  MalformedError,
  type Offset,
  recordBatchBytesMax,
  viewOf,
} from "@sordini/base";
import {
  baseOffsetAt,
  batchLengthAtByte,
  batchOverheadBytes,
  batchSizeAt,
  isBatchIntact,
  leaderEpochAt,
  magicAtByte,
  nextOffsetAt,
} from "@sordini/records";
import { ioBytesMin, scanBytes } from "../limits.ts";
import type { OffsetRange } from "../types.ts";
import { batchAt, declaredSize, type ScannedBatch, type ScannedFile } from "./batch-scan.ts";
import type { IndexPoint } from "../indexes/block-index.ts";

/** A segment file, and what its log knows about it without reading it. */
export interface ExpectedSegment {
  readonly file: ScannedFile;
  readonly crc32c: Crc32c;
  /** The size of the file, and the offset after its last batch. */
  readonly end: IndexPoint;
  readonly epochs: Pick<EpochHistory, "epochOf">;
  /** The epochs of the batches below this offset are no longer known. */
  readonly logStart: Offset;
}

/** The bytes between two intact batches, and the offsets that they should hold. */
export interface CorruptBytes extends OffsetRange {
  readonly position: number;
  readonly sizeBytes: number;
  /** True for a whole block with batches that look valid, but that its CRC does not confirm. */
  readonly hasValidBatches?: true;
}

/** Consecutive valid batches. */
export interface IntactBatches {
  readonly bytes: Uint8Array;
  readonly end: IndexPoint;
  /** Why the batch at `end` is not included. If `bytes` is empty, that batch is corrupt. */
  readonly problem: string;
}

/**
 * Reads the next batches from `start`, and checks the CRC, magic, base offset and leader epoch of
 * each. This is the check for all bytes that the index cannot verify.
 */
export async function readIntactBatches(
  segment: ExpectedSegment,
  start: IndexPoint,
): Promise<IntactBatches> {
  const leftBytes = Math.max(0, segment.end.position - start.position);
  const read = (length: number) =>
    segment.file.read({ position: start.position, length: Math.min(length, leftBytes) });
  let bytes = await read(scanBytes);
  const firstBytes = declaredSize(bytes);
  // A batch that is larger than the first read is read again, with the next batch's base offset.
  const isPossible = firstBytes <= Math.min(leftBytes, 2 * recordBatchBytesMax);
  if (isPossible && firstBytes + batchLengthAtByte > scanBytes) {
    bytes = await read(firstBytes + batchLengthAtByte);
  }
  const cursor = { at: 0, offset: start.offset, position: start.position };
  for (;;) {
    const problem = checkBatch(segment, bytes, cursor);
    const { at, offset, position } = cursor;
    if (problem !== null)
      return { bytes: bytes.subarray(0, at), end: { offset, position }, problem };
    cursor.offset = nextOffsetAt(bytes, at);
    cursor.at += batchSizeAt(bytes, at);
    cursor.position = start.position + cursor.at;
  }
}

/** Returns what is wrong with the batch at byte `at`, or null if it is valid. */
function checkBatch(
  { end, epochs, logStart, crc32c }: ExpectedSegment,
  bytes: Uint8Array,
  { at, offset, position }: IndexPoint & { readonly at: number },
): string | null {
  if (bytes.length - at < batchOverheadBytes) return "the batch is incomplete";
  try {
    const sizeBytes = batchSizeAt(bytes, at);
    const rest = bytes.length - at - sizeBytes;
    if (rest < 0) return "the batch is incomplete";
    if (!isBatchIntact(bytes, at, crc32c)) return "the batch's CRC-32C does not match";
    if (bytes[at + magicAtByte] !== 2) return "the batch's magic is not 2";
    const baseOffset = baseOffsetAt(bytes, at);
    const nextOffset = nextOffsetAt(bytes, at);
    const isLast = position + sizeBytes === end.position;
    const isWithin = isLast ? nextOffset === end.offset : nextOffset < end.offset;
    // A gap between batches is legal, but a base offset that is too high overlaps the next batch.
    const overlaps =
      baseOffset > offset &&
      !isLast &&
      (rest < batchLengthAtByte || baseOffsetAt(bytes, at + sizeBytes) < nextOffset);
    if (baseOffset < offset || nextOffset <= baseOffset || !isWithin || overlaps) {
      return `the batch starts at offset ${baseOffset} and ends at offset ${nextOffset}`;
    }
    const epoch = leaderEpochAt(bytes, at);
    const expected = epochs.epochOf(nextOffset - 1);
    if (nextOffset <= logStart || epoch === expected) return null;
    return `the batch has leader epoch ${epoch} instead of ${expected}`;
  } catch (error) {
    if (error instanceof MalformedError) return "the batch is malformed";
    throw error;
  }
}

/**
 * Yields the valid batches of a segment from `start`. It reports what fails the check of
 * `readIntactBatches`, and continues at the next intact batch.
 */
export async function* scanSegment(
  segment: ExpectedSegment,
  start: IndexPoint,
): AsyncGenerator<ScannedBatch | CorruptBytes, void> {
  for (let point = start; point.position < segment.end.position;) {
    const { offset: from, position } = point;
    const { bytes, end } = await readIntactBatches(segment, point);
    if (bytes.length === 0) {
      point = await nextIntactBatch(segment, point);
      yield { from, to: point.offset, position, sizeBytes: point.position - position };
      continue;
    }
    for (let at = 0, offset = from; ;) {
      const batch = batchAt(bytes, { at, offset });
      if (batch === undefined) break;
      yield { ...batch, position: position + at };
      at += batch.sizeBytes;
      offset = batch.nextOffset;
    }
    point = end;
  }
}

/** Returns the base offset that the batch at `position`, or the next segment, declares. */
export async function offsetAt(
  { file, end }: Pick<ExpectedSegment, "file" | "end">,
  position: number,
): Promise<Offset> {
  if (position === end.position) return end.offset;
  const head = await file.read({ position, length: batchLengthAtByte });
  return head.length < batchLengthAtByte ? -1 : Number(viewOf(head).getBigInt64(0));
}

/**
 * Returns the first intact batch after a corrupt one, or the end of the segment. It tries the
 * corrupt batch's length before it searches, because a record's value may look like a batch.
 */
async function nextIntactBatch(segment: ExpectedSegment, corrupt: IndexPoint): Promise<IndexPoint> {
  const { file, end } = segment;
  const offset = corrupt.offset + 1;
  const size = declaredSize(await file.read({ ...corrupt, length: batchOverheadBytes }));
  if (size >= batchOverheadBytes) {
    const next = await intactBatchAt(segment, { offset, position: corrupt.position + size });
    if (next !== null) return next;
  }
  for (let from = corrupt.position + batchOverheadBytes; from < end.position; from += ioBytesMin) {
    const bytes = await file.read({ position: from, length: ioBytesMin + magicAtByte });
    if (bytes.length === 0) break; // The file has lost its end.
    const view = viewOf(bytes);
    for (let at = 0; at + magicAtByte < bytes.length; at++) {
      if (bytes[at + magicAtByte] !== 2) continue;
      const baseOffset = Number(view.getBigInt64(at));
      if (baseOffset < offset || baseOffset >= end.offset) continue;
      const next = await intactBatchAt(segment, { offset, position: from + at });
      if (next !== null) return next;
    }
  }
  return end;
}

/** The previous batch cannot confirm this one's base offset, so the following one has to. */
async function intactBatchAt(segment: ExpectedSegment, at: IndexPoint): Promise<IndexPoint | null> {
  const { bytes } = await readIntactBatches(segment, at);
  if (bytes.length === 0) return null;
  const following = await offsetAt(segment, at.position + batchSizeAt(bytes, 0));
  if (following !== nextOffsetAt(bytes, 0)) return null;
  return { offset: baseOffsetAt(bytes, 0), position: at.position };
}
