import type { Millis, Offset } from "@sordini/base";
import { batchSizeAt, maxTimestampAt, nextOffsetAt } from "@sordini/records";
import { SegmentChecksum } from "../cleaning/segment-checksum.ts";
import { LogCorruptError } from "../errors.ts";
import type { SegmentState } from "../journal/log-state.ts";
import type { CommittedSegment } from "../journal/queued-append.ts";
import { undatedMs } from "../limits.ts";
import type { FileCache } from "../ports/file-cache.ts";
import { FileError, readWhole, withFile } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { RecordSet } from "../types.ts";
import { isUnreadable, readUntilError } from "./bad-sectors.ts";
import { type ScannedFile, scanBatches } from "./batch-scan.ts";
import { type SegmentFileKind, segmentFileKinds, segmentPath } from "./names.ts";
import type { SealedIndexes } from "./sealed-indexes.ts";
import type { CorruptBytes } from "./segment-scan.ts";
import { type IndexPoint, SparseIndex } from "./sparse-index.ts";

/** The resources that all segments of a directory share. */
export interface SharedBySegments extends Pick<StoragePorts, "files" | "clock" | "crc32c" | "log"> {
  readonly cache: FileCache;
  readonly sealedIndexes: SealedIndexes;
  /** Returns an identity that no other segment of this directory has ever had. */
  nextIdentity(): number;
}

/** One segment file and its index. The log and the group commit decide what is written to it. */
export class Segment implements CommittedSegment {
  readonly baseOffset: Offset;
  readonly generation: number;
  readonly #logPath: string;
  readonly #shared: SharedBySegments;
  readonly #intervalBytes: number;
  /** The size including queued appends. */
  sizeBytes: number;
  /** The bytes that have been written to the operating system. */
  writtenBytes: number;
  maxTimestamp: Millis;
  /** The monotonic time of the last append. After a restart it is the time of opening. */
  #appendedAtMs: Millis;
  #createdMs: Millis;
  /** True if the file exists, at least in the page cache. */
  exists: boolean;
  /** True if the file was created, written or truncated since its last sync. */
  isDirty = false;
  /** True if the segment accepts no more appends. */
  isSealed = false;
  isIndexStored = false;
  /** Null once it is stored, or if this process has not seen every batch of the segment. */
  unstoredChecksum: SegmentChecksum | null;
  /** Counts the changes of written bytes, each of which invalidates a running verification. */
  revision = 0;
  /** What the latest verification has found, without the ranges that were repaired since. */
  corruptBytes: readonly CorruptBytes[] = [];
  /** True if the segment must be verified, because a read has failed or it was repaired. */
  isSuspect = false;
  /** True if a read has failed since the segment was last found to be intact. */
  blocksReads = false;
  /** The position of a bad sector, or null. It is reset together with `blocksReads`. */
  unreadableAt: number | null = null;
  /** The path is cached, because every write uses it to look up the open file. */
  #path: string | undefined;
  #identity: number;
  /** The index always covers the end of the segment. `#completeIndex` loads the rest on demand. */
  #index: SparseIndex;
  #completing: Promise<SparseIndex> | undefined;
  /** True once an index lookup has led to an invalid position. */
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
    this.#createdMs = createdMs;
    this.generation = options.state.generation;
    this.sizeBytes = sizeBytes;
    this.writtenBytes = sizeBytes;
    this.maxTimestamp = maxTimestamp;
    this.#appendedAtMs = shared.clock.monotonicMs();
    this.exists = options.exists;
    this.unstoredChecksum = sizeBytes === 0 ? new SegmentChecksum(baseOffset) : null;
    this.#index = this.#newIndex(sizeBytes);
    if (options.state.isShort === true) this.noteFailedRead("the file is missing or too short");
  }

  /** The wall-clock time of the last append. It stays right when a wrong clock is corrected. */
  get appendedMs(): Millis {
    const { clock } = this.#shared;
    return clock.wallMs() - (clock.monotonicMs() - this.#appendedAtMs);
  }

  /** The wall-clock time of the creation. A recovered segment is dated when it is first used. */
  get createdMs(): Millis {
    if (this.#createdMs === undatedMs) this.#createdMs = Math.round(this.appendedMs);
    return this.#createdMs;
  }

  get path(): string {
    this.#path ??= this.#pathOf("log");
    return this.#path;
  }

  /** The state of the written part of the file. */
  get writtenState(): SegmentState {
    const { baseOffset, writtenBytes: sizeBytes, maxTimestamp, generation } = this;
    const createdMs = this.#createdMs;
    const identity = this.#identity;
    return { baseOffset, sizeBytes, maxTimestamp, createdMs, identity, generation };
  }

  /** Reserves space for an append at the end of the segment, and adds its batches to the index. */
  reserve({ bytes: recordSet, baseOffset }: Pick<RecordSet, "bytes" | "baseOffset">): void {
    let offset = baseOffset;
    for (let at = 0; at < recordSet.length; at += batchSizeAt(recordSet, at)) {
      const maxTimestamp = maxTimestampAt(recordSet, at);
      this.#index.add({ offset, sizeBytes: batchSizeAt(recordSet, at), maxTimestamp });
      this.maxTimestamp = Math.max(this.maxTimestamp, maxTimestamp);
      this.unstoredChecksum?.add(recordSet, at);
      offset = nextOffsetAt(recordSet, at);
    }
    this.sizeBytes += recordSet.length;
    this.#appendedAtMs = this.#shared.clock.monotonicMs();
  }

  write(buffers: readonly Uint8Array[], position: number): void | Promise<void> {
    if (!this.exists) return this.#create().then(() => this.write(buffers, position));
    return this.#shared.cache.use(this.path, (file) => file.write(buffers, position));
  }

  /** The file itself, for copies that check no CRC. Its reads reject at a bad sector. */
  get file(): ScannedFile {
    return { read: async (range) => this.#shared.cache.use(this.path, (file) => file.read(range)) };
  }

  /** A bad sector looks like the end of the file, so readers treat it as a corrupt batch. */
  async read(range: { readonly position: number; readonly length: number }): Promise<Uint8Array> {
    try {
      return await this.file.read(range);
    } catch (error) {
      if (!isUnreadable(error)) throw error;
    }
    const { bytes, error } = await readUntilError(this.file, range);
    if (error !== null && this.unreadableAt === null) {
      this.unreadableAt = range.position + bytes.length;
      this.#shared.log.warn("Cannot read a segment", { path: this.path, reason: error.message });
    }
    return bytes;
  }

  /** Makes everything that was reported to `noteWritten` durable. */
  async sync(): Promise<void> {
    if (!this.isDirty) return;
    this.isDirty = false; // A write that completes during the sync sets this again.
    await this.#shared.cache.use(this.path, (file) => file.sync());
  }

  /** Reports that the file has been written up to `writtenBytes`. */
  noteWritten(writtenBytes: number): void {
    this.writtenBytes = writtenBytes;
    this.isDirty = true;
  }

  async truncate(sizeBytes: number): Promise<void> {
    await this.#shared.cache.use(this.path, (file) => file.truncate(sizeBytes));
    // This is set afterwards, because a concurrent sync does not cover the truncation.
    this.isDirty = true;
    this.sizeBytes = sizeBytes;
    this.writtenBytes = sizeBytes;
    this.#identity = this.#shared.nextIdentity();
    this.#index = this.#newIndex(sizeBytes);
    this.unstoredChecksum = null;
    this.revision += 1;
    this.isSuspect ||= this.corruptBytes.length > 0;
    this.corruptBytes = [];
  }

  /** Restores the original bytes of a corrupt range. The caller must sync the segment. */
  async overwrite({ position }: CorruptBytes, bytes: Uint8Array): Promise<void> {
    await this.write([bytes], position);
    // If another replica has supplied every batch, a checksum that still differs is itself wrong.
    if (bytes.length === this.sizeBytes) await this.#shared.files.remove(this.#pathOf("checksum"));
    this.isDirty = true;
    this.revision += 1;
    this.corruptBytes = this.corruptBytes.filter((each) => each.position !== position);
    this.isSuspect ||= this.corruptBytes.length === 0;
  }

  noteFailedRead(reason: string): void {
    if (!this.blocksReads) {
      this.#shared.log.warn("A read has met a corrupt batch", { path: this.path, reason });
    }
    this.blocksReads = true;
    this.isSuspect ||= this.corruptBytes.length === 0;
  }

  noteVerified(corruptBytes: readonly CorruptBytes[]): void {
    this.corruptBytes = corruptBytes;
    this.isSuspect = false;
    if (corruptBytes.length > 0) return;
    this.blocksReads = false;
    this.unreadableAt = null;
    this.#distrustsFile = false;
  }

  /**
   * Checks the files beside a sealed segment whose batches are valid and have the given checksum,
   * and replaces those that are corrupt. Returns false if the stored checksum is a different one.
   */
  async verifySidecars(checksum: SegmentChecksum): Promise<boolean> {
    await this.storeChecksum();
    const comparison = checksum.compare(await this.#readSidecar("checksum"), this.writtenState);
    if (comparison === "different") return false;
    if (comparison === "unusable") {
      this.unstoredChecksum = checksum;
      await this.storeChecksum();
    }
    if ((await this.#loadIndex(this.writtenBytes)) === undefined) {
      this.isIndexStored = false;
      await this.#completeIndex();
      await this.storeIndex();
    }
    return true;
  }

  /** Writes the checksum file. It is not synced: the scrubber replaces a lost one. */
  async storeChecksum(): Promise<void> {
    const checksum = this.unstoredChecksum;
    if (checksum === null || this.writtenBytes !== this.sizeBytes) return;
    this.unstoredChecksum = null;
    await this.#writeSidecar("checksum", checksum.encode(this.writtenState));
  }

  async remove(): Promise<void> {
    const { cache, files } = this.#shared;
    await cache.forget(this.path);
    for (const kind of segmentFileKinds) {
      await files.remove(this.#pathOf(kind));
    }
  }

  /** Like `lookup`, but uses only the part of the index that is in memory. */
  pointBefore(offset: Offset): IndexPoint {
    return this.#index.lookup(offset);
  }

  /** Like `lookup`, but never rebuilds the index, which is impossible if a batch is corrupt. */
  async pointNear(offset: Offset): Promise<IndexPoint> {
    const known = this.#index.lookup(offset);
    const { coveredFrom } = this.#index;
    if (known.position > 0 || coveredFrom === 0) return known;
    return (await this.#loadIndex(coveredFrom))?.lookup(offset) ?? known;
  }

  /** Returns the position from which to scan for the batch that contains `offset`. */
  async lookup(offset: Offset): Promise<IndexPoint> {
    const known = this.#index.lookup(offset);
    const isFirst = offset <= this.baseOffset; // The first batch needs no index.
    if (isFirst || known.position > 0 || this.#index.coveredFrom === 0) return known;
    return (await this.#completeIndex()).lookup(offset);
  }

  /** Returns the position from which to scan for the first timestamp at or after `timestampMs`. */
  async lookupTimestamp(timestampMs: Millis): Promise<IndexPoint> {
    return (await this.#completeIndex()).lookupTimestamp(timestampMs);
  }

  /**
   * Writes the index files if the index is complete. They are checksummed, and so are not synced.
   */
  async storeIndex(): Promise<void> {
    const { coveredFrom, coveredTo } = this.#index;
    if (!this.exists || this.isIndexStored || coveredFrom > 0 || coveredTo !== this.writtenBytes)
      return;
    this.isIndexStored = this.isSealed;
    if (this.isSealed) this.#shared.sealedIndexes.touch(this);
    const encoded = this.#index.encode(this.#identity);
    if (encoded === null) return;
    await this.#writeSidecar("index", encoded.offsets);
    await this.#writeSidecar("timeindex", encoded.times);
  }

  /**
   * Discards the index, so that the next lookup rebuilds it from the segment. Returns false if that
   * has already been tried, or is impossible because of a bad sector or queued appends.
   */
  distrustIndex(): boolean {
    if (this.unreadableAt !== null) return false;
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

  async #writeSidecar(kind: SegmentFileKind, bytes: Uint8Array): Promise<void> {
    const { files, log } = this.#shared;
    const path = this.#pathOf(kind);
    try {
      await withFile(files, { path, mode: "replace" }, async (file) => {
        await file.write([bytes], 0);
      });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      // The file can be rebuilt (I45). A full or failing disk is detected by the next append.
      log.warn("Cannot write a segment's index or checksum", { path, reason: error.message });
    }
  }

  /** Returns no bytes if the file is missing or unreadable, so that it is rebuilt (I45). */
  async #readSidecar(kind: SegmentFileKind): Promise<Uint8Array> {
    try {
      return await readWhole(this.#shared.files, this.#pathOf(kind));
    } catch (error) {
      if (error instanceof FileError) return new Uint8Array(0);
      throw error;
    }
  }

  #completeIndex(): Promise<SparseIndex> {
    if (this.isSealed) this.#shared.sealedIndexes.touch(this);
    if (this.#index.coveredFrom === 0) return Promise.resolve(this.#index);
    this.#completing ??= this.#loadIndexHead().finally(() => {
      this.#completing = undefined;
    });
    return this.#completing;
  }

  async #loadIndexHead(): Promise<SparseIndex> {
    const sizeBytes = this.#index.coveredFrom;
    const loaded = this.#distrustsFile ? undefined : await this.#loadIndex(sizeBytes);
    const head = loaded ?? (await this.#rebuildIndex(sizeBytes));
    // Concurrent appends only extend the index. A different start means that it was replaced.
    if (this.#index.coveredFrom !== sizeBytes) return this.#index;
    this.#index = this.#index.withHead(head);
    if (this.isSealed) await this.storeIndex();
    return this.#index;
  }

  async #loadIndex(sizeBytes: number): Promise<SparseIndex | undefined> {
    const offsets = await this.#readSidecar("index");
    if (offsets.length === 0) return undefined;
    const times = await this.#readSidecar("timeindex");
    return SparseIndex.decode(
      { offsets, times },
      { ...this.#indexOptions, sizeBytes, identity: this.#identity },
    );
  }

  async #rebuildIndex(sizeBytes: number): Promise<SparseIndex> {
    const index = new SparseIndex(this.#indexOptions);
    // Without this check, every retry of a reader would scan the segment until it is repaired.
    const known = this.corruptBytes.find(({ position }) => position < sizeBytes);
    if (known !== undefined) {
      throw new LogCorruptError(`${this.path} has no valid batch at byte ${known.position}`);
    }
    const scan = { segment: this, position: 0, offset: this.baseOffset, end: sizeBytes };
    for await (const batch of scanBatches(this.#shared, scan)) {
      index.add(batch);
    }
    if (index.coveredTo === sizeBytes) return index;
    throw new LogCorruptError(
      `${this.path} has no valid batch at byte ${index.coveredTo} of ${sizeBytes}`,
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
