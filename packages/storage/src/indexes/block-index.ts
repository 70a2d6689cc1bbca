import {
  type ByteReader,
  type ByteWriter,
  type Crc32c,
  crc32cOfJoined,
  type Millis,
  type Offset,
  viewOf,
} from "@sordini/base";
import {
  addCounts,
  type BatchCounts,
  batchOverheadBytes,
  batchSizeAt,
  countBatch,
  expectedCrcAfter,
  maxTimestampAt,
  nextOffsetAt,
} from "@sordini/records";
import { blockBytesMax } from "../limits.ts";
import type { ReadRequest } from "../types.ts";

export interface IndexPoint {
  /** The end offset of the previous batch. The batch at `position` starts at or after it. */
  readonly offset: Offset;
  readonly position: number;
}

/**
 * The start or end of a block. Its counts, CRC and timestamp cover all batches from the start of
 * the index up to this point.
 */
export interface Boundary extends IndexPoint, BatchCounts {
  /** The CRC-32C of all bytes, including the fields that a batch's own CRC omits. */
  readonly crc: number;
  readonly maxTimestamp: Millis;
}

/** Consecutive blocks. */
export interface Blocks {
  readonly from: Boundary;
  readonly to: Boundary;
}

/** The blocks that hold the result of a read. */
export interface ReadBlocks extends Blocks {
  /** Up to here, all batches fit the read's `end` and `bytesMax`. Later ones must be checked. */
  readonly within: Boundary;
  /** The batch after these blocks has at least this size. It is 0 if no more can be read. */
  readonly nextBatchBytes: number;
}

/** Returns the part of the segment file that holds `blocks`. */
export function rangeOf({ from, to }: Blocks): { position: number; length: number } {
  return { position: from.position, length: to.position - from.position };
}

/**
 * Returns true if `bytes` are what the blocks held when they were indexed. The CRC runs on from
 * block to block, so one call verifies any number of them.
 */
export function areBlocksIntact({ from, to }: Blocks, bytes: Uint8Array, crc32c: Crc32c): boolean {
  return bytes.length === to.position - from.position && crc32c(bytes, from.crc) === to.crc;
}

const rowBytes = 36;
const noRows = new Uint8Array(0);
const noView = viewOf(noRows);

/**
 * The index of a contiguous part of a segment (docs/design/storage.md#reads). It divides the part
 * into blocks of whole batches. A block is either at most `blockBytesMax` long, or a single batch.
 */
export class BlockIndex {
  readonly start: IndexPoint;
  readonly #intervalBytes: number;
  /** One row for the start of each block. Rows have the same format in memory and on disk. */
  #rows = noRows;
  #view = noView;
  #count = 0;
  #end: { -readonly [Field in keyof Boundary]: Boundary[Field] };
  /** A batch that would end beyond this position starts a new block. */
  #blockLimit = 0;
  /** Where each append starts that may still be waiting for the disk. See `beginAppend`. */
  #appendStarts: Boundary[] = [];

  /** `intervalBytes` is the size of the first blocks. Later ones are larger, to save memory. */
  constructor({ offset, position }: IndexPoint, intervalBytes = blockBytesMax) {
    this.start = { offset, position };
    this.#intervalBytes = intervalBytes;
    this.#end = {
      offset,
      position,
      crc: 0,
      maxTimestamp: -1,
      records: 0,
      emptyBatches: 0,
      transactionalBatches: 0,
    };
  }

  /** The end of the last block. The object changes with each added batch. */
  get end(): Boundary {
    return this.#end;
  }

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  get memoryBytes(): number {
    return this.#rows.length;
  }

  /** The last block of an index that is not empty. */
  get lastBlock(): Blocks {
    return { from: this.#boundary(this.#count - 1), to: this.#boundary(this.#count) };
  }

  /**
   * Remembers the running CRC at the start of an append, and forgets it for the written appends.
   *
   * Batches are indexed before they are written. For example, a block may end at position 900 while
   * the file still ends at 600, where a queued append starts. To verify the first 600 bytes, a
   * reader needs the CRC at that position.
   */
  beginAppend(writtenBytes: number): void {
    const starts = this.#appendStarts;
    if (starts[0] !== undefined && starts[0].position < writtenBytes) {
      this.#appendStarts = starts.filter(({ position }) => position >= writtenBytes);
    }
    this.#appendStarts.push({ ...this.#end });
  }

  /**
   * Adds the next batch, which starts at byte `at` and must have been validated. The running CRC is
   * derived from the batch's own, so the records are not read again.
   */
  add(bytes: Uint8Array, at: number): void {
    const end = this.#end;
    const sizeBytes = batchSizeAt(bytes, at);
    if (end.position + sizeBytes > this.#blockLimit) {
      const blockBytes = Math.max(this.#intervalBytes, end.position >>> 3);
      this.#blockLimit = end.position + Math.min(blockBytes, blockBytesMax);
      this.#push(end);
    }
    end.crc = expectedCrcAfter(bytes, at, end.crc);
    end.offset = nextOffsetAt(bytes, at);
    end.position += sizeBytes;
    end.maxTimestamp = Math.max(end.maxTimestamp, maxTimestampAt(bytes, at));
    countBatch(end, bytes, at);
  }

  /** Adds the blocks of `next`, which must start where this index ends. */
  join(next: BlockIndex): void {
    const before = this.#end;
    const withTotals = (own: Boundary): Boundary => {
      const followedByBytes = own.position - before.position;
      return Object.assign({ ...own }, addCounts(before, own), {
        crc: crc32cOfJoined({ crc: before.crc, followedByBytes }, own.crc),
        maxTimestamp: Math.max(before.maxTimestamp, own.maxTimestamp),
      });
    };
    for (let row = 0; row < next.#count; row++) this.#push(withTotals(next.#boundary(row)));
    this.#end = withTotals(next.#end);
    this.#appendStarts = next.#appendStarts.map(withTotals);
    this.#blockLimit = next.#blockLimit;
  }

  /** Returns a copy without the blocks that end beyond `position`. */
  upTo(position: number): BlockIndex {
    const copy = new BlockIndex(this.start, this.#intervalBytes);
    copy.#count = this.#lastRow((each) => each.position <= position);
    copy.#end = this.#boundary(copy.#count);
    copy.#setRows(this.#rows.slice(0, copy.#count * rowBytes));
    return copy;
  }

  /** Returns the last boundary at or before `offset`. */
  lookup(offset: Offset): Boundary {
    return this.#boundary(this.#lastRow((each) => each.offset <= offset));
  }

  /** Returns the last boundary before which every timestamp is below `timestampMs`. */
  lookupTimestamp(timestampMs: Millis): Boundary {
    return this.#boundary(this.#lastRow((each) => each.maxTimestamp < timestampMs));
  }

  /**
   * Returns the blocks that a read needs, within the `writtenBytes` that are in the file. Returns
   * null if the batch at `offset` is not indexed or not written yet.
   */
  blocksFor({ offset, end, bytesMax }: ReadRequest, writtenBytes: number): ReadBlocks | null {
    const first = this.#lastRow((each) => each.offset <= offset);
    const [from, second] = [this.#boundary(first), this.#boundary(first + 1)];
    if (first === this.#count) return null;
    if (second.position > writtenBytes) {
      const written = this.#appendStarts.find(({ position }) => position === writtenBytes);
      if (written === undefined || written.offset <= offset) return null;
      return { from, to: written, within: from, nextBatchBytes: 0 };
    }
    // `bytesMax` counts from the batch at `offset`, but the index knows only where blocks start. If
    // that batch may be inside the first block, counting from the block's end reads enough.
    const isAtStart = from.offset === offset || isOneBatch({ from, to: second });
    const limit = (isAtStart ? from : second).position + bytesMax;
    const lastUpTo = (position: number) =>
      this.#lastRow((each) => each.position <= position && each.offset < end);
    const within = this.#boundary(lastUpTo(Math.min(from.position + bytesMax, writtenBytes)));
    const row = lastUpTo(Math.min(limit, writtenBytes));
    const last = { from: this.#boundary(row), to: this.#boundary(row + 1) };
    const isTooLarge = row > first && isOneBatch(last) && last.to.position > limit;
    const to = isTooLarge || last.to.position > writtenBytes ? last.from : last.to;
    const hasNext = to.offset < end && to.position < writtenBytes;
    const nextBatchBytes = isTooLarge ? rangeOf(last).length : batchOverheadBytes;
    return { from, to, within, nextBatchBytes: hasNext ? nextBatchBytes : 0 };
  }

  encode(writer: ByteWriter): void {
    const end = new Uint8Array(rowBytes);
    writeRow(viewOf(end), 0, this.#end);
    const rows = this.#rows.subarray(0, this.#count * rowBytes);
    writer.uint32(this.#count).raw(rows).raw(end);
  }

  /** Decodes what `encode` has written. The caller must have verified the bytes. */
  static decode(reader: ByteReader, intervalBytes: number): BlockIndex {
    const count = reader.uint32();
    const rows = new Uint8Array(reader.view((count + 1) * rowBytes));
    const index = new BlockIndex(readRow(viewOf(rows), 0), intervalBytes);
    index.#setRows(rows);
    index.#count = count;
    index.#end = readRow(index.#view, count);
    return index;
  }

  #boundary(row: number): Boundary {
    return row < this.#count ? readRow(this.#view, row) : { ...this.#end };
  }

  /** Returns the last boundary that satisfies `isBefore`, or the first one if none does. */
  #lastRow(isBefore: (boundary: Boundary) => boolean): number {
    let low = 0;
    let high = this.#count;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (isBefore(this.#boundary(middle))) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  #push(boundary: Boundary): void {
    if (this.#count * rowBytes === this.#rows.length) {
      const rows = new Uint8Array((Math.ceil(this.#count * 1.25) + 4) * rowBytes);
      rows.set(this.#rows);
      this.#setRows(rows);
    }
    writeRow(this.#view, this.#count++, boundary);
  }

  #setRows(rows: Uint8Array<ArrayBuffer>): void {
    this.#rows = rows;
    this.#view = viewOf(rows);
  }
}

/** Returns true if a block is so large that it must be a single batch. */
function isOneBatch(block: Blocks): boolean {
  return rangeOf(block).length > blockBytesMax;
}

function readRow(view: DataView, row: number): Boundary {
  const at = row * rowBytes;
  return {
    offset: view.getFloat64(at),
    position: view.getUint32(at + 8),
    crc: view.getUint32(at + 12),
    maxTimestamp: view.getFloat64(at + 16),
    records: view.getUint32(at + 24),
    emptyBatches: view.getUint32(at + 28),
    transactionalBatches: view.getUint32(at + 32),
  };
}

function writeRow(view: DataView, row: number, boundary: Boundary): void {
  const at = row * rowBytes;
  view.setFloat64(at, boundary.offset);
  view.setUint32(at + 8, boundary.position);
  view.setUint32(at + 12, boundary.crc);
  view.setFloat64(at + 16, boundary.maxTimestamp);
  view.setUint32(at + 24, boundary.records);
  view.setUint32(at + 28, boundary.emptyBatches);
  view.setUint32(at + 32, boundary.transactionalBatches);
}
