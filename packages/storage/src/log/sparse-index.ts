import { ByteReader, ByteWriter, crc32c, type Millis, type Offset } from "@sordini/base";
import { indexEntriesMax } from "../limits.ts";

export interface IndexPoint {
  /** The end offset of the previous batch. The batch at `position` starts at or after it. */
  readonly offset: Offset;
  readonly position: number;
}

/**
 * A segment's offset index and time index in one structure, since both sample the same batches.
 * Each point also holds the largest timestamp *before* it. The index is only a hint (I45): readers
 * scan forward from a point and verify the offsets, and a missing or corrupt file is rebuilt.
 *
 * A full index drops every other point and doubles its interval, so it never takes more than about
 * 200 KiB of memory, however large the segment is.
 */
export class SparseIndex {
  readonly #segmentBase: Offset;
  #intervalBytes: number;
  #offsets: number[] = [];
  #positions: number[] = [];
  #timestampsBefore: number[] = [];
  /** The file position at which the points begin. Earlier ones must be loaded or rebuilt. */
  #coveredFrom: number;
  #coveredTo: number;
  #maxTimestamp: Millis = -1;

  constructor(options: {
    readonly segmentBase: Offset;
    readonly intervalBytes: number;
    readonly coveredFrom?: number;
  }) {
    this.#segmentBase = options.segmentBase;
    this.#intervalBytes = options.intervalBytes;
    this.#coveredFrom = options.coveredFrom ?? 0;
    this.#coveredTo = this.#coveredFrom;
  }

  get coveredFrom(): number {
    return this.#coveredFrom;
  }

  get coveredTo(): number {
    return this.#coveredTo;
  }

  get maxTimestamp(): Millis {
    return this.#maxTimestamp;
  }

  get pointCount(): number {
    return this.#offsets.length;
  }

  /** Adds the batch that follows the last one in the file. */
  add(batch: {
    /** The end offset of the previous batch. */
    readonly offset: Offset;
    readonly sizeBytes: number;
    readonly maxTimestamp: Millis;
  }): void {
    const position = this.#coveredTo;
    const lastPosition = this.#positions.at(-1);
    if (lastPosition === undefined || position - lastPosition >= this.#intervalBytes) {
      if (this.#offsets.length >= indexEntriesMax) this.#thin();
      this.#offsets.push(batch.offset);
      this.#positions.push(position);
      this.#timestampsBefore.push(this.#maxTimestamp);
    }
    this.#coveredTo = position + batch.sizeBytes;
    this.#maxTimestamp = Math.max(this.#maxTimestamp, batch.maxTimestamp);
  }

  /** Returns the last point at or before `offset`, or the start of the segment if there is none. */
  lookup(offset: Offset): IndexPoint {
    return this.#point(lastAtMost(this.#offsets, offset));
  }

  /** Returns the last point before which every timestamp is below `timestampMs`. */
  lookupTimestamp(timestampMs: Millis): IndexPoint {
    return this.#point(lastAtMost(this.#timestampsBefore, timestampMs - 1));
  }

  /** Returns the concatenation of `head`, which covers the start of the segment, and this index. */
  withHead(head: SparseIndex): SparseIndex {
    const merged = new SparseIndex({
      segmentBase: this.#segmentBase,
      intervalBytes: Math.max(this.#intervalBytes, head.#intervalBytes),
      coveredFrom: head.#coveredFrom,
    });
    merged.#offsets = head.#offsets.concat(this.#offsets);
    merged.#positions = head.#positions.concat(this.#positions);
    merged.#timestampsBefore = head.#timestampsBefore.concat(
      this.#timestampsBefore.map((timestamp) => Math.max(timestamp, head.#maxTimestamp)),
    );
    merged.#coveredTo = this.#coveredTo;
    merged.#maxTimestamp = Math.max(head.#maxTimestamp, this.#maxTimestamp);
    while (merged.#offsets.length > indexEntriesMax) merged.#thin();
    return merged;
  }

  /**
   * Encodes the offset index (offset, position) and the time index (timestamp, offset), each with a
   * trailer. Returns null if the offsets span more than 32 bits, which a repair can cause.
   */
  encode(identity: number): { readonly offsets: Uint8Array; readonly times: Uint8Array } | null {
    if ((this.#offsets.at(-1) ?? 0) - this.#segmentBase > 0xffff_ffff) return null;
    const offsets = new ByteWriter(8 * this.pointCount + trailerBytes);
    const times = new ByteWriter(12 * this.pointCount + trailerBytes);
    for (const [i, offset] of this.#offsets.entries()) {
      const relative = offset - this.#segmentBase;
      offsets.uint32(relative).uint32(this.#positions[i] as number);
      times.int64(this.#timestampsBefore[i] as number).uint32(relative);
    }
    return {
      offsets: this.#withTrailer(offsets, identity),
      times: this.#withTrailer(times, identity),
    };
  }

  #withTrailer(writer: ByteWriter, identity: number): Uint8Array {
    writer.int64(identity).uint32(this.#coveredTo).int64(this.#maxTimestamp);
    return writer.uint32(crc32c(writer.written)).written;
  }

  #point(index: number): IndexPoint {
    if (index < 0) return { offset: this.#segmentBase, position: 0 };
    return { offset: this.#offsets[index] as number, position: this.#positions[index] as number };
  }

  #thin(): void {
    const isKept = (_: number, index: number) => index % 2 === 0;
    this.#offsets = this.#offsets.filter(isKept);
    this.#positions = this.#positions.filter(isKept);
    this.#timestampsBefore = this.#timestampsBefore.filter(isKept);
    this.#intervalBytes *= 2;
  }

  /**
   * Decodes the two index files. Returns undefined if they are corrupt or do not match the segment.
   */
  static decode(
    { offsets, times }: { readonly offsets: Uint8Array; readonly times: Uint8Array },
    segment: {
      readonly segmentBase: Offset;
      readonly intervalBytes: number;
      readonly sizeBytes: number;
      readonly identity: number;
    },
  ): SparseIndex | undefined {
    if (!hasValidTrailer(offsets, segment) || !hasValidTrailer(times, segment)) return undefined;
    const count = (offsets.length - trailerBytes) / 8;
    if ((times.length - trailerBytes) / 12 !== count) return undefined;
    const index = new SparseIndex(segment);
    const offsetReader = new ByteReader(offsets);
    const timeReader = new ByteReader(times);
    for (let i = 0; i < count; i++) {
      index.#offsets.push(segment.segmentBase + offsetReader.uint32());
      index.#positions.push(offsetReader.uint32());
      index.#timestampsBefore.push(timeReader.int64());
      timeReader.uint32();
    }
    timeReader.int64();
    index.#coveredTo = timeReader.uint32();
    index.#maxTimestamp = timeReader.int64();
    return index;
  }
}

/** The trailer holds the segment's identity, its size, its largest timestamp and a CRC. */
const trailerBytes = 24;

function hasValidTrailer(
  file: Uint8Array,
  { identity, sizeBytes }: { readonly identity: number; readonly sizeBytes: number },
): boolean {
  if (file.length < trailerBytes) return false;
  if (new ByteReader(file, file.length - 4).uint32() !== crc32c(file.subarray(0, -4))) return false;
  const reader = new ByteReader(file, file.length - trailerBytes);
  return reader.int64() === identity && reader.uint32() === sizeBytes;
}

/** Returns the index of the last value <= `limit` in ascending `values`, or -1 if there is none. */
function lastAtMost(values: readonly number[], limit: number): number {
  let low = 0;
  let high = values.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((values[middle] as number) <= limit) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
