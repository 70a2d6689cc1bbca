import { chunkBytesMax, joinBytes, type Offset } from "@sordini/base";
import {
  attributesAtByte,
  baseOffsetAt,
  crcAtByte,
  isBatchIntact,
  leaderEpochAt,
  magicAt,
  nextOffsetAt,
  readBatchHeader,
} from "@sordini/records";
import { fillerBatch, fillerWithin, isFiller } from "../cleaning/fillers.ts";
import { checkFreeSpace, SegmentWriter } from "../cleaning/segment-writer.ts";
import { areBlocksIntact, type IndexPoint } from "../indexes/block-index.ts";
import type { RangeCopy, RangeRequest, RangeSource } from "../integrity-types.ts";
import { batchAt, type ScannedFile } from "./batch-scan.ts";
import { assembleBlock } from "./block-assembly.ts";
import type { LogCompactor } from "./log-compactor.ts";
import type { SharedByWriters } from "./log-contents.ts";
import { LogVerifier, type VerifiedLog } from "./log-verifier.ts";
import type { Segment } from "./segment.ts";
import type { CorruptBytes } from "./segment-scan.ts";

/** The parts of a log that a repair involves. */
export interface RepairedLog extends VerifiedLog {
  readonly compactor: LogCompactor;
}

interface RepairTask {
  readonly segment: Segment;
  readonly range: CorruptBytes;
  readonly sources: readonly RangeSource[];
  /**
   * True if the range is a hole: an empty batch that `sordini log repair` has written in place of
   * batches that it could not salvage.
   */
  readonly isHole?: boolean;
}

/** Consecutive batches from another replica. */
interface Copy {
  readonly batches: readonly Uint8Array[];
  readonly nextOffset: Offset;
  /** True if the batches are exactly the bytes that the whole range held before the corruption. */
  readonly isOriginal: boolean;
}

/**
 * Replaces one corrupt range with batches from other replicas, which are called sources.
 *
 * Usually a source has the original bytes, and the repair writes them over the corrupt ones. If the
 * bytes differ, for example after compaction, the repair writes a new segment and swaps it in as
 * the cleaner does. A log runs either a repair or a cleaning pass, and stops both in the same way
 * when it is truncated or closed.
 */
export class RangeRepair {
  readonly #shared: SharedByWriters;
  readonly #log: RepairedLog;
  #task: RepairTask;
  #isStopped = false;
  /** Ends the current wait for a source. */
  #interrupt: (() => void) | undefined;

  constructor(shared: SharedByWriters, log: RepairedLog, task: RepairTask) {
    this.#shared = shared;
    this.#log = log;
    this.#task = task;
  }

  stop(): void {
    this.#isStopped = true;
    this.#interrupt?.();
  }

  /** Resolves to true once the repair is durable. */
  async run(): Promise<boolean> {
    const { from, to } = this.#task.range;
    if (this.#task.isHole === true) {
      const copy = await this.#fetchForHole(from);
      return copy.batches.length > 0 && this.#mayContinue && this.#rewrite(copy);
    }
    if (await this.#hasBecomeReadable()) return false;
    // The range may have been a filler, the empty batch that covers offsets which compaction has
    // removed. A filler can be rebuilt from its offsets and epoch, without another replica.
    const epoch = this.#log.contents.epochs.epochOf(to - 1);
    for (const hasDeleteHorizon of [false, true]) {
      const filler = fillerBatch({ from, to, epoch, hasDeleteHorizon }, this.#shared.crc32c);
      if (epoch >= 0 && (await this.#matchesCorruptBytes(filler))) return this.#overwrite(filler);
    }
    const first = await this.#fetch(from);
    if (first?.nextOffset !== to) {
      const block = await this.#assembleBlock();
      if (block !== null) return this.#overwrite(block);
    }
    if (first === null || !this.#mayContinue) return false;
    // An unreadable sector needs a new file. Overwriting it could fail, because the kernel reads a
    // page before it changes a part of it.
    const isInPlace = first.isOriginal && this.#task.segment.unreadableAt === null;
    return isInPlace ? this.#overwrite(joinBytes(first.batches)) : this.#rewrite(first);
  }

  get #mayContinue(): boolean {
    const { owner, segments } = this.#log.contents;
    return !this.#isStopped && owner.online && segments.all.includes(this.#task.segment);
  }

  /**
   * Repeats a read that has failed, since the error may have been temporary. If it succeeds now,
   * the segment is marked to be verified again, and needs no repair yet.
   */
  async #hasBecomeReadable(): Promise<boolean> {
    const { segment } = this.#task;
    const position = segment.unreadableAt;
    if (position === null) return false;
    if ((await this.#read(segment, { position, length: 1 }))?.length !== 1) return false;
    segment.noteVerified([]);
    segment.isSuspect = true;
    return true;
  }

  /**
   * Returns the original bytes of a block whose CRC does not match, or null. It combines the
   * batches that look valid on each replica, which helps if all of them are corrupt in this block.
   */
  async #assembleBlock(): Promise<Uint8Array | null> {
    const { segment, range, sources } = this.#task;
    const { segments, epochs } = this.#log.contents;
    const isCandidate = range.hasValidBatches === true && segment.unreadableAt === null;
    if (!isCandidate || !this.#mayContinue) return null;
    const block = await segments.pin(() => segment.index.blockOf(range.from));
    if (block?.from.position !== range.position || !this.#mayContinue) return null;
    // The last block of a log may have grown since the range was found.
    const offsets = { from: block.from.offset, to: block.to.offset };
    const verifier = new LogVerifier(this.#shared, this.#log);
    const copies = [await segments.pin(() => verifier.readUnconfirmed(offsets))];
    const request = { ...offsets, epoch: epochs.epochOf(offsets.to - 1), acceptsUnconfirmed: true };
    for (const source of sources) {
      if (!this.#mayContinue) break;
      const response = await this.#request(source, request);
      if (response === null) continue;
      copies.push(response.batches);
      const bytes = assembleBlock(block, copies, this.#shared.crc32c);
      if (bytes !== null) return bytes;
    }
    return null;
  }

  async #overwrite(bytes: Uint8Array): Promise<boolean> {
    const { segment, range } = this.#task;
    let isRepaired = false;
    const apply = async () => {
      if (!this.#mayContinue) return;
      await segment.overwrite(range, bytes);
      await this.#log.contents.sync();
      isRepaired = true;
    };
    await this.#log.lifecycle.changeWithinJob({ apply });
    return isRepaired;
  }

  async #rewrite(copy: Copy): Promise<boolean> {
    const { contents, compactor } = this.#log;
    const { segment } = this.#task;
    if (!segment.isSealed) contents.segments.roll();
    await this.#shared.commits.commit(null); // Appends to the segment may still be queued.
    const { baseOffset, createdMs, sizeBytes } = segment;
    await checkFreeSpace(this.#shared.files, { path: compactor.path, sizeBytes });
    if (!this.#mayContinue) return false;
    const first = (await this.#widenRange()) ? await this.#fetch(this.#task.range.from) : copy;
    if (first === null || !this.#mayContinue) return false;
    const name = { baseOffset, createdMs, generation: segment.generation + 1 };
    const path = compactor.pathOf(name);
    const writer = await SegmentWriter.begin(this.#shared, { ...name, path });
    let mayBeInJournal = false;
    try {
      if (!(await this.#write(writer, first))) return false;
      await writer.finish();
      if (!this.#mayContinue) return false;
      const maxTimestamp = Math.max(segment.maxTimestamp, writer.state.maxTimestamp);
      // If `replace` throws, the journal may already refer to the new file, so it must be kept.
      mayBeInJournal = true;
      mayBeInJournal = await compactor.replace([segment], { ...writer.state, maxTimestamp });
      return mayBeInJournal;
    } finally {
      if (!mayBeInJournal) await writer.discard();
    }
  }

  /**
   * Extends the range over all blocks whose batches look valid but do not match the CRC in the
   * index. Returns true if the range has grown. The new segment gets a new index, so copying such a
   * block would hide its corruption for good. A hole is not extended, because `sordini log repair`
   * has already accepted the batches around it.
   */
  async #widenRange(): Promise<boolean> {
    const { segment, range, isHole } = this.#task;
    if (isHole === true) return false;
    const verifier = new LogVerifier(this.#shared, this.#log);
    const widened = await this.#log.contents.segments.pin(() =>
      verifier.withUnconfirmedBlocks(segment, range, () => this.#mayContinue),
    );
    this.#task = { ...this.#task, range: widened };
    return widened.sizeBytes > range.sizeBytes;
  }

  async #write(writer: SegmentWriter, first: Copy): Promise<boolean> {
    const { segment, range } = this.#task;
    const start = { offset: segment.baseOffset, position: 0 };
    if (!(await this.#copyBatches(writer, start, range.position))) return false;
    writer.nextOffset = range.from;
    const fetchFrom = (offset: Offset) =>
      this.#task.isHole === true ? this.#fetchForHole(offset) : this.#fetch(offset);
    for (let copy: Copy | null = first; ; copy = await fetchFrom(copy.nextOffset)) {
      if (copy === null) return false;
      for (const batch of copy.batches) {
        this.#fillTo(writer, baseOffsetAt(batch, 0));
        await writer.add(batch);
      }
      if (copy.nextOffset === range.to) break;
    }
    this.#fillTo(writer, range.to);
    const rest = { offset: range.to, position: range.position + range.sizeBytes };
    return this.#copyBatches(writer, rest, segment.sizeBytes);
  }

  /**
   * Copies the old segment from `start` to the file position `to`, and indexes each batch. If it
   * meets another corrupt range, it copies that as plain bytes, which get no index.
   */
  async #copyBatches(writer: SegmentWriter, start: IndexPoint, to: number): Promise<boolean> {
    const verifier = new LogVerifier(this.#shared, this.#log);
    let from = start.position;
    return this.#log.contents.segments.pin(async () => {
      if (!this.#mayContinue) return false;
      for await (const found of verifier.scan(this.#task.segment, start)) {
        const { position, sizeBytes } = found;
        if (!this.#mayContinue) return false;
        if (position >= to) break;
        // This block has changed since `#widenRange`, so the next attempt must replace it too.
        if ("hasValidBatches" in found && this.#task.isHole !== true) return false;
        if (!("bytes" in found) || position < from || position + sizeBytes > to) continue;
        if (!(await this.#copyBytes(writer, { from, to: position }))) return false;
        // This keeps the writer from filling any skipped offsets before the batch. A filler needs
        // their leader epoch, which the log may have forgotten.
        writer.nextOffset = baseOffsetAt(found.bytes, 0);
        await writer.add(found.bytes);
        from = position + sizeBytes;
      }
      return this.#copyBytes(writer, { from, to });
    });
  }

  /**
   * Writes fillers for the missing offsets up to `end`. Each leader epoch gets its own, because
   * followers learn from the batches where an epoch starts.
   */
  #fillTo(writer: SegmentWriter, end: Offset): void {
    if (writer.nextOffset >= end) return;
    const { entries } = this.#log.contents.epochs;
    for (const [index, { epoch }] of entries.entries()) {
      writer.fillTo({ offset: Math.min(entries[index + 1]?.start ?? end, end), epoch });
    }
    if (entries.length === 0) writer.fillTo({ offset: end, epoch: 0 });
  }

  /** Copies the bytes between two file positions unchanged, including any other corrupt range. */
  async #copyBytes(writer: SegmentWriter, { from, to }: { from: number; to: number }) {
    for (let position = from; position < to; position += chunkBytesMax) {
      const length = Math.min(chunkBytesMax, to - position);
      const bytes = await this.#read(this.#task.segment.file, { position, length });
      if (bytes === null) return false;
      // If the file has lost its end, zeros take its place, so that the range stays corrupt.
      await writer.addUnchecked(joinBytes([bytes, new Uint8Array(length - bytes.length)]));
    }
    return true;
  }

  async #read(
    file: ScannedFile,
    range: { position: number; length: number },
  ): Promise<Uint8Array | null> {
    if (!this.#mayContinue) return null;
    return this.#log.contents.segments.pin(() => file.read(range));
  }

  /**
   * Returns the next batches for a hole. A source whose log ends inside the hole cannot serve all
   * of it, so a second request asks for only the next batch. If that fails too, the result is
   * empty, and the rest of the hole stays.
   */
  async #fetchForHole(offset: Offset): Promise<Copy> {
    const { to } = this.#task.range;
    const firstEnd = Math.max(offset, this.#log.contents.logStart) + 1;
    const copy = (await this.#fetch(offset)) ?? (await this.#fetch(offset, firstEnd));
    return copy ?? { batches: [], nextOffset: to, isOriginal: false };
  }

  /** Returns the next batches of the range, or null if no source has a usable copy. */
  async #fetch(offset: Offset, to = this.#task.range.to): Promise<Copy | null> {
    const { contents } = this.#log;
    const from = Math.max(offset, contents.logStart);
    if (from >= to) return { batches: [], nextOffset: to, isOriginal: false };
    const request = { from, to, epoch: contents.epochs.epochOf(to - 1) };
    for (const source of this.#task.sources) {
      if (!this.#mayContinue) break;
      const response = await this.#request(source, request);
      const copy = response === null ? null : await this.#validate(response.batches, offset);
      if (response === null || copy === null) continue;
      if (this.#task.isHole === true) {
        // A source that returns only fillers may have the same hole, so the next one is tried. It
        // does not matter here how far a source has compacted: a salvaged log is compacted again
        // from its start, and has not loaded its producer state yet.
        if (copy.nextOffset === this.#task.range.to && copy.batches.every(isFiller)) continue;
        return copy;
      }
      const cleanedEnd = this.#requiredCleanedEnd(copy, from);
      if (response.cleanedEnd >= cleanedEnd) return copy;
      source.needsCleaning(cleanedEnd);
    }
    return null;
  }

  /** Resolves to null if the source does not respond, or as soon as the repair is stopped. */
  #request(source: RangeSource, request: RangeRequest): Promise<RangeCopy | null> {
    const interrupted = new Promise<null>((resolve) => {
      this.#interrupt = () => resolve(null);
    });
    return Promise.race([source.read(request), interrupted]);
  }

  /** Returns null unless the batches are intact, and fit this log's offsets and epochs. */
  async #validate(bytes: Uint8Array, from: Offset): Promise<Copy | null> {
    const { crc32c } = this.#shared;
    const { epochs } = this.#log.contents;
    const { to } = this.#task.range;
    const batches: Uint8Array[] = [];
    let nextOffset = from;
    for (let at = 0; at < bytes.length && nextOffset < to; ) {
      let batch = batchAt(bytes, { at, offset: 0 })?.bytes;
      if (batch === undefined || magicAt(batch, 0) !== 2) return null;
      if (!isBatchIntact(batch, 0, crc32c) || nextOffsetAt(batch, 0) <= nextOffset) return null;
      // The source's next batch is beyond the range, so it has no records in the rest of it.
      if (baseOffsetAt(batch, 0) >= to) return { batches, nextOffset: to, isOriginal: false };
      if (isFiller(batch)) batch = fillerWithin(batch, { from: nextOffset, to }, crc32c);
      if (baseOffsetAt(batch, 0) < nextOffset) return null;
      nextOffset = nextOffsetAt(batch, 0);
      if (nextOffset > to) return null;
      if (leaderEpochAt(batch, 0) !== epochs.epochOf(nextOffset - 1)) return null;
      batches.push(batch);
      at += batch.length;
    }
    if (batches.length === 0) return null;
    const isOriginal = nextOffset === to && (await this.#isOriginal(batches));
    return { batches, nextOffset, isOriginal };
  }

  async #isOriginal(batches: readonly Uint8Array[]): Promise<boolean> {
    const { from, sizeBytes, hasValidBatches } = this.#task.range;
    const copy = joinBytes(batches);
    if (copy.length !== sizeBytes || baseOffsetAt(copy, 0) !== from) return false;
    if (hasValidBatches === true) {
      const block = await this.#task.segment.index.blockOf(from);
      return block !== null && areBlocksIntact(block, copy, this.#shared.crc32c);
    }
    // Without compaction, the same offsets and size mean the same bytes. With it, two replicas may
    // have removed different records of equal size, so the copy must also match the local bytes.
    return (
      !this.#mayBeCompacted || (batches.length === 1 && (await this.#matchesCorruptBytes(copy)))
    );
  }

  /**
   * Returns true if the corrupt bytes were once `batch`. That is so if they have the same CRC
   * field, or if all the bytes that this CRC covers are the same.
   */
  async #matchesCorruptBytes(batch: Uint8Array): Promise<boolean> {
    const { position, sizeBytes, hasValidBatches } = this.#task.range;
    if (batch.length !== sizeBytes || hasValidBatches === true) return false;
    const local = await this.#read(this.#task.segment, { position, length: sizeBytes });
    if (local?.length !== sizeBytes) return false;
    const isEqual = (start: number, end: number) =>
      batch.subarray(start, end).every((byte, i) => byte === local[start + i]);
    return isEqual(crcAtByte, attributesAtByte) || isEqual(attributesAtByte, sizeBytes);
  }

  get #mayBeCompacted(): boolean {
    const { config, cleanedEnd } = this.#log.contents;
    return config.compaction !== null || cleanedEnd > this.#task.range.from;
  }

  /**
   * Returns how far a source must have compacted its log. A less compacted copy could bring back a
   * value whose tombstone the other replicas are about to remove
   * (docs/design/compaction.md#tombstones), or an aborted batch that this replica does not know to
   * be aborted (docs/design/compaction.md#markers).
   */
  #requiredCleanedEnd({ batches, nextOffset, isOriginal }: Copy, from: Offset): Offset {
    if (isOriginal || !this.#mayBeCompacted || batches.every(isFiller)) return 0;
    const { cleanedEnd } = this.#log.contents;
    const hasUnresolved = batches.some((batch) => {
      const { isTransactional, isControl } = readBatchHeader(batch, 0);
      return isTransactional && !isControl;
    });
    return Math.max(from < cleanedEnd ? cleanedEnd : 0, hasUnresolved ? nextOffset : 0);
  }
}
