import {
  chunkBytesMax,
  type Crc32c,
  type Epoch,
  MalformedError,
  type Offset,
  recordBatchBytesMax,
  viewOf,
} from "@sordini/base";
import {
  baseOffsetAt,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  isBatchIntact,
  lastOffsetDeltaAtByte,
  leaderEpochAt,
  magicAt,
  magicAtByte,
  nextOffsetAt,
  stampBatch,
} from "@sordini/records";
import { segmentOffsetsLimit } from "../limits.ts";
import { readAroundErrors } from "../log/bad-sectors.ts";
import type { File } from "../ports/files.ts";

// Salvages every batch with a valid CRC from a corrupt segment file. The CRC does not cover the
// base offset, length, leader epoch and magic, so wrong values there are corrected from the
// neighbouring batches where possible. A bad sector reads as zeros, which no CRC accepts.

/** An intact batch, with its base offset, epoch and magic corrected. */
export interface SalvagedBatch {
  readonly bytes: Uint8Array;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
}

/**
 * Yields the intact batches of a file whose offsets are within `range`. A leader epoch that is
 * higher than that of the next batch is corrected. `epochBefore` and `epochAfter` are the epochs
 * before and after the file, or -1 if they are unknown.
 */
export async function* salvageBatches(
  source: { readonly file: File; readonly sizeBytes: number; readonly crc32c: Crc32c },
  range: {
    readonly from: Offset;
    readonly to: Offset;
    readonly knownEnd: Offset;
    readonly epochBefore: Epoch;
    readonly epochAfter: Epoch;
  },
): AsyncGenerator<SalvagedBatch, void> {
  const reader = new BatchReader(source);
  let next = range.from;
  let epoch = range.epochBefore;
  let position = 0;
  let isAfterCorruption = false;
  while (position + batchOverheadBytes <= source.sizeBytes) {
    const bytes = await reader.intactBatchAt(position);
    if (bytes === undefined) {
      isAfterCorruption = true;
      position = await reader.skipCorruption(position, next);
      continue;
    }
    position += bytes.length;
    const place = { end: position, expected: next, knownEnd: range.knownEnd, isAfterCorruption };
    const baseOffset = await reader.baseOffsetOf(bytes, place);
    if (baseOffset === undefined) {
      isAfterCorruption = true;
      continue;
    }
    if (leaderEpochAt(bytes, 0) > epoch) {
      const after = (await reader.epochAt(position)) ?? range.epochAfter;
      epoch = epochBetween(epoch, leaderEpochAt(bytes, 0), after);
    }
    stampBatch(bytes, 0, { baseOffset, leaderEpoch: epoch });
    bytes[magicAtByte] = 2;
    if (nextOffsetAt(bytes, 0) > range.to) {
      isAfterCorruption = true;
      continue;
    }
    next = nextOffsetAt(bytes, 0);
    yield { bytes, baseOffset, nextOffset: next };
    isAfterCorruption = false;
  }
}

/** Clamps a batch's epoch between those of its neighbours, because no CRC covers it. */
function epochBetween(before: Epoch, declared: Epoch, after: Epoch): Epoch {
  if (before < 0 && after < 0) return declared; // There is no neighbour to compare with.
  return Math.max(before, Math.min(declared, after));
}

/** Where an intact batch was found. */
interface Place {
  /** The file position after the batch. */
  readonly end: number;
  /** The offset after the last batch that was kept. */
  readonly expected: Offset;
  /** The offset after the file. It may be too low if the journal was corrupt. */
  readonly knownEnd: Offset;
  /** True if the bytes before the batch were dropped. */
  readonly isAfterCorruption: boolean;
}

class BatchReader {
  readonly #file: File;
  readonly #sizeBytes: number;
  readonly #crc32c: Crc32c;
  #start = 0;
  #buffer: Uint8Array = new Uint8Array(0);

  constructor({ file, sizeBytes, crc32c }: { file: File; sizeBytes: number; crc32c: Crc32c }) {
    this.#file = file;
    this.#sizeBytes = sizeBytes;
    this.#crc32c = crc32c;
  }

  /** Returns a copy of the batch at `position` if its CRC is valid. */
  async intactBatchAt(position: number): Promise<Uint8Array | undefined> {
    const size = await this.#declaredSize(position);
    if (size === undefined) return undefined;
    const bytes = (await this.#bytes(position, size)).slice();
    return isBatchIntact(bytes, 0, this.#crc32c) ? bytes : undefined;
  }

  /** Returns the leader epoch of the batch at `position` if its CRC is valid. */
  async epochAt(position: number): Promise<Epoch | undefined> {
    const bytes = await this.intactBatchAt(position);
    return bytes === undefined ? undefined : leaderEpochAt(bytes, 0);
  }

  /**
   * Returns the position at which to continue after a corrupt batch. It trusts the batch's length
   * if that leads to an intact batch, and otherwise searches byte by byte. The length is tried
   * first, because a record's value may itself look like a batch.
   */
  async skipCorruption(position: number, expected: Offset): Promise<number> {
    const size = await this.#declaredSize(position);
    if (size !== undefined) {
      const isEnd = position + size === this.#sizeBytes;
      if (isEnd || (await this.intactBatchAt(position + size)) !== undefined)
        return position + size;
    }
    for (let at = position + 1; at + batchOverheadBytes <= this.#sizeBytes; at++) {
      const head = await this.#bytes(at, batchOverheadBytes);
      if (magicAt(head, 0) !== 2 || !isLater(head, expected)) continue;
      if ((await this.intactBatchAt(at)) !== undefined) return at;
    }
    return this.#sizeBytes;
  }

  /**
   * Returns the base offset of an intact batch, or undefined if it is in doubt. No CRC covers it,
   * so it needs a neighbour's confirmation. For example, a batch that claims offset 7 has offset 3
   * if it lies directly between the batches for 2 and 4. If the bytes before it are corrupt, only
   * its own claim is left, which the next batch must not contradict.
   */
  async baseOffsetOf(bytes: Uint8Array, place: Place): Promise<Offset | undefined> {
    const { expected, isAfterCorruption } = place;
    if (!isAfterCorruption) {
      const count = viewOf(bytes).getInt32(lastOffsetDeltaAtByte) + 1;
      const fits = isAt(bytes, expected) || (await this.#isFollowedBy(expected + count, place));
      return fits ? expected : undefined;
    }
    if (!isLater(bytes, expected)) return undefined;
    if ((await this.#isFollowedBy(nextOffsetAt(bytes, 0), place)) === false) return undefined;
    const baseOffset = baseOffsetAt(bytes, 0);
    return baseOffset - expected <= segmentOffsetsLimit ? baseOffset : undefined;
  }

  /** Returns whether `offset` comes after the batch, or undefined if nothing tells. */
  async #isFollowedBy(offset: Offset, place: Place): Promise<boolean | undefined> {
    const { end, expected, knownEnd } = place;
    if (end === this.#sizeBytes) return knownEnd > expected ? knownEnd === offset : undefined;
    const next = await this.intactBatchAt(end);
    return next && isAt(next, offset);
  }

  async #declaredSize(position: number): Promise<number | undefined> {
    if (position + batchOverheadBytes > this.#sizeBytes) return undefined;
    const head = await this.#bytes(position, batchOverheadBytes);
    const size = viewOf(head).getInt32(batchLengthAtByte) + batchLengthEndsAtByte;
    // A length far above what any topic accepts is corrupt.
    const isPossible = size >= batchOverheadBytes && size <= 2 * recordBatchBytesMax;
    return isPossible && position + size <= this.#sizeBytes ? size : undefined;
  }

  async #bytes(position: number, length: number): Promise<Uint8Array> {
    const from = position - this.#start;
    if (from < 0 || from + length > this.#buffer.length) {
      const aheadBytes = Math.min(chunkBytesMax, this.#sizeBytes - position);
      const range = { position, length: Math.max(length, aheadBytes) };
      this.#buffer = await readAroundErrors(this.#file, range);
      this.#start = position;
      return this.#buffer.subarray(0, length);
    }
    return this.#buffer.subarray(from, from + length);
  }
}

function isAt(bytes: Uint8Array, offset: Offset): boolean {
  return isLater(bytes, offset) && baseOffsetAt(bytes, 0) === offset;
}

/** Returns true if the batch's offsets are valid and start at or after `offset`. */
function isLater(bytes: Uint8Array, offset: Offset): boolean {
  try {
    return baseOffsetAt(bytes, 0) >= offset && nextOffsetAt(bytes, 0) > offset;
  } catch (error) {
    if (error instanceof MalformedError) return false;
    throw error;
  }
}
