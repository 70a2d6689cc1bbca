import {
  assert,
  type Crc32c,
  type EpochHistory,
  type Fifo,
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
import { LogDamagedError } from "../errors.ts";
import type { PlacedRun } from "../journal/placed-run.ts";
import { readBytesMax, readBytesMin, readEndsMax } from "../limits.ts";
import { FileError } from "../ports/files.ts";
import type { AppendRun, LogId, ReadRequest, ReadResult } from "../types.ts";
import { batchAt, claimedSize, type ScannedBatch, scanBatches } from "./batch-scan.ts";
import type { Segment } from "./segment.ts";
import type { IndexPoint } from "./sparse-index.ts";

/** A log as far as it is read. */
export interface ReadableLog {
  readonly id: LogId;
  readonly logStart: Offset;
  readonly logEnd: Offset;
  readonly writtenEnd: Offset;
  readonly epochs: EpochHistory;
  /** In offset order; the last one is active. */
  readonly segments: readonly Segment[];
  /** Its newest runs, the oldest first. */
  readonly tail: Fifo<PlacedRun>;
}

/** From memory, without a copy and without an index; undefined when the offset is not there. */
export function readTail(log: ReadableLog, request: ReadRequest): ReadResult | undefined {
  const { offset, bytesMax } = request;
  const end = Math.min(request.end, log.logEnd);
  if (offset >= end) return { runs: [], sizeBytes: 0, nextOffset: offset };
  const first = log.tail.first;
  if (first === undefined || offset < first.baseOffset) return undefined;
  const runs: Uint8Array[] = [];
  let sizeBytes = 0;
  let nextOffset = offset;
  const firstIndex = log.tail.partitionPoint((run) => run.nextOffset > offset);
  for (let index = firstIndex; index < log.tail.length; index++) {
    const run = log.tail.at(index);
    // The first batch comes whole even when it is too large (KIP-74).
    const isStrict = sizeBytes > 0 || request.isStrict === true;
    const rest = { offset: nextOffset, end, bytesMax: bytesMax - sizeBytes, isStrict };
    const taken = takeBatches(run, rest);
    if (taken.bytes.length > 0) runs.push(taken.bytes);
    sizeBytes += taken.bytes.length;
    nextOffset = taken.nextOffset;
    if (taken.isLimited) return { runs, sizeBytes, nextOffset, isLimited: true };
    if (nextOffset < run.nextOffset) break;
  }
  return { runs, sizeBytes, nextOffset };
}

/** Batches in a row; the first begins at or after `baseOffset`. */
type FoundRun = Pick<AppendRun, "bytes" | "baseOffset" | "nextOffset">;

interface Taken {
  readonly bytes: Uint8Array;
  readonly nextOffset: Offset;
  /** The next batch does not fit. */
  readonly isLimited: boolean;
}

/**
 * The batches of `run` from the one that contains `offset`. Unless the request is strict, that is
 * at least one if it begins below `end`.
 */
function takeBatches(run: FoundRun, request: ReadRequest): Taken {
  const { offset, end, bytesMax, isStrict = false } = request;
  const { bytes } = run;
  if (offset <= run.baseOffset && run.nextOffset <= end && bytes.length <= bytesMax) {
    return { bytes, nextOffset: run.nextOffset, isLimited: false };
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

/** Where a batch stands that begins at or after `offset`, at which the one before it ended. */
interface Place {
  readonly segment: Segment;
  readonly position: number;
  readonly offset: Offset;
}

/** A point of the segment that begins at `segmentBase`. */
export interface FarPoint extends IndexPoint {
  readonly segmentBase: Offset;
}

/** What the readers of one directory share. */
export interface SharedByReaders {
  readonly crc32c: Crc32c;
  /** Takes a log out of service, durably, since its files are not what they were. */
  reportDamage(id: LogId, reason: string): void;
}

/** A batch begins with its base offset. */
const offsetBytes = batchLengthAtByte - baseOffsetAtByte;

/** Reads the segment files of one log. */
export class LogReader {
  readonly #shared: SharedByReaders;
  readonly #log: ReadableLog;
  /** Where recent reads ended: a sequential reader goes on there without asking an index. */
  readonly #readEnds = new Map<Offset, Place>();
  /** Truncations until now. */
  #truncations = 0;
  /** How often segments were replaced by cleaned ones. */
  #replacements = 0;

  constructor(shared: SharedByReaders, log: ReadableLog) {
    this.#shared = shared;
    this.#log = log;
  }

  /** Everything known about places in files is void: the log was truncated. */
  forget(): void {
    this.#readEnds.clear();
    this.#truncations++;
  }

  /** Segments were replaced: who reads in one that is gone has to look again. */
  noteReplaced(): void {
    this.#readEnds.clear();
    this.#replacements++;
  }

  /** Where to look for `offset`, for an `expect` in a later life of the process. */
  pointBefore(offset: Offset): FarPoint {
    const segment = this.#segmentOf(offset);
    return { segmentBase: segment.baseOffset, ...segment.pointBefore(offset) };
  }

  /**
   * The next read begins at `offset` and finds it from `point` on: no index has to be made for it,
   * for which a segment is read from its start that was active when the process died. A log that
   * was cut may have got other segments meanwhile, and in a cleaned one batches do not stand where
   * they stood.
   */
  expect(offset: Offset, { segmentBase, ...point }: FarPoint): void {
    const segment = this.#segmentOf(offset);
    if (segment.generation > 0) return;
    const start = { offset: segment.baseOffset, position: 0 };
    const isSame = segmentBase === segment.baseOffset;
    this.#remember({ segment, ...(isSame ? point : start) }, offset);
  }

  async read(request: ReadRequest): Promise<ReadResult> {
    const found = await this.#trusting(request.offset, async () => {
      const { offset } = request;
      const place = await this.#placeOf(offset);
      const result = await this.#readFrom(place, request);
      this.#checkIntact(result);
      // A cleaner's gap, unless a batch that was passed over claims too few offsets.
      const isInGap = result.runs[0] === undefined || baseOffsetAt(result.runs[0], 0) > offset;
      const isTooLarge = result.sizeBytes === 0 && result.isLimited === true;
      if (isInGap && !isTooLarge && place.offset < offset) await this.#walkTo(offset, place);
      return result;
    });
    return found ?? nothing(request);
  }

  /** The place of the batch that contains `offset`, for a truncation: nothing else may cut now. */
  async batchAt(offset: Offset): Promise<Place> {
    const look = async () => this.#walkTo(offset, await this.#placeOf(offset));
    const found = await this.#trusting(offset, look);
    assert(found !== undefined, `the log was cut at ${offset} while a truncation looked there`);
    return found;
  }

  /** Where to begin to look in `segment` for the first timestamp at or above `timestampMs`. */
  async offsetNear(segment: Segment, timestampMs: Millis): Promise<Offset> {
    // One that was replaced meanwhile may have no index any more.
    const look = async () => (segment.exists ? segment.lookupTimestamp(timestampMs) : segment);
    const found = await this.#trusting(segment.baseOffset, look);
    if (found === undefined) return this.#log.logStart;
    return "offset" in found ? found.offset : found.baseOffset;
  }

  /**
   * What `look` finds in the files at `offset`; undefined when that was cut away meanwhile, so that
   * nothing it saw can be told from damage. Whatever looks into files comes through here: damage
   * that is only thrown would be met again and again, and never mended.
   */
  async #trusting<T>(offset: Offset, look: () => Promise<T>): Promise<T | undefined> {
    const truncations = this.#truncations;
    let replacements = this.#replacements;
    let damage: LogDamagedError | undefined;
    for (;;) {
      try {
        const found = await look();
        // What a truncation cut away may have been overwritten while it was read.
        return this.#wasCutSince(truncations) ? undefined : found;
      } catch (error) {
        if (!(error instanceof FileError || error instanceof LogDamagedError)) throw error;
        if (this.#wasCutSince(truncations) || offset < this.#log.logStart) return undefined;
        if (replacements !== this.#replacements) {
          replacements = this.#replacements;
          continue; // what it read in is gone, and the same is elsewhere
        }
        if (error instanceof FileError) throw error;
        damage ??= error;
      }
      // An index is a hint (I45): before the log is to blame, it is made anew.
      if (!this.#segmentOf(offset).distrustIndex()) break;
      this.#readEnds.clear();
    }
    this.#shared.reportDamage(this.#log.id, damage.message);
    throw damage;
  }

  /**
   * Whether there was a truncation since then. Where a read ended that it overtook is forgotten
   * too: by the next read from there, another leader's batches may end before that place.
   */
  #wasCutSince(truncations: number): boolean {
    if (truncations === this.#truncations) return false;
    this.#readEnds.clear();
    return true;
  }

  async #placeOf(offset: Offset): Promise<Place> {
    const known = this.#readEnds.get(offset);
    if (known?.segment.exists === true) return known;
    const segment = this.#segmentOf(offset);
    const point = await segment.lookup(offset);
    return { segment, position: point.position, offset: point.offset };
  }

  #segmentOf(offset: Offset): Segment {
    const segment = this.#log.segments.findLast((each) => each.baseOffset <= offset);
    assert(segment !== undefined, `no segment holds offset ${offset}`);
    return segment;
  }

  /** The first batch that ends behind `offset`, believing no batch on the way without its CRC. */
  async #walkTo(offset: Offset, from: Place): Promise<Place> {
    const { segment } = from;
    for await (const batch of this.#scan(from)) {
      if (batch.nextOffset <= offset) continue;
      const position = batch.position + batch.sizeBytes;
      await this.#checkOrder({ segment, position, offset: batch.nextOffset });
      return { segment, ...batch };
    }
    throw new LogDamagedError(`${segment.path} should hold offset ${offset} and does not`);
  }

  async #readFrom(place: Place, request: ReadRequest): Promise<ReadResult> {
    const wanted = Math.min(Math.max(request.bytesMax, readBytesMin), readBytesMax);
    let bytes = await bytesAt(place, wanted);
    const sizeBytes = claimedSize(bytes);
    const isFirst = place.offset === request.offset;
    if (request.isStrict === true && isFirst && sizeBytes > request.bytesMax) {
      return { ...nothing(request), isLimited: true };
    }
    // As for a reader whose credit ends in the middle of a batch: no more is read again than that.
    const isCut = sizeBytes > bytes.length && sizeBytes <= readBytesMax;
    if (isCut) bytes = await bytesAt(place, sizeBytes + offsetBytes);
    const run = wholeBatches(bytes, place.offset);
    if (run === undefined || run.nextOffset <= request.offset) {
      return this.#readFurtherOn(place, request);
    }
    const end = placeBehind(place, run);
    const behind = bytes.subarray(run.bytes.length);
    await this.#checkOrder(end, behind);
    const taken = takeBatches(run, request);
    const hasNext = taken.nextOffset === run.nextOffset && run.nextOffset < request.end;
    const isNextTooLarge = hasNext && taken.bytes.length + claimedSize(behind) > request.bytesMax;
    return this.#resultOf({ ...taken, isLimited: taken.isLimited || isNextTooLarge }, { run, end });
  }

  /** The batch is further on than one read, or larger. */
  async #readFurtherOn(place: Place, request: ReadRequest): Promise<ReadResult> {
    for await (const batch of this.#scan(place)) {
      if (batch.nextOffset <= request.offset) continue;
      const run = { ...batch, baseOffset: batch.offset };
      const end = placeBehind({ ...place, position: batch.position }, run);
      await this.#checkOrder(end);
      return this.#resultOf(takeBatches(run, request), { run, end });
    }
    throw new LogDamagedError(
      `${place.segment.path} should hold offset ${request.offset} after byte ${place.position}`,
    );
  }

  /** What was taken of a run that ends at `end`; a sequential reader comes back for the rest. */
  #resultOf(
    { bytes, nextOffset, isLimited }: Taken,
    { run, end }: { readonly run: FoundRun; readonly end: Place },
  ): ReadResult {
    const limited = isLimited ? { isLimited } : {};
    if (bytes.length === 0) return { runs: [], sizeBytes: 0, nextOffset, ...limited };
    const left = run.bytes.byteOffset + run.bytes.length - (bytes.byteOffset + bytes.length);
    this.#remember({ ...end, position: end.position - left, offset: nextOffset });
    return { runs: [bytes], sizeBytes: bytes.length, nextOffset, ...limited };
  }

  /**
   * No CRC covers where a batch begins, and it may begin later than the one before it ends. One
   * that claims too late an offset reaches into what stands behind it: the next batch, or another
   * segment. `behind` is what was read of that already.
   */
  async #checkOrder(
    { segment, position, offset }: Place,
    behind: Uint8Array = new Uint8Array(0),
  ): Promise<void> {
    let next = this.#endOf(segment);
    if (position < segment.writtenBytes) {
      const isRead = behind.length >= offsetBytes;
      const head = isRead ? behind : await segment.read({ position, length: offsetBytes });
      const isThere = head.length >= offsetBytes; // unless it was cut away meanwhile
      next = isThere ? Number(viewOf(head).getBigInt64(baseOffsetAtByte)) : -1;
    }
    if (next >= offset) return;
    const what = `claims offsets up to ${offset}, and ${next} follows`;
    throw new LogDamagedError(`${segment.path}: the batch before byte ${position} ${what}`);
  }

  /** Where a segment ends as far as it is written: the next one begins there. */
  #endOf(segment: Segment): Offset {
    const { segments, writtenEnd } = this.#log;
    const next = segments.find(({ baseOffset }) => baseOffset > segment.baseOffset);
    return next?.baseOffset ?? writtenEnd;
  }

  /**
   * Bits may flip at rest (F15). Bytes from memory were checked when they were appended; those from
   * a disk are checked here, before a consumer or a follower is given them: then it is this replica
   * that is replaced, and not every reader that fails. Format and leader epoch stand outside of
   * the CRC, but only one format is ever appended, and the log's own history knows the epoch.
   */
  #checkIntact({ runs }: ReadResult): void {
    for (const run of runs) {
      for (let at = 0; at < run.length; at += batchSizeAt(run, at)) {
        const base = baseOffsetAt(run, at);
        if (!isBatchIntact(run, at, this.#shared.crc32c)) {
          throw new LogDamagedError(`the CRC-32C of the batch at offset ${base} does not match`);
        }
        const format = magicAt(run, at);
        if (format !== 2) {
          throw new LogDamagedError(`the batch at offset ${base} claims format ${format}, not 2`);
        }
        const epoch = leaderEpochAt(run, at);
        const expected = this.#log.epochs.epochOf(nextOffsetAt(run, at) - 1);
        if (epoch === expected) continue;
        const what = `claims leader epoch ${epoch} instead of ${expected}`;
        throw new LogDamagedError(`the batch at offset ${base} ${what}`);
      }
    }
  }

  #scan(place: Place): AsyncGenerator<ScannedBatch, void> {
    return scanBatches(this.#shared, {
      ...place,
      end: place.segment.writtenBytes,
    });
  }

  #remember(place: Place, offset = place.offset): void {
    if (place.position >= place.segment.writtenBytes) return; // the next offset may be elsewhere
    if (this.#readEnds.size >= readEndsMax) {
      const [oldest] = this.#readEnds.keys();
      if (oldest !== undefined) this.#readEnds.delete(oldest);
    }
    this.#readEnds.set(offset, place);
  }
}

function nothing({ offset }: ReadRequest): ReadResult {
  return { runs: [], sizeBytes: 0, nextOffset: offset };
}

/** Reads at a place, up to where its segment is written. */
function bytesAt({ segment, position }: Place, lengthMax: number): Promise<Uint8Array> {
  const length = Math.min(lengthMax, segment.writtenBytes - position);
  return segment.read({ position, length });
}

function placeBehind({ segment, position }: Place, { bytes, nextOffset }: FoundRun): Place {
  return { segment, position: position + bytes.length, offset: nextOffset };
}

/**
 * The leading whole batches of bytes read at a place; undefined when the first is not there whole.
 */
function wholeBatches(bytes: Uint8Array, baseOffset: Offset): FoundRun | undefined {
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
