import {
  ByteReader,
  ByteWriter,
  EpochHistory,
  type Millis,
  type Offset,
  utf8Encode,
} from "@sordini/base";
import type { LogId, OffsetRange } from "../types.ts";

/** The durable part of a segment file. */
export interface SegmentState {
  readonly baseOffset: Offset;
  readonly sizeBytes: number;
  /** The largest record timestamp, or -1 if there is none. */
  readonly maxTimestamp: Millis;
  /** The wall-clock time at which the segment was created, or `undatedMs`. */
  readonly createdMs: Millis;
  /**
   * Ties index files to this segment's content. A truncation changes it, which invalidates the old
   * index files. It is 0 if none has been assigned.
   */
  readonly identity: number;
  /**
   * The number of times that the cleaner has rewritten the segment. It is part of the file name.
   */
  readonly generation: number;
  /** True if the file was found shorter than `sizeBytes`. It is not stored. */
  readonly isShort?: boolean;
}

/**
 * The durable state of one log: every byte that it refers to has been synced. Recovery starts from
 * it and replays the journal. It is stored in the checkpoint, and in the journal after a change
 * that cannot be replayed, such as a truncation or a direct sync.
 */
export interface LogState {
  readonly id: LogId;
  readonly logStart: Offset;
  /** The offset after the last record of the last segment. */
  readonly endOffset: Offset;
  readonly epochs: EpochHistory;
  /**
   * The segments in offset order, of which the last is active. An empty list means an empty log at
   * `endOffset`. Each segment begins exactly where the previous one's last batch ends, so that the
   * loss of a segment's end is detectable. Compaction keeps an empty last batch for this purpose.
   */
  readonly segments: readonly SegmentState[];
  /** A truncation that was journaled and may be incomplete. Recovery finishes it. */
  readonly truncation: PendingTruncation | null;
  /**
   * The reason why the log is corrupt, or null. It stays set until the log is removed or repaired.
   */
  readonly corruption: string | null;
  /** The log is compacted below this offset. Losing the value only causes repeated work. */
  readonly cleanedEnd: Offset;
  /** The offsets that `sordini log repair` has dropped. See `LogIntegrity.isSalvaged`. */
  readonly lostRanges?: readonly OffsetRange[];
  /** See `CleanedByAll`. A file in the log's directory stores it. */
  readonly cleanedByAll?: Offset;
}

/**
 * A truncation to `offset`, which is a batch boundary. With `isReset` the log also starts there.
 */
export interface PendingTruncation {
  readonly offset: Offset;
  readonly isReset: boolean;
}

export function emptyLogState(id: LogId, start: Offset): LogState {
  return {
    id,
    logStart: start,
    endOffset: start,
    epochs: EpochHistory.empty,
    segments: [],
    truncation: null,
    corruption: null,
    cleanedEnd: 0,
  };
}

/** Writes the topic id as 22 ASCII characters, followed by the partition number. */
export function writeLogId(writer: ByteWriter, id: LogId): void {
  writer.ascii(id.topicId).int32(id.partition);
}

export function readLogId(reader: ByteReader): LogId {
  return { topicId: reader.string(22), partition: reader.int32() };
}

export function writeLogState(writer: ByteWriter, state: LogState): void {
  writeLogId(writer, state.id);
  writer.int64(state.logStart).int64(state.endOffset);
  writer.uvarint(state.epochs.entries.length);
  for (const { epoch, start } of state.epochs.entries) writer.int32(epoch).int64(start);
  writer.uvarint(state.segments.length);
  for (const segment of state.segments) {
    writer.int64(segment.baseOffset).uint32(segment.sizeBytes);
    writer.int64(segment.maxTimestamp).int64(segment.createdMs).int64(segment.identity);
  }
  const wasCleaned = state.cleanedEnd > 0 || state.segments.some((each) => each.generation > 0);
  const truncationKind = state.truncation === null ? 0 : state.truncation.isReset ? 2 : 1;
  const { lostRanges = [] } = state;
  const flags = (wasCleaned ? cleanedBit : 0) | (lostRanges.length > 0 ? salvagedBit : 0);
  writer.int8(truncationKind | flags).int64(state.truncation?.offset ?? 0);
  const corruption = utf8Encode(state.corruption ?? "");
  writer.uvarint(corruption.length).raw(corruption);
  if (lostRanges.length > 0) writer.uvarint(lostRanges.length);
  for (const { from, to } of lostRanges) writer.int64(from).int64(to);
  if (!wasCleaned) return;
  writer.int64(state.cleanedEnd);
  for (const { generation } of state.segments) writer.uvarint(generation);
}

/** This flag marks a log state that ends with `cleanedEnd` and the segment generations. */
const cleanedBit = 4;
/** This flag marks a log state that has `lostRanges`. */
const salvagedBit = 8;

/** Encodes a log state for the checkpoint. */
export function encodeLogState(state: LogState): Uint8Array {
  const writer = new ByteWriter(128); // This is enough for one segment and two epochs.
  writeLogState(writer, state);
  return writer.written;
}

export function decodeLogState(bytes: Uint8Array): LogState {
  return readLogState(new ByteReader(bytes));
}

export function readLogState(reader: ByteReader): LogState {
  const id = readLogId(reader);
  const logStart = reader.int64();
  const endOffset = reader.int64();
  const epochs = readMany(reader, () => ({ epoch: reader.int32(), start: reader.int64() }));
  const segments = readMany(reader, () => ({
    baseOffset: reader.int64(),
    sizeBytes: reader.uint32(),
    maxTimestamp: reader.int64(),
    createdMs: reader.int64(),
    identity: reader.int64(),
  }));
  const flags = reader.int8();
  const truncationKind = flags & ~(cleanedBit | salvagedBit);
  const truncationOffset = reader.int64();
  const corruption = reader.string(reader.uvarint());
  const readRange = () => ({ from: reader.int64(), to: reader.int64() });
  const losses = (flags & salvagedBit) === 0 ? {} : { lostRanges: readMany(reader, readRange) };
  const wasCleaned = (flags & cleanedBit) !== 0;
  const cleanedEnd = wasCleaned ? reader.int64() : 0;
  return {
    id,
    logStart,
    endOffset,
    epochs: new EpochHistory(epochs),
    segments: segments.map((segment) => ({
      ...segment,
      generation: wasCleaned ? reader.uvarint() : 0,
    })),
    truncation:
      truncationKind === 0 ? null : { offset: truncationOffset, isReset: truncationKind === 2 },
    corruption: corruption === "" ? null : corruption,
    cleanedEnd,
    ...losses,
  };
}

function readMany<T>(reader: ByteReader, readOne: () => T): T[] {
  const count = reader.uvarint();
  const items: T[] = [];
  for (let i = 0; i < count; i++) items.push(readOne());
  return items;
}
