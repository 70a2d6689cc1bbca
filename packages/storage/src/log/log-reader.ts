import {
  assert,
  chunkBytesMax,
  type Crc32c,
  type Millis,
  type Offset,
  viewOf,
} from "@sordini/base";
import {
  baseOffsetAt,
  baseOffsetAtByte,
  batchLengthAtByte,
  batchSizeAt,
  isBatchIntact,
  leaderEpochAt,
  magicAt,
  nextOffsetAt,
} from "@sordini/records";
import { LogCorruptError } from "../errors.ts";
import { ioBytesMin, readEndsMax } from "../limits.ts";
import type { RecordSet, ReadRequest, ReadResult } from "../types.ts";
import { batchAt, claimedSize, type ScannedBatch, scanBatches } from "./batch-scan.ts";
import type { LogContents } from "./log-contents.ts";
import type { LogView } from "./log-views.ts";
import type { Segment } from "./segment.ts";
import type { IndexPoint } from "./sparse-index.ts";

/** Reads from memory, without a copy. Returns undefined if the tail does not hold the offset. */
export function readTail(
  log: Pick<LogContents, "logEnd" | "tail">,
  request: ReadRequest,
): ReadResult | undefined {
  const { offset, bytesMax } = request;
  const end = Math.min(request.end, log.logEnd);
  if (offset >= end) return { recordSets: [], sizeBytes: 0, nextOffset: offset };
  const first = log.tail.first;
  if (first === undefined || offset < first.baseOffset) return undefined;
  const recordSets: Uint8Array[] = [];
  let sizeBytes = 0;
  let nextOffset = offset;
  const firstIndex = log.tail.partitionPoint((recordSet) => recordSet.nextOffset > offset);
  for (let index = firstIndex; index < log.tail.length; index++) {
    const recordSet = log.tail.at(index);
    // The first batch is returned even if it exceeds the limit (KIP-74).
    const isStrict = sizeBytes > 0 || request.isStrict === true;
    const rest = { offset: nextOffset, end, bytesMax: bytesMax - sizeBytes, isStrict };
    const taken = takeBatches(recordSet, rest);
    if (taken.bytes.length > 0) recordSets.push(taken.bytes);
    sizeBytes += taken.bytes.length;
    nextOffset = taken.nextOffset;
    if (taken.isLimited) return { recordSets, sizeBytes, nextOffset, isLimited: true };
    if (nextOffset < recordSet.nextOffset) break;
  }
  return { recordSets, sizeBytes, nextOffset };
}

/** Consecutive batches, of which the first starts at or after `baseOffset`. */
type ReadRecordSet = Pick<RecordSet, "bytes" | "baseOffset" | "nextOffset">;

interface Taken {
  readonly bytes: Uint8Array;
  readonly nextOffset: Offset;
  /** True if the next batch does not fit. */
  readonly isLimited: boolean;
}

/**
 * Returns the batches from the one that contains `offset`, up to the request's limits. Unless the
 * request is strict, it returns at least one batch, provided that it starts below `end`.
 */
function takeBatches(recordSet: ReadRecordSet, request: ReadRequest): Taken {
  const { offset, end, bytesMax, isStrict = false } = request;
  const { bytes } = recordSet;
  if (offset <= recordSet.baseOffset && recordSet.nextOffset <= end && bytes.length <= bytesMax) {
    return { bytes, nextOffset: recordSet.nextOffset, isLimited: false };
  }
  let start = 0;
  while (start < bytes.length && nextOffsetAt(bytes, start) <= offset) {
    start += batchSizeAt(bytes, start);
  }
  let at = start;
  let nextOffset = offset;
  while (at < bytes.length && baseOffsetAt(bytes, at) < end) {
    const size = batchSizeAt(bytes, at);
    if ((isStrict || at > start) && at + size - start > bytesMax) {
      return { bytes: bytes.subarray(start, at), nextOffset, isLimited: true };
    }
    nextOffset = nextOffsetAt(bytes, at);
    at += size;
  }
  return { bytes: bytes.subarray(start, at), nextOffset, isLimited: false };
}

/** The file position of a batch. The previous batch ended at `offset`; this one may begin later. */
export interface BatchLocation {
  readonly segment: Segment;
  readonly position: number;
  readonly offset: Offset;
}

/** An index point in the segment with base offset `segmentBase`. */
export interface SegmentIndexPoint extends IndexPoint {
  readonly segmentBase: Offset;
}

/** The size of the base offset, which is a batch's first field. */
const offsetBytes = batchLengthAtByte - baseOffsetAtByte;

/**
 * Reads and validates the segment files of one log. Every read uses a pinned view, whose files
 * cannot be replaced or truncated meanwhile. A file that disagrees with the view is corrupt.
 */
export class LogReader {
  readonly #ports: { readonly crc32c: Crc32c };
  readonly #contents: LogContents;
  readonly #onCorrupt: () => void;
  /** Where recent reads ended. A sequential reader continues there without an index lookup. */
  readonly #readEnds = new Map<Offset, BatchLocation>();

  constructor(ports: { readonly crc32c: Crc32c }, contents: LogContents, onCorrupt: () => void) {
    this.#ports = ports;
    this.#contents = contents;
    this.#onCorrupt = onCorrupt;
  }

  /**
   * Forgets where reads ended, because other batches may take those positions after a truncation.
   */
  forgetPositions(): void {
    this.#readEnds.clear();
  }

  /**
   * Returns where to start searching for `offset`. A snapshot stores this for use after a restart.
   */
  pointBefore(offset: Offset): SegmentIndexPoint {
    const segment = segmentOf(this.#contents.segments.all, offset);
    return { segmentBase: segment.baseOffset, ...segment.pointBefore(offset) };
  }

  /**
   * Lets the next read at `offset` start from `point`, which saves rebuilding the index of a
   * segment that was active when the process died. The point is ignored if a truncation has since
   * put the offset into another segment, or if the cleaner has rewritten the segment.
   */
  hintPosition(offset: Offset, { segmentBase, ...point }: SegmentIndexPoint): void {
    const segment = segmentOf(this.#contents.segments.all, offset);
    if (segment.generation > 0) return;
    const start = { offset: segment.baseOffset, position: 0 };
    const isSame = segmentBase === segment.baseOffset;
    this.#remember({ segment, ...(isSame ? point : start) }, offset);
  }

  /** See `PartitionLog.read`. The result is empty if the view does not hold the offset. */
  async read(view: LogView, wanted: ReadRequest): Promise<ReadResult> {
    const { offset } = wanted;
    if (offset < view.logStart) return { recordSets: [], sizeBytes: 0, nextOffset: offset };
    const request = { ...wanted, end: Math.min(wanted.end, view.logEnd) };
    const fromMemory = readTail(this.#contents, request);
    if (fromMemory !== undefined) return fromMemory;
    const segment = segmentOf(view.segments, offset);
    return this.#detectingCorruption(segment, async () => {
      const location = await this.#startOfSearch(segment, offset);
      const result = await this.#readFrom(view, location, request);
      this.#checkIntact(view, result);
      // A log may have gaps, but one also appears if a skipped batch has a corrupt
      // header that declares too few offsets. `#walkTo` tells the two apart by checking CRCs.
      const isInGap =
        result.recordSets[0] === undefined || baseOffsetAt(result.recordSets[0], 0) > offset;
      const isTooLarge = result.sizeBytes === 0 && result.isLimited === true;
      if (isInGap && !isTooLarge && location.offset < offset)
        await this.#walkTo(view, offset, location);
      return result;
    });
  }

  /** Returns the location of the batch that contains `offset`. */
  locateBatch(view: LogView, offset: Offset): Promise<BatchLocation> {
    const segment = segmentOf(view.segments, offset);
    return this.#detectingCorruption(segment, async () =>
      this.#walkTo(view, offset, await this.#startOfSearch(segment, offset)),
    );
  }

  /** Returns the offset from which to search a pinned segment for `timestampMs` or a later time. */
  async offsetNear(segment: Segment, timestampMs: Millis): Promise<Offset> {
    const lookUp = () => segment.lookupTimestamp(timestampMs);
    return (await this.#detectingCorruption(segment, lookUp)).offset;
  }

  /**
   * Runs `read`, and reports the segment if it rejects with LogCorruptError. Every segment
   * read goes through here, because corruption that is thrown but not reported would never be
   * repaired.
   */
  async #detectingCorruption<T>(segment: Segment, read: () => Promise<T>): Promise<T> {
    let corruption: LogCorruptError | undefined;
    for (;;) {
      try {
        return await read();
      } catch (error) {
        if (!(error instanceof LogCorruptError)) throw error;
        corruption ??= error;
      }
      // An index is only a hint (I45), so it is rebuilt once before the segment is blamed.
      if (!segment.distrustIndex()) break;
      this.#readEnds.clear();
    }
    // Corruption in a segment that has already been removed from the log is irrelevant.
    if (this.#contents.segments.all.includes(segment)) {
      segment.noteFailedRead(corruption.message);
      this.#onCorrupt();
    }
    throw corruption;
  }

  async #startOfSearch(segment: Segment, offset: Offset): Promise<BatchLocation> {
    const known = this.#readEnds.get(offset);
    if (known?.segment === segment) return known;
    const point = await segment.lookup(offset);
    return { segment, position: point.position, offset: point.offset };
  }

  /** Finds the first batch that ends after `offset`, and checks the CRC of each one on the way. */
  async #walkTo(view: LogView, offset: Offset, from: BatchLocation): Promise<BatchLocation> {
    const { segment } = from;
    for await (const batch of this.#scan(from)) {
      if (batch.nextOffset <= offset) continue;
      const position = batch.position + batch.sizeBytes;
      await this.#checkOrder(view, { segment, position, offset: batch.nextOffset });
      return { segment, ...batch };
    }
    throw new LogCorruptError(`${segment.path} lacks the expected offset ${offset}`);
  }

  async #readFrom(
    view: LogView,
    location: BatchLocation,
    request: ReadRequest,
  ): Promise<ReadResult> {
    const wanted = Math.min(Math.max(request.bytesMax, ioBytesMin), chunkBytesMax);
    let bytes = await bytesAt(location, wanted);
    const sizeBytes = claimedSize(bytes);
    const isFirst = location.offset === request.offset;
    if (request.isStrict === true && isFirst && sizeBytes > request.bytesMax) {
      return { recordSets: [], sizeBytes: 0, nextOffset: request.offset, isLimited: true };
    }
    // If the first batch is larger than the request, exactly that batch is read again.
    const isPartial = sizeBytes > bytes.length && sizeBytes <= chunkBytesMax;
    if (isPartial) bytes = await bytesAt(location, sizeBytes + offsetBytes);
    const recordSet = wholeBatches(bytes, location.offset);
    if (recordSet === undefined || recordSet.nextOffset <= request.offset) {
      return this.#readFurtherOn(view, location, request);
    }
    const end = locationAfter(location, recordSet);
    const following = bytes.subarray(recordSet.bytes.length);
    await this.#checkOrder(view, end, following);
    const taken = takeBatches(recordSet, request);
    const hasNext = taken.nextOffset === recordSet.nextOffset && recordSet.nextOffset < request.end;
    const isNextTooLarge =
      hasNext && taken.bytes.length + claimedSize(following) > request.bytesMax;
    return this.#resultOf(
      { ...taken, isLimited: taken.isLimited || isNextTooLarge },
      { recordSet, end },
    );
  }

  /** Handles a batch that is larger than one read, or lies beyond the range of one. */
  async #readFurtherOn(
    view: LogView,
    location: BatchLocation,
    request: ReadRequest,
  ): Promise<ReadResult> {
    for await (const batch of this.#scan(location)) {
      if (batch.nextOffset <= request.offset) continue;
      const recordSet = { ...batch, baseOffset: batch.offset };
      const end = locationAfter({ ...location, position: batch.position }, recordSet);
      await this.#checkOrder(view, end);
      return this.#resultOf(takeBatches(recordSet, request), { recordSet, end });
    }
    const { segment, position } = location;
    throw new LogCorruptError(
      `${segment.path} lacks the expected offset ${request.offset} after byte ${position}`,
    );
  }

  /**
   * Builds the result, and remembers the position of the next batch. `end` is where the read ended.
   */
  #resultOf(
    { bytes, nextOffset, isLimited }: Taken,
    { recordSet, end }: { readonly recordSet: ReadRecordSet; readonly end: BatchLocation },
  ): ReadResult {
    const limited = isLimited ? { isLimited } : {};
    if (bytes.length === 0) return { recordSets: [], sizeBytes: 0, nextOffset, ...limited };
    const left =
      recordSet.bytes.byteOffset + recordSet.bytes.length - (bytes.byteOffset + bytes.length);
    this.#remember({ ...end, position: end.position - left, offset: nextOffset });
    return { recordSets: [bytes], sizeBytes: bytes.length, nextOffset, ...limited };
  }

  /**
   * Checks that the next batch or segment starts at or after `offset`. No CRC covers a batch's base
   * offset, but the cleaner leaves no gaps, so a base offset that is too high causes such an
   * overlap. `following` holds the bytes after the batch that were already read.
   */
  async #checkOrder(
    view: LogView,
    { segment, position, offset }: BatchLocation,
    following: Uint8Array = new Uint8Array(0),
  ): Promise<void> {
    let next = this.#endOf(view, segment);
    if (position < segment.writtenBytes) {
      const isRead = following.length >= offsetBytes;
      const head = isRead ? following : await segment.read({ position, length: offsetBytes });
      const isComplete = head.length >= offsetBytes;
      next = isComplete ? Number(viewOf(head).getBigInt64(baseOffsetAtByte)) : -1;
    }
    if (next >= offset) return;
    const problem = `ends at offset ${offset}, but the next starts at ${next}`;
    throw new LogCorruptError(`${segment.path}: the batch before byte ${position} ${problem}`);
  }

  /** Returns the offset after the last batch that was written to `segment`. */
  #endOf(view: LogView, segment: Segment): Offset {
    const { segments, writtenEnd } = this.#contents;
    const isLater = ({ baseOffset }: Segment) => baseOffset > segment.baseOffset;
    // The last segment of the view may have been rolled since the view was pinned.
    const next = view.segments.find(isLater) ?? segments.all.find(isLater);
    return next?.baseOffset ?? writtenEnd;
  }

  /**
   * Validates batches from disk before a consumer or follower receives them. If bits have flipped
   * (F15), the read fails, and the broker repairs the range from another replica. The CRC
   * covers neither the magic byte nor the leader epoch, so the magic must be 2 and the epoch must
   * match the epoch history.
   */
  #checkIntact({ epochs }: LogView, { recordSets }: ReadResult): void {
    for (const recordSet of recordSets) {
      for (let at = 0; at < recordSet.length; at += batchSizeAt(recordSet, at)) {
        const base = baseOffsetAt(recordSet, at);
        if (!isBatchIntact(recordSet, at, this.#ports.crc32c)) {
          throw new LogCorruptError(`the CRC-32C of the batch at offset ${base} does not match`);
        }
        const format = magicAt(recordSet, at);
        if (format !== 2) {
          throw new LogCorruptError(`the batch at offset ${base} has magic ${format}, not 2`);
        }
        const epoch = leaderEpochAt(recordSet, at);
        const expected = epochs.epochOf(nextOffsetAt(recordSet, at) - 1);
        if (epoch === expected) continue;
        const problem = `has leader epoch ${epoch} instead of ${expected}`;
        throw new LogCorruptError(`the batch at offset ${base} ${problem}`);
      }
    }
  }

  #scan(location: BatchLocation): AsyncGenerator<ScannedBatch, void> {
    return scanBatches(this.#ports, { ...location, end: location.segment.writtenBytes });
  }

  #remember(location: BatchLocation, offset = location.offset): void {
    // The next batch may be appended to another segment.
    if (location.position >= location.segment.writtenBytes) return;
    if (this.#readEnds.size >= readEndsMax) {
      const [oldest] = this.#readEnds.keys();
      if (oldest !== undefined) this.#readEnds.delete(oldest);
    }
    this.#readEnds.set(offset, location);
  }
}

function segmentOf(segments: readonly Segment[], offset: Offset): Segment {
  const segment = segments.findLast((each) => each.baseOffset <= offset);
  assert(segment !== undefined, `no segment holds offset ${offset}`);
  return segment;
}

/** Reads up to `lengthMax` bytes at a location, but not beyond the written part of its segment. */
function bytesAt({ segment, position }: BatchLocation, lengthMax: number): Promise<Uint8Array> {
  const length = Math.min(lengthMax, segment.writtenBytes - position);
  return segment.read({ position, length });
}

function locationAfter(
  { segment, position }: BatchLocation,
  { bytes, nextOffset }: ReadRecordSet,
): BatchLocation {
  return { segment, position: position + bytes.length, offset: nextOffset };
}

/** Returns the complete batches at the start of `bytes`, or undefined if there is none. */
function wholeBatches(bytes: Uint8Array, baseOffset: Offset): ReadRecordSet | undefined {
  let end = 0;
  let nextOffset = baseOffset;
  for (;;) {
    const batch = batchAt(bytes, { at: end, offset: nextOffset });
    if (batch === undefined) break;
    end += batch.sizeBytes;
    nextOffset = batch.nextOffset;
  }
  return end === 0 ? undefined : { bytes: bytes.subarray(0, end), baseOffset, nextOffset };
}
