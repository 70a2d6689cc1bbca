import {
  chunkBytesMax,
  type Crc32c,
  MalformedError,
  type Millis,
  type Offset,
  recordBatchBytesMax,
  viewOf,
} from "@sordini/base";
import {
  baseOffsetAt,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  isBatchIntact,
  maxTimestampAt,
  nextOffsetAt,
} from "@sordini/records";
import { sizeOfPossibleBatch } from "../journal/journal-format.ts";

export interface ScannedBatch {
  /** The end offset of the previous batch. This batch's base offset may be higher. */
  readonly offset: Offset;
  readonly nextOffset: Offset;
  readonly position: number;
  readonly sizeBytes: number;
  readonly maxTimestamp: Millis;
  /** The whole batch, which shares its buffer with its neighbours. */
  readonly bytes: Uint8Array;
}

/** A segment file, which may be opened on demand. */
export interface ScannedFile {
  read(range: { readonly position: number; readonly length: number }): Promise<Uint8Array>;
}

/**
 * Yields a segment's batches from `position`, where the first must start at or after `offset`. It
 * stops at the first batch that is incomplete, is out of order or has a wrong CRC.
 */
export async function* scanBatches(
  { crc32c }: { readonly crc32c: Crc32c },
  from: {
    readonly segment: ScannedFile;
    readonly position: number;
    readonly offset: Offset;
    /** The file position at which the scan ends. */
    readonly end: number;
  },
): AsyncGenerator<ScannedBatch, void> {
  let { position, offset } = from;
  let length = chunkBytesMax;
  while (position < from.end) {
    const window = { position, length: Math.min(length, from.end - position) };
    const bytes = await from.segment.read(window);
    let at = 0;
    for (;;) {
      const batch = batchAt(bytes, { at, offset });
      if (batch === undefined) break;
      if (!isBatchIntact(bytes, at, crc32c)) return;
      yield { ...batch, position: position + at };
      at += batch.sizeBytes;
      offset = batch.nextOffset;
    }
    position += at;
    length = chunkBytesMax;
    if (at > 0) continue;
    length = declaredSize(bytes); // Either the batch is larger than the window, or it is invalid.
    if (length <= window.length || position + length > from.end) return;
    if (length > 2 * recordBatchBytesMax) return; // No topic accepts such a batch.
  }
}

/** Returns the size that the first batch in `bytes` declares, or 0 if its length is missing. */
export function declaredSize(bytes: Uint8Array): number {
  if (bytes.length < batchLengthEndsAtByte) return 0;
  return viewOf(bytes).getInt32(batchLengthAtByte) + batchLengthEndsAtByte;
}

/**
 * Returns the batch at `at` if it is complete and starts at or after `offset`. The CRC is not
 * checked.
 */
export function batchAt(
  bytes: Uint8Array,
  { at, offset }: { readonly at: number; readonly offset: Offset },
): Omit<ScannedBatch, "position"> | undefined {
  const sizeBytes = sizeOfPossibleBatch(bytes, at);
  if (sizeBytes === undefined) return undefined;
  const view = bytes.subarray(at, at + sizeBytes);
  try {
    if (baseOffsetAt(view, 0) < offset) return undefined;
    const nextOffset = nextOffsetAt(view, 0);
    if (nextOffset <= baseOffsetAt(view, 0)) return undefined;
    return { offset, nextOffset, sizeBytes, maxTimestamp: maxTimestampAt(view, 0), bytes: view };
  } catch (error) {
    if (error instanceof MalformedError) return undefined; // The bytes are not a batch.
    throw error;
  }
}
