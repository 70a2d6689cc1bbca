import type { EpochHistory, Millis, Offset } from "@sordini/base";
import { batchSizeAt } from "@sordini/records";
import { blockBytesMax } from "../limits.ts";
import { FileError } from "../ports/files.ts";
import type { ReadRequest } from "../types.ts";
import {
  areBlocksIntact,
  BlockIndex,
  type IndexPoint,
  rangeOf,
  type ReadBlocks,
} from "../indexes/block-index.ts";
import { readIndexFile, writeIndexFile } from "../indexes/index-file.ts";
import type { SealedIndexes } from "../indexes/sealed-indexes.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { ScannedFile } from "./batch-scan.ts";
import { type ExpectedSegment, offsetAt, readIntactBatches } from "./segment-scan.ts";

/** The resources that all indexes of a directory share. */
export interface SharedByIndexes extends Pick<StoragePorts, "files" | "crc32c" | "log"> {
  readonly sealedIndexes: SealedIndexes;
  /** Returns an identity that no other segment of this directory has ever had. */
  nextIdentity(): number;
}

/** The members of a `Segment` that its index uses. */
interface IndexedSegment extends ScannedFile {
  readonly baseOffset: Offset;
  readonly sizeBytes: number;
  readonly writtenBytes: number;
  readonly syncedBytes: number;
  readonly isSealed: boolean;
  readonly indexPath: string;
  identity: number;
}

export interface SegmentIndexOptions {
  readonly intervalBytes: number;
  /** The offset after the segment's last batch. */
  readonly endOffset: Offset;
  readonly log: { readonly epochs: EpochHistory };
}

/** The end of a segment after a truncation. */
export interface TruncationPoint extends IndexPoint {
  /** The verified batches just before this point. If they are indexed, they begin a block. */
  readonly preceding: { readonly start: IndexPoint; readonly bytes: Uint8Array };
}

/**
 * The index of one segment. It is saved in an index file, and can be rebuilt from the segment
 * (I45).
 *
 * The index is a list of parts, because a crash can leave bytes that are not indexed.
 * For example, after a crash the index file covers the first 960 MiB of a segment, and appends
 * start a second part at 1,000 MiB. The 40 MiB in between are validated and indexed when a reader
 * needs them. Once the two parts meet, they are joined.
 */
export class SegmentIndex {
  readonly #shared: SharedByIndexes;
  readonly #segment: IndexedSegment;
  readonly #options: SegmentIndexOptions;
  /** In file order. The first starts at position 0, and the last ends where the segment does. */
  #parts: BlockIndex[] = [];
  /** True if the index file need not be read, because it would add nothing to `#parts`. */
  #isLoaded: boolean;
  /** How many of the segment's bytes were indexed since the index file was written. */
  #unstoredBytes = 0;
  /** Operations that wait for the disk run one at a time. */
  #lastOperation: Promise<unknown> | undefined;
  /** The number of running jobs, which keep the index in memory. */
  #users = 0;

  constructor(shared: SharedByIndexes, segment: IndexedSegment, options: SegmentIndexOptions) {
    this.#shared = shared;
    this.#segment = segment;
    this.#options = options;
    this.#isLoaded = segment.sizeBytes === 0;
    this.#setParts([this.#partAt({ offset: options.endOffset, position: segment.sizeBytes })]);
  }

  get unstoredBytes(): number {
    return this.#unstoredBytes;
  }

  /** Adds appended batches, and returns a timestamp that none of them exceeds. */
  append(bytes: Uint8Array): Millis {
    const last = this.#last;
    last.beginAppend(this.#segment.writtenBytes);
    for (let at = 0; at < bytes.length; at += batchSizeAt(bytes, at)) last.add(bytes, at);
    this.#unstoredBytes += bytes.length;
    return last.end.maxTimestamp;
  }

  /** Takes over the index that the cleaner or a repair built while it wrote this segment. */
  adopt(index: BlockIndex): void {
    this.#parts = [index];
    this.#isLoaded = true;
    this.#unstoredBytes = index.end.position;
  }

  /**
   * Starts a new part at a batch whose position the caller knows, so that a read from there need
   * not index the bytes before it. Does nothing if that position is already indexed.
   */
  hint(point: IndexPoint): void {
    const isAfter = this.#partOf(point.offset).end.position < point.position;
    const next = this.#parts.find(({ start }) => start.offset > point.offset);
    if (!isAfter || next === undefined || next.start.position <= point.position) return;
    this.#parts.splice(this.#parts.indexOf(next), 0, this.#partAt(point));
  }

  /** Returns true if `pointBefore(offset)` is a hint at which no batch has been indexed yet. */
  isHinted(offset: Offset): boolean {
    const { isEmpty, start } = this.#partOf(offset);
    return isEmpty && start.position > 0;
  }

  /** Returns the last indexed point at or before `offset`, without reading the index file. */
  pointBefore(offset: Offset): IndexPoint {
    const point = this.#partOf(offset).lookup(offset);
    return { offset: point.offset, position: point.position };
  }

  /** Like `pointBefore`, but first loads the index file, which may have a closer point. */
  pointNear(offset: Offset): Promise<IndexPoint> {
    return this.#exclusively(async () => {
      await this.#load();
      return this.pointBefore(offset);
    });
  }

  /**
   * Returns the blocks for a read, after indexing them if necessary. The result is null if a
   * corrupt batch prevents that.
   */
  blocksFor(request: ReadRequest, expected: ExpectedSegment): Promise<ReadBlocks | null> {
    const { offset, end, bytesMax } = request;
    const isEnough = (part: BlockIndex) =>
      part.end.offset >= end ||
      part.end.position - part.lookup(offset).position > bytesMax + blockBytesMax;
    return this.#using(async () => {
      await this.#extend(offset, expected, isEnough);
      return this.#partOf(offset).blocksFor(request, this.#segment.writtenBytes);
    });
  }

  /** Returns the written part of the block that holds `offset`, or null if it is not indexed. */
  blockOf(offset: Offset): Promise<ReadBlocks | null> {
    return this.#exclusively(async () => {
      await this.#load();
      const request = { offset, end: offset + 1, bytesMax: 0 };
      return this.#partOf(offset).blocksFor(request, this.#segment.writtenBytes);
    });
  }

  /**
   * Returns where a search for `timestampMs` can start: all earlier records are older than that.
   */
  offsetNear(timestampMs: Millis, expected: ExpectedSegment): Promise<Offset> {
    const { baseOffset } = this.#segment;
    return this.#using(async () => {
      await this.#extend(baseOffset, expected, ({ end }) => end.maxTimestamp >= timestampMs);
      return this.#partOf(baseOffset).lookupTimestamp(timestampMs).offset;
    });
  }

  /**
   * Removes the blocks beyond `end`, and indexes again what remains of the block that it cuts. The
   * segment gets a new identity, so that its old index file no longer matches it.
   */
  truncate(end: TruncationPoint): Promise<void> {
    return this.#exclusively(async () => {
      await this.#load();
      this.#segment.identity = this.#shared.nextIdentity();
      const { start, bytes } = end.preceding;
      const rest = this.#partAt(start);
      for (let at = 0; at < bytes.length; at += batchSizeAt(bytes, at)) rest.add(bytes, at);
      this.#setParts([...partsUpTo(this.#parts, end.position), rest, this.#partAt(end)]);
      this.#unstoredBytes = end.position;
    });
  }

  /** Forgets an index that has proved to be wrong. It is rebuilt from the segment. */
  discard(): Promise<void> {
    return this.#exclusively(async () => {
      this.#setParts([this.#partAt(this.#last.end)]);
      this.#isLoaded = true;
      await this.#write();
    });
  }

  /** Writes the index file, if anything has been indexed since it was last written. */
  store(): Promise<void> {
    return this.#exclusively(async () => {
      if (this.#unstoredBytes > 0) await this.#write();
    });
  }

  /** Like `store`, but also replaces a file that is missing or corrupt. */
  verifyFile(): Promise<void> {
    return this.#exclusively(async () => {
      if (this.#unstoredBytes > 0 || (await this.#readFile()).length === 0) await this.#write();
    });
  }

  /**
   * Frees the memory of a sealed segment's index. Does nothing while the index is in use, or has
   * appends that the index file lacks.
   */
  releaseIndex(): void {
    const hasAppends = this.#unstoredBytes > 0 && !this.#last.isEmpty;
    if (!this.#segment.isSealed || this.#users > 0 || hasAppends) return;
    this.#setParts([this.#partAt(this.#last.end)]);
    this.#isLoaded = false;
    this.#unstoredBytes = 0;
  }

  get #last(): BlockIndex {
    return this.#parts.at(-1) as BlockIndex;
  }

  #partOf(offset: Offset): BlockIndex {
    const part = this.#parts.findLast(({ start }) => start.offset <= offset);
    return part ?? (this.#parts[0] as BlockIndex);
  }

  #partAt(start: IndexPoint): BlockIndex {
    return new BlockIndex(start, this.#options.intervalBytes);
  }

  /** Joins the parts that meet, and drops those that start within an earlier one. */
  #setParts(parts: readonly BlockIndex[]): void {
    const start = { offset: this.#segment.baseOffset, position: 0 };
    this.#parts = parts[0]?.start.position === 0 ? [] : [this.#partAt(start)];
    for (const part of parts) {
      const end = this.#parts.at(-1)?.end.position ?? -1;
      if (part.start.position > end) this.#parts.push(part);
      else if (part.start.position === end) this.#last.join(part);
    }
  }

  /** Indexes more batches in the part for `offset`, until `isEnough` or a corrupt batch ends it. */
  async #extend(
    offset: Offset,
    expected: ExpectedSegment,
    isEnough: (part: BlockIndex) => boolean,
  ): Promise<void> {
    const isDone = () => this.#partOf(offset) === this.#last || isEnough(this.#partOf(offset));
    const step = async () => {
      await this.#load();
      return !isDone() && this.#indexMore(this.#partOf(offset), expected);
    };
    while (!isDone()) if (!(await this.#exclusively(step))) return;
  }

  /** Adds the next batches to `part`. Returns false if the first of them is corrupt. */
  async #indexMore(part: BlockIndex, expected: ExpectedSegment): Promise<boolean> {
    const from = { ...part.end };
    // The read stops where the last part starts. That part may have batches that were appended
    // after `expected` was created, and which would therefore fail its checks.
    const { bytes } = await readIntactBatches({ ...expected, end: this.#last.start }, from);
    const limit = this.#parts[this.#parts.indexOf(part) + 1]?.start.position ?? 0;
    for (let at = 0; at < bytes.length && part.end.position < limit; at += batchSizeAt(bytes, at)) {
      part.add(bytes, at);
    }
    this.#unstoredBytes += part.end.position - from.position;
    this.#setParts(this.#parts);
    if (this.#segment.isSealed && part === this.#last) await this.#write();
    return bytes.length > 0;
  }

  async #load(): Promise<void> {
    if (this.#isLoaded) return;
    const stored = await this.#readFile(this.#last.start);
    const parts = [...stored, ...this.#parts];
    this.#setParts(parts.toSorted((a, b) => a.start.position - b.start.position));
    this.#isLoaded = true;
  }

  /**
   * Reads the index file, and returns its parts before `end`, or none if it cannot be trusted.
   *
   * If the directory was copied while the broker ran, the index file may describe batches that this
   * segment never had. So it is trusted in only two cases: it ends at the same offset, leader epoch
   * and position as one of the segment's batches, or the CRC of its last block before `end` matches
   * the segment. Checking the end is enough, because two logs that have one batch in common agree
   * on all earlier ones (I20).
   */
  async #readFile(end: IndexPoint = this.#last.end): Promise<readonly BlockIndex[]> {
    const segment = this.#segment;
    const file = await readIndexFile(this.#shared, segment.indexPath, this.#options.intervalBytes);
    if (file?.identity !== segment.identity) return [];
    const storedEnd = file.parts.at(-1)?.end;
    if (storedEnd === undefined) return [];
    const hasSameEpoch = file.epoch === this.#epochBefore(storedEnd.offset);
    const hasSameEnd = storedEnd.position === end.position && storedEnd.offset === end.offset;
    if (hasSameEnd && hasSameEpoch) return file.parts;
    const parts = partsUpTo(file.parts, end.position);
    const block = parts.at(-1)?.lastBlock;
    if (block === undefined) return [];
    const bytes = await segment.read(rangeOf(block));
    if (areBlocksIntact(block, bytes, this.#shared.crc32c)) return parts;
    // The mismatch may mean that the disk has written a wrong batch into the segment. A rebuilt
    // index would hide that, so the stored one is kept if it ends where a batch begins.
    if (!hasSameEpoch || storedEnd.position >= end.position) return [];
    const nextOffset = await offsetAt({ file: segment, end }, storedEnd.position);
    return nextOffset === storedEnd.offset ? parts : [];
  }

  /**
   * Writes the index file, leaving out the blocks that are not synced yet.
   *
   * A power loss can remove an unsynced batch, which this replica then copies from the leader
   * again. If the leader has compacted it meanwhile, it can have other bytes but the same offsets,
   * epoch and size. `#readFile` would then trust an index with the wrong CRC.
   */
  async #write(): Promise<void> {
    const path = this.#segment.indexPath;
    try {
      await this.#load();
      const { identity, syncedBytes, sizeBytes } = this.#segment;
      const parts = partsUpTo(this.#parts, syncedBytes);
      const epoch = this.#epochBefore(parts.at(-1)?.end.offset ?? 0);
      this.#unstoredBytes = sizeBytes - syncedBytes;
      await writeIndexFile(this.#shared, path, { identity, epoch, parts });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      // The file can be rebuilt. A full or failing disk is detected by the next append.
      this.#shared.log.warn("Cannot write a segment's index", { path, reason: error.message });
    }
  }

  #epochBefore(offset: Offset): number {
    return this.#options.log.epochs.epochOf(offset - 1);
  }

  #exclusively<T>(operation: () => Promise<T>): Promise<T> {
    return this.#using(() => {
      const result = this.#lastOperation?.then(operation, operation) ?? operation();
      this.#lastOperation = result;
      return result;
    });
  }

  async #using<T>(job: () => Promise<T>): Promise<T> {
    this.#users += 1;
    try {
      return await job();
    } finally {
      this.#users -= 1;
      const memoryBytes = this.#parts.reduce((sum, part) => sum + part.memoryBytes, 0);
      if (this.#segment.isSealed) this.#shared.sealedIndexes.touch(this, memoryBytes);
    }
  }
}

function partsUpTo(parts: readonly BlockIndex[], position: number): BlockIndex[] {
  return parts.map((part) => part.upTo(position)).filter((part) => !part.isEmpty);
}
