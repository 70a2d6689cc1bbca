import type { Millis, Offset } from "@sordini/base";
import { batchSizeAt, maxTimestampAt, nextOffsetAt } from "@sordini/records";
import { LogDamagedError } from "../errors.ts";
import type { SegmentState } from "../journal/log-state.ts";
import type { CommittedSegment } from "../journal/placed-run.ts";
import type { FileCache } from "../ports/file-cache.ts";
import { FileError, readWhole, withFile } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { AppendRun } from "../types.ts";
import { scanBatches } from "./batch-scan.ts";
import { type SegmentFileKind, segmentPath } from "./names.ts";
import type { SealedIndexes } from "./sealed-indexes.ts";
import { type IndexPoint, SparseIndex } from "./sparse-index.ts";

/** What the segments of one directory share. */
export interface SharedBySegments extends Pick<StoragePorts, "files" | "clock" | "crc32c" | "log"> {
  readonly cache: FileCache;
  readonly sealedIndexes: SealedIndexes;
  /** A number that no other segment of this directory has, or had. */
  nextIdentity(): number;
}

/** One file of a log and its index. Writing is the log's and the group commit's business. */
export class Segment implements CommittedSegment {
  readonly baseOffset: Offset;
  readonly createdMs: Millis;
  readonly generation: number;
  readonly #logPath: string;
  readonly #shared: SharedBySegments;
  readonly #intervalBytes: number;
  /** With what is only queued. */
  sizeBytes: number;
  /** Handed to the operating system. */
  writtenBytes: number;
  maxTimestamp: Millis;
  /** When something was last appended, at the latest: after a restart, when it was opened. */
  appendedMs: Millis;
  /** There is a file, at least in the page cache. */
  exists: boolean;
  /** Written, truncated or made since its last sync. */
  isDirty = false;
  /** Nothing is appended any more. */
  isSealed = false;
  isIndexStored = false;
  /** Kept: the file cache is asked by it for every write. */
  #path: string | undefined;
  #identity: number;
  /** Covers the segment's end; its beginning may have to be fetched first (completeIndex). */
  #index: SparseIndex;
  #completing: Promise<SparseIndex> | undefined;
  /** The index in the files led astray once. */
  #distrustsFile = false;

  constructor(
    shared: SharedBySegments,
    options: {
      readonly logPath: string;
      readonly intervalBytes: number;
      readonly state: SegmentState;
      readonly exists: boolean;
    },
  ) {
    const { baseOffset, sizeBytes, maxTimestamp, createdMs, identity } = options.state;
    this.#identity = identity === 0 ? shared.nextIdentity() : identity;
    this.#shared = shared;
    this.#logPath = options.logPath;
    this.#intervalBytes = options.intervalBytes;
    this.baseOffset = baseOffset;
    this.createdMs = createdMs;
    this.generation = options.state.generation;
    this.sizeBytes = sizeBytes;
    this.writtenBytes = sizeBytes;
    this.maxTimestamp = maxTimestamp;
    this.appendedMs = shared.clock.wallMs();
    this.exists = options.exists;
    this.#index = this.#newIndex(sizeBytes);
  }

  get path(): string {
    this.#path ??= this.#pathOf("log");
    return this.#path;
  }

  /** The file as far as it is written. */
  get writtenState(): SegmentState {
    const { baseOffset, writtenBytes: sizeBytes, maxTimestamp, createdMs, generation } = this;
    const identity = this.#identity;
    return { baseOffset, sizeBytes, maxTimestamp, createdMs, identity, generation };
  }

  /** Takes the place of the next run in this segment and notes its batches in the index. */
  place({ bytes: run, baseOffset }: Pick<AppendRun, "bytes" | "baseOffset">): void {
    let offset = baseOffset;
    for (let at = 0; at < run.length; at += batchSizeAt(run, at)) {
      const maxTimestamp = maxTimestampAt(run, at);
      this.#index.add({ offset, sizeBytes: batchSizeAt(run, at), maxTimestamp });
      this.maxTimestamp = Math.max(this.maxTimestamp, maxTimestamp);
      offset = nextOffsetAt(run, at);
    }
    this.sizeBytes += run.length;
    this.appendedMs = this.#shared.clock.wallMs();
  }

  write(buffers: readonly Uint8Array[], position: number): void | Promise<void> {
    if (!this.exists) return this.#create().then(() => this.write(buffers, position));
    return this.#shared.cache.use(this.path, (file) => file.write(buffers, position));
  }

  read(range: { readonly position: number; readonly length: number }): Promise<Uint8Array> {
    return Promise.resolve(this.#shared.cache.use(this.path, (file) => file.read(range)));
  }

  /** All that `noteWritten` has named is on the device afterwards. */
  async sync(): Promise<void> {
    if (!this.isDirty) return;
    this.isDirty = false; // a write that ends during the sync makes it dirty again
    await this.#shared.cache.use(this.path, (file) => file.sync());
  }

  /** A write up to `writtenBytes` has ended. */
  noteWritten(writtenBytes: number): void {
    this.writtenBytes = writtenBytes;
    this.isDirty = true;
  }

  async truncate(sizeBytes: number): Promise<void> {
    await this.#shared.cache.use(this.path, (file) => file.truncate(sizeBytes));
    this.isDirty = true; // only now: a sync that is under way does not cover it
    this.sizeBytes = sizeBytes;
    this.writtenBytes = sizeBytes;
    this.#identity = this.#shared.nextIdentity();
    this.#index = this.#newIndex(sizeBytes);
  }

  async remove(): Promise<void> {
    const { cache, files } = this.#shared;
    await cache.forget(this.path);
    for (const kind of ["log", "index", "timeindex"] as const) {
      await files.remove(this.#pathOf(kind));
    }
  }

  /** As `lookup`, by what is known without a look at any file. */
  pointBefore(offset: Offset): IndexPoint {
    return this.#index.lookup(offset);
  }

  /** Where to start reading for a batch that holds `offset`. */
  async lookup(offset: Offset): Promise<IndexPoint> {
    const known = this.#index.lookup(offset);
    const isFirst = offset <= this.baseOffset; // for which nobody needs an index
    if (isFirst || known.position > 0 || this.#index.coveredFrom === 0) return known;
    return (await this.#completeIndex()).lookup(offset);
  }

  /** Where to start reading for the first timestamp at or above `timestampMs`. */
  async lookupTimestamp(timestampMs: Millis): Promise<IndexPoint> {
    return (await this.#completeIndex()).lookupTimestamp(timestampMs);
  }

  /** Writes the index files of a segment that is written. Not synced: they prove themselves. */
  async storeIndex(): Promise<void> {
    const { coveredFrom, coveredTo } = this.#index;
    if (!this.exists || this.isIndexStored || coveredFrom > 0 || coveredTo !== this.writtenBytes)
      return;
    this.isIndexStored = this.isSealed;
    if (this.isSealed) this.#shared.sealedIndexes.touch(this);
    const encoded = this.#index.encode(this.#identity);
    if (encoded === null) return;
    const { offsets, times } = encoded;
    try {
      await this.#replace("index", offsets);
      await this.#replace("timeindex", times);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      // Costs a rebuild one day (I45). A disk that is full or failing shows where it matters.
      this.#shared.log.warn("index not stored", { path: this.path, reason: error.message });
    }
  }

  /**
   * The index led astray, so its file is not what it should be: the next look-up makes a new one
   * from the segment. False when there is no other one to be had.
   */
  distrustIndex(): boolean {
    if (this.#distrustsFile || this.sizeBytes !== this.writtenBytes) return false;
    this.#distrustsFile = true;
    this.isIndexStored = false;
    this.#index = this.#newIndex(this.writtenBytes);
    return true;
  }

  releaseIndex(): void {
    if (this.isSealed) this.#index = this.#newIndex(this.writtenBytes);
  }

  async #create(): Promise<void> {
    await this.#shared.cache.create(this.path);
    this.exists = true;
  }

  async #replace(kind: SegmentFileKind, bytes: Uint8Array): Promise<void> {
    const path = this.#pathOf(kind);
    await withFile(this.#shared.files, { path, mode: "replace" }, async (file) => {
      await file.write([bytes], 0);
    });
  }

  #completeIndex(): Promise<SparseIndex> {
    if (this.isSealed) this.#shared.sealedIndexes.touch(this);
    if (this.#index.coveredFrom === 0) return Promise.resolve(this.#index);
    this.#completing ??= this.#fetchHead().finally(() => {
      this.#completing = undefined;
    });
    return this.#completing;
  }

  async #fetchHead(): Promise<SparseIndex> {
    const sizeBytes = this.#index.coveredFrom;
    const loaded = this.#distrustsFile ? undefined : await this.#loadIndex(sizeBytes);
    const head = loaded ?? (await this.#rebuildIndex(sizeBytes));
    // Appended meanwhile: the index may have grown, but begins where it did unless it was replaced.
    if (this.#index.coveredFrom !== sizeBytes) return this.#index;
    this.#index = this.#index.withHead(head);
    if (this.isSealed) await this.storeIndex();
    return this.#index;
  }

  async #loadIndex(sizeBytes: number): Promise<SparseIndex | undefined> {
    const { files } = this.#shared;
    try {
      const offsets = await readWhole(files, this.#pathOf("index"));
      const times = await readWhole(files, this.#pathOf("timeindex"));
      return SparseIndex.decode(
        { offsets, times },
        { ...this.#indexOptions, sizeBytes, identity: this.#identity },
      );
    } catch (error) {
      if (error instanceof FileError) return undefined; // a hint that cannot be read is none (I45)
      throw error;
    }
  }

  async #rebuildIndex(sizeBytes: number): Promise<SparseIndex> {
    const index = new SparseIndex(this.#indexOptions);
    const scan = { segment: this, position: 0, offset: this.baseOffset, end: sizeBytes };
    for await (const batch of scanBatches(this.#shared, scan)) {
      index.add(batch);
    }
    if (index.coveredTo === sizeBytes) return index;
    throw new LogDamagedError(
      `${this.path} holds no valid batch at byte ${index.coveredTo} of ${sizeBytes}`,
    );
  }

  get #indexOptions(): { segmentBase: Offset; intervalBytes: number } {
    return { segmentBase: this.baseOffset, intervalBytes: this.#intervalBytes };
  }

  #newIndex(coveredFrom: number): SparseIndex {
    return new SparseIndex({ ...this.#indexOptions, coveredFrom });
  }

  #pathOf(kind: SegmentFileKind): string {
    const { baseOffset, generation } = this;
    return segmentPath(this.#logPath, { baseOffset, generation, kind });
  }
}
