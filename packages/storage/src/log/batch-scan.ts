import { type Crc32c, MalformedError, type Millis, type Offset, viewOf } from "@sordini/base";
import {
  baseOffsetAt,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  isBatchIntact,
  maxTimestampAt,
  nextOffsetAt,
} from "@sordini/records";
import { sizeOfPossibleBatch } from "../journal/journal-format.ts";
import { readBytesMax } from "../limits.ts";

export interface ScannedBatch {
  /** Where the batch before it ended: its own base offset is this one or a later one. */
  readonly offset: Offset;
  readonly nextOffset: Offset;
  readonly position: number;
  readonly sizeBytes: number;
  readonly maxTimestamp: Millis;
  /** The whole batch, valid until the next one is asked for. */
  readonly bytes: Uint8Array;
}

/** A segment's file, open or opened when it is read. */
export interface ScannedFile {
  read(range: { readonly position: number; readonly length: number }): Promise<Uint8Array>;
}

/**
 * The batches of a segment from `position`, where one stands that begins at or after `offset`, as
 * long as they are whole, ascend and have the right CRC. Ends at the first that does not.
 */
export async function* scanBatches(
  { crc32c }: { readonly crc32c: Crc32c },
  from: {
    readonly segment: ScannedFile;
    readonly position: number;
    readonly offset: Offset;
    /** Of the file. */
    readonly end: number;
  },
): AsyncGenerator<ScannedBatch, void> {
  let { position, offset } = from;
  let length = readBytesMax;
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
    length = readBytesMax;
    if (at > 0) continue;
    length = claimedSize(bytes); // a batch larger than the window, or no batch at all
    if (length <= window.length || position + length > from.end) return;
  }
}

/** Of the batch with which `bytes` begin, as its header has it; 0 where there is none. */
export function claimedSize(bytes: Uint8Array): number {
  if (bytes.length < batchLengthEndsAtByte) return 0;
  return viewOf(bytes).getInt32(batchLengthAtByte) + batchLengthEndsAtByte;
}

/**
 * The whole batch at `at`, if one that begins at or after `offset` stands there; its CRC is not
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
    if (error instanceof MalformedError) return undefined; // bytes that are no batch
    throw error;
  }
}
