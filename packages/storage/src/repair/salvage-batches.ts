import {
  chunkBytesMax,
  type Crc32c,
  type Epoch,
  type Offset,
  recordBatchBytesMax,
  viewOf,
} from "@sordini/base";
import {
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
import { readAroundErrors } from "../log/bad-sectors.ts";
import { type File, FileError } from "../ports/files.ts";
import { type BatchRun, endOf, placeRuns, type SegmentBounds } from "./place-runs.ts";

// Salvages the batches with a valid CRC from a corrupt segment file. The CRC does not cover the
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
  range: Omit<SegmentBounds, "sizeBytes"> & {
    readonly epochBefore: Epoch;
    readonly epochAfter: Epoch;
  },
): AsyncGenerator<SalvagedBatch, void> {
  const reader = new BatchReader(source);
  let epoch = range.epochBefore;
  const runs = await reader.findRuns(range.to);
  for (const run of placeRuns(runs, { ...range, sizeBytes: source.sizeBytes })) {
    let baseOffset = run.from;
    let position = run.startByte;
    while (position < run.endByte) {
      const bytes = await reader.intactBatchAt(position);
      if (bytes === undefined) {
        throw new FileError("EIO", `The batch at offset ${baseOffset} has just become unreadable`);
      }
      position += bytes.length;
      if (leaderEpochAt(bytes, 0) > epoch) {
        const after = (await reader.epochAt(position)) ?? range.epochAfter;
        epoch = epochBetween(epoch, leaderEpochAt(bytes, 0), after);
      }
      stampBatch(bytes, 0, { baseOffset, leaderEpoch: epoch });
      bytes[magicAtByte] = 2;
      const nextOffset = nextOffsetAt(bytes, 0);
      yield { bytes, baseOffset, nextOffset };
      baseOffset = nextOffset;
    }
  }
}

/** Clamps a batch's epoch between those of its neighbours, because no CRC covers it. */
function epochBetween(before: Epoch, declared: Epoch, after: Epoch): Epoch {
  if (before < 0 && after < 0) return declared; // There is no neighbour to compare with.
  return Math.max(before, Math.min(declared, after));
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

  /**
   * Returns all intact batches of the file, with the offsets that they claim. `to` is the offset at
   * which the file should end, and a batch that reaches beyond it starts a new run.
   */
  async findRuns(to: Offset): Promise<BatchRun[]> {
    const runs: BatchRun[] = [];
    for (let position = 0; position + batchOverheadBytes <= this.#sizeBytes;) {
      const bytes = await this.intactBatchAt(position);
      if (bytes === undefined) {
        position = await this.#skipCorruption(position);
        continue;
      }
      const from = Number(viewOf(bytes).getBigInt64(0));
      const last = runs.at(-1);
      const count = viewOf(bytes).getInt32(lastOffsetDeltaAtByte) + 1;
      // A file can overlap the next one, which must not cost the batches before the overlap.
      const crosses = from <= to && from + count > to;
      const continues = last?.endByte === position && endOf(last) === from && !crosses;
      if (continues) runs.pop();
      const run = continues ? last : { startByte: position, from, batches: 0, offsets: 0 };
      position += bytes.length;
      runs.push({
        ...run,
        endByte: position,
        batches: run.batches + 1,
        offsets: run.offsets + count,
      });
    }
    return runs;
  }

  /** Returns a copy of the batch at `position` if its CRC is valid. */
  async intactBatchAt(position: number): Promise<Uint8Array | undefined> {
    const size = await this.#declaredSize(position);
    if (size === undefined) return undefined;
    const bytes = (await this.#bytes(position, size)).slice();
    if (viewOf(bytes).getInt32(lastOffsetDeltaAtByte) < 0) return undefined;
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
  async #skipCorruption(position: number): Promise<number> {
    const size = await this.#declaredSize(position);
    if (size !== undefined) {
      const isEnd = position + size === this.#sizeBytes;
      if (isEnd || (await this.intactBatchAt(position + size)) !== undefined)
        return position + size;
    }
    for (let at = position + 1; at + batchOverheadBytes <= this.#sizeBytes; at++) {
      const head = await this.#bytes(at, batchOverheadBytes);
      // These tests are far cheaper than the CRC. No real offset uses its two highest bytes.
      if (magicAt(head, 0) !== 2 || viewOf(head).getUint16(0) !== 0) continue;
      if ((await this.intactBatchAt(at)) !== undefined) return at;
    }
    return this.#sizeBytes;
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
