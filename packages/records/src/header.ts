import {
  type Crc32c,
  type Epoch,
  int32At,
  MalformedError,
  type Millis,
  type Offset,
} from "@sordini/base";
import { codecFromNumber, type CompressionCodec } from "./compression.ts";

/** The size of a batch header. */
export const batchOverheadBytes = 61;

/** The position of each header field of a record batch v2, relative to the start of the batch. */
export const baseOffsetAtByte = 0;
export const batchLengthAtByte = 8;
export const leaderEpochAtByte = 12;
export const magicAtByte = 16;
export const crcAtByte = 17;
/** The CRC covers the bytes from here on, so it excludes the base offset and the leader epoch. */
export const attributesAtByte = 21;
export const lastOffsetDeltaAtByte = 23;
export const baseTimestampAtByte = 27;
export const maxTimestampAtByte = 35;
export const producerIdAtByte = 43;
export const producerEpochAtByte = 51;
export const baseSequenceAtByte = 53;
export const recordCountAtByte = 57;

/** `batchLength` counts the bytes that follow it. */
export const batchLengthEndsAtByte = 12;

export const compressionBits = 0b111;
export const logAppendTimeBit = 1 << 3;
export const transactionalBit = 1 << 4;
export const controlBit = 1 << 5;
/** The cleaner sets this bit when the base timestamp holds the delete horizon (KIP-534). */
export const deleteHorizonBit = 1 << 6;
/**
 * The attribute bits that a producer may set. The others belong to the broker or are unassigned.
 */
export const producerAttributeBits = compressionBits | transactionalBit;

/** The header of a record batch v2, with some derived fields. */
export interface BatchHeader {
  readonly baseOffset: Offset;
  /** The number of bytes after the length field. `sizeBytes` is the size of the whole batch. */
  readonly batchLength: number;
  readonly leaderEpoch: Epoch;
  readonly magic: 2;
  /** CRC-32C of the bytes from the attributes to the end of the batch. */
  readonly crc: number;
  readonly attributes: number;
  readonly compression: CompressionCodec;
  readonly timestampType: "createTime" | "logAppendTime";
  readonly isTransactional: boolean;
  readonly isControl: boolean;
  readonly lastOffsetDelta: number;
  readonly baseTimestamp: Millis;
  readonly maxTimestamp: Millis;
  /** The producer id, epoch and base sequence are all -1 if the producer is not idempotent. */
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  /** After compaction this may be less than lastOffsetDelta + 1, and even 0. */
  readonly recordCount: number;

  readonly sizeBytes: number;
  readonly lastOffset: Offset;
  /** The offset after this batch. */
  readonly nextOffset: Offset;
}

/** A batch inside a larger buffer. */
export interface LocatedBatch {
  /** The index of the batch's first byte. */
  readonly position: number;
  readonly header: BatchHeader;
}

/**
 * Parses the header at `position`. The records need not be present. It checks neither the CRC nor
 * the consistency of the fields (see validate.ts).
 *
 * Throws MalformedError if fewer than 61 bytes remain, the magic is not 2, the length is too small,
 * the codec is unknown, or a 64-bit field exceeds 2^53 - 1.
 */
export function readBatchHeader(bytes: Uint8Array, position: number): BatchHeader {
  const compression = checkFormat(bytes, position);
  const sizeBytes = batchSizeAt(bytes, position);
  const attributes = attributesAt(bytes, position);
  const baseOffset = baseOffsetAt(bytes, position);
  const nextOffset = nextOffsetAt(bytes, position);
  return {
    baseOffset,
    batchLength: sizeBytes - batchLengthEndsAtByte,
    leaderEpoch: int32At(bytes, position + leaderEpochAtByte),
    magic: 2,
    crc: crcAt(bytes, position),
    attributes,
    compression,
    timestampType: (attributes & logAppendTimeBit) !== 0 ? "logAppendTime" : "createTime",
    isTransactional: (attributes & transactionalBit) !== 0,
    isControl: (attributes & controlBit) !== 0,
    lastOffsetDelta: int32At(bytes, position + lastOffsetDeltaAtByte),
    baseTimestamp: int64At(bytes, position + baseTimestampAtByte),
    maxTimestamp: maxTimestampAt(bytes, position),
    producerId: producerIdAt(bytes, position),
    producerEpoch: int16At(bytes, position + producerEpochAtByte),
    baseSequence: int32At(bytes, position + baseSequenceAtByte),
    recordCount: int32At(bytes, position + recordCountAtByte),
    sizeBytes,
    lastOffset: nextOffset - 1,
    nextOffset,
  };
}

/** Throws where `readBatchHeader` would, but creates no object. Returns the batch's size. */
export function checkBatchHeader(bytes: Uint8Array, position: number): number {
  checkFormat(bytes, position);
  nextOffsetAt(bytes, position);
  int64At(bytes, position + baseTimestampAtByte);
  maxTimestampAt(bytes, position);
  producerIdAt(bytes, position);
  return batchSizeAt(bytes, position);
}

/** Checks that a whole header of version 2 is present, and returns its codec. */
function checkFormat(bytes: Uint8Array, position: number): CompressionCodec {
  if (bytes.length - position < batchOverheadBytes) {
    throw new MalformedError(
      `a batch header needs ${batchOverheadBytes} bytes at ${position}, of ${bytes.length}`,
    );
  }
  const magic = magicAt(bytes, position);
  if (magic !== 2) throw new MalformedError(`batch at ${position} has magic ${magic}, not 2`);
  const compression = codecFromNumber(codecNumberAt(bytes, position));
  if (compression !== undefined) return compression;
  throw new MalformedError(`batch at ${position} has an unknown compression codec`);
}

// These functions read single fields on hot paths. The caller must ensure that the field is
// present.

/** Returns the size of the whole batch. Throws MalformedError if it is less than a header. */
export function batchSizeAt(bytes: Uint8Array, position: number): number {
  const size = batchLengthEndsAtByte + int32At(bytes, position + batchLengthAtByte);
  if (size < batchOverheadBytes) {
    throw new MalformedError(`batch at ${position} declares ${size} bytes, less than its header`);
  }
  return size;
}

export function baseOffsetAt(bytes: Uint8Array, position: number): Offset {
  return int64At(bytes, position + baseOffsetAtByte);
}

/** Returns the offset that follows the batch at `position`. */
export function nextOffsetAt(bytes: Uint8Array, position: number): Offset {
  const next = baseOffsetAt(bytes, position) + int32At(bytes, position + lastOffsetDeltaAtByte) + 1;
  if (Number.isSafeInteger(next)) return next;
  throw new MalformedError(`batch at ${position} ends at an offset beyond 2^53 - 1`);
}

export function leaderEpochAt(bytes: Uint8Array, position: number): Epoch {
  return int32At(bytes, position + leaderEpochAtByte);
}

export function attributesAt(bytes: Uint8Array, position: number): number {
  return int16At(bytes, position + attributesAtByte);
}

export function producerIdAt(bytes: Uint8Array, position: number): number {
  return int64At(bytes, position + producerIdAtByte);
}

export function maxTimestampAt(bytes: Uint8Array, position: number): Millis {
  return int64At(bytes, position + maxTimestampAtByte);
}

/** Returns the number of records in the batch that starts at `position`. */
export function recordCountAt(bytes: Uint8Array, position: number): number {
  return int32At(bytes, position + recordCountAtByte);
}

export function magicAt(bytes: Uint8Array, position: number): number {
  return ((bytes[position + magicAtByte] as number) << 24) >> 24;
}

/** Returns the CRC that is stored in the header. */
export function crcAt(bytes: Uint8Array, position: number): number {
  return int32At(bytes, position + crcAtByte) >>> 0;
}

/** Returns the number of the compression codec. The numbers 5 to 7 are unassigned. */
export function codecNumberAt(bytes: Uint8Array, position: number): number {
  return (bytes[position + attributesAtByte + 1] as number) & compressionBits;
}

/**
 * Writes the base offset and leader epoch into the batch at `position`. The CRC does not cover
 * these fields, so it stays valid.
 */
export function stampBatch(
  bytes: Uint8Array,
  position: number,
  { baseOffset, leaderEpoch }: { baseOffset: Offset; leaderEpoch: Epoch },
): void {
  setInt32At(bytes, position + baseOffsetAtByte, Math.floor(baseOffset / 0x1_0000_0000));
  setInt32At(bytes, position + baseOffsetAtByte + 4, baseOffset >>> 0);
  setInt32At(bytes, position + leaderEpochAtByte, leaderEpoch);
}

/**
 * Overwrites the batch's max timestamp and recomputes the CRC, which covers that field. The caller
 * must have verified the old CRC.
 */
export function stampMaxTimestamp(
  bytes: Uint8Array,
  position: number,
  { maxTimestamp, crc32c }: { maxTimestamp: Millis; crc32c: Crc32c },
): void {
  const at = position + maxTimestampAtByte;
  setInt32At(bytes, at, Math.floor(maxTimestamp / 0x1_0000_0000));
  setInt32At(bytes, at + 4, maxTimestamp >>> 0);
  const end = position + batchSizeAt(bytes, position);
  const crc = crc32c(bytes.subarray(position + attributesAtByte, end));
  setInt32At(bytes, position + crcAtByte, crc);
}

/** Switches the batch to LogAppendTime, which gives all of its records the time `appendTimeMs`. */
export function stampAppendTime(
  bytes: Uint8Array,
  position: number,
  { appendTimeMs, crc32c }: { appendTimeMs: Millis; crc32c: Crc32c },
): void {
  const lowAttributes = position + attributesAtByte + 1;
  bytes[lowAttributes] = (bytes[lowAttributes] as number) | logAppendTimeBit;
  stampMaxTimestamp(bytes, position, { maxTimestamp: appendTimeMs, crc32c });
}

// These helpers avoid DataView, because creating one costs more than the read itself.

function int16At(bytes: Uint8Array, position: number): number {
  return (((bytes[position] as number) << 24) >> 16) | (bytes[position + 1] as number);
}

function int64At(bytes: Uint8Array, position: number): number {
  const value = int32At(bytes, position) * 0x1_0000_0000 + (int32At(bytes, position + 4) >>> 0);
  if (Number.isSafeInteger(value)) return value;
  throw new MalformedError(`64-bit value at byte ${position} is beyond 2^53 - 1`);
}

function setInt32At(bytes: Uint8Array, position: number, value: number): void {
  bytes[position] = value >>> 24;
  bytes[position + 1] = value >>> 16;
  bytes[position + 2] = value >>> 8;
  bytes[position + 3] = value;
}
