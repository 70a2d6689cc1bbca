import { type Crc32c, type EpochHistory, type Offset, viewOf } from "@sordini/base";
import {
  baseOffsetAt,
  batchLengthAtByte,
  batchOverheadBytes,
  leaderEpochAt,
  magicAtByte,
} from "@sordini/records";
import { ioBytesMin } from "../limits.ts";
import type { OffsetRange } from "../types.ts";
import { claimedSize, type ScannedBatch, type ScannedFile, scanBatches } from "./batch-scan.ts";
import type { IndexPoint } from "./sparse-index.ts";

/** A segment file, and what its log knows about it without reading it. */
export interface ExpectedSegment {
  readonly file: ScannedFile;
  readonly crc32c: Crc32c;
  /** The size of the file, and the offset after its last batch. */
  readonly end: IndexPoint;
  readonly epochs: EpochHistory;
  /** The epochs of the batches below this offset are no longer known. */
  readonly logStart: Offset;
}

/** The bytes between two intact batches, and the offsets that they should hold. */
export interface CorruptBytes extends OffsetRange {
  readonly position: number;
  readonly sizeBytes: number;
}

/**
 * Yields the batches of a segment from `start`, after checking the CRC, magic, base offset and
 * leader epoch of each. It reports what fails the check, and continues at the next intact batch.
 */
export async function* scanSegment(
  segment: ExpectedSegment,
  start: IndexPoint,
): AsyncGenerator<ScannedBatch | CorruptBytes, void> {
  let point = start;
  for (;;) {
    for await (const batch of batchesFrom(segment, point)) {
      if (!hasExpectedHeader(segment, batch)) break;
      // A gap between batches is legal, but an overlap is not.
      const isAfterGap = baseOffsetAt(batch.bytes, 0) > batch.offset;
      if (isAfterGap && (await offsetAfter(segment, batch)) < batch.nextOffset) break;
      yield batch;
      point = { offset: batch.nextOffset, position: batch.position + batch.sizeBytes };
    }
    const { offset: from, position } = point;
    if (position >= segment.end.position) return;
    point = await nextIntactBatch(segment, point);
    yield { from, to: point.offset, position, sizeBytes: point.position - position };
  }
}

function batchesFrom(segment: ExpectedSegment, { offset, position }: IndexPoint) {
  const { file, end } = segment;
  return scanBatches(segment, { segment: file, offset, position, end: end.position });
}

function hasExpectedHeader(
  { end, epochs, logStart }: ExpectedSegment,
  { bytes, position, sizeBytes, nextOffset }: ScannedBatch,
): boolean {
  const isLast = position + sizeBytes === end.position;
  if (isLast ? nextOffset !== end.offset : nextOffset >= end.offset) return false;
  if (bytes[magicAtByte] !== 2) return false;
  return nextOffset <= logStart || leaderEpochAt(bytes, 0) === epochs.epochOf(nextOffset - 1);
}

/** Returns the base offset that the following batch or segment declares. */
async function offsetAfter({ file, end }: ExpectedSegment, batch: ScannedBatch): Promise<Offset> {
  const position = batch.position + batch.sizeBytes;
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
  const size = claimedSize(await file.read({ ...corrupt, length: batchOverheadBytes }));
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
  const { value: batch } = await batchesFrom(segment, at).next();
  if (batch === undefined || !hasExpectedHeader(segment, batch)) return null;
  if ((await offsetAfter(segment, batch)) !== batch.nextOffset) return null;
  return { offset: baseOffsetAt(batch.bytes, 0), position: at.position };
}
