import {
  assert,
  ByteWriter,
  type Crc32c,
  type Millis,
  utf8Encode,
  utf8EncodeInto,
  viewOf,
  writeInt64,
} from "@sordini/base";
import { codecNumber, type Compression, type CompressionCodec } from "./compression.ts";
import {
  attributesAtByte,
  baseSequenceAtByte,
  baseTimestampAtByte,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  crcAtByte,
  lastOffsetDeltaAtByte,
  leaderEpochAtByte,
  magicAtByte,
  maxTimestampAtByte,
  producerEpochAtByte,
  producerIdAtByte,
  recordCountAtByte,
  transactionalBit,
} from "./header.ts";

/**
 * A key or value. Strings are encoded as UTF-8. A null value is a tombstone on a compacted topic.
 */
export type RecordBytes = Uint8Array | string | null;

/** The content of a record to be produced. */
export interface RecordContent {
  readonly key?: RecordBytes | undefined;
  readonly value: RecordBytes;
  readonly headers?: readonly RecordHeader[] | undefined;
}

export interface RecordHeader {
  readonly key: string | Uint8Array;
  readonly value: RecordBytes;
}

/** An idempotent producer's id and epoch, and the sequence number of a batch's first record. */
export interface ProducerStamp {
  readonly id: number;
  readonly epoch: number;
  readonly baseSequence: number;
  /** True if the batch belongs to the producer's open transaction. */
  readonly isTransactional?: boolean;
}

/** The stamp of a producer that is not idempotent. */
export const noProducer: ProducerStamp = { id: -1, epoch: -1, baseSequence: -1 };

export interface BuildOptions {
  readonly crc32c: Crc32c;
  /** By default the batch is not compressed. */
  readonly compressWith?: { readonly codec: CompressionCodec; readonly compression: Compression };
  readonly producer?: ProducerStamp;
}

/**
 * Builds record batches. It encodes each record directly into a buffer that it reuses from batch to
 * batch, so it allocates nothing per record.
 */
export class BatchBuilder {
  readonly #writer: ByteWriter;
  readonly #bytesMax: number;
  #count = 0;
  #baseTimestamp: Millis = -1;
  #maxTimestamp: Millis = -1;

  /** `bytesMax` limits the batch size before compression. The buffer grows on demand. */
  constructor({ bytesMax }: { readonly bytesMax: number }) {
    this.#bytesMax = Math.min(bytesMax, int32Max);
    this.#writer = new ByteWriter(Math.min(bytesMax, initialCapacity));
    this.reset();
  }

  get count(): number {
    return this.#count;
  }

  /** The size that the batch would have if it were built now without compression. */
  get sizeBytes(): number {
    return this.#writer.length;
  }

  /**
   * Adds a record. Returns false, and changes nothing, if the batch would exceed `bytesMax`. If an
   * empty builder returns false, the record is too large for any batch.
   */
  append(content: RecordContent, timestamp: Millis): boolean {
    assert(Number.isSafeInteger(timestamp), "a timestamp is an integer of milliseconds");
    const start = this.#writer.length;
    const timestampDelta = this.#count === 0 ? 0 : timestamp - this.#baseTimestamp;
    const bodySize = 1 + varlongSize(timestampDelta) + varlongSize(this.#count) + sizeOf(content);
    if (start + varlongSize(bodySize) + bodySize > this.#bytesMax) return false;

    this.#writer.varint(bodySize).int8(0).varlong(timestampDelta).varint(this.#count);
    if (!writeContent(this.#writer, content)) {
      this.#writer.truncate(start);
      return this.append(textEncoded(content), timestamp);
    }
    if (this.#count === 0) this.#baseTimestamp = timestamp;
    this.#maxTimestamp = this.#count === 0 ? timestamp : Math.max(this.#maxTimestamp, timestamp);
    this.#count += 1;
    return true;
  }

  /**
   * Returns the batch in a new buffer, with base offset 0 until the leader assigns the real one.
   * The builder keeps its records until `reset` is called.
   */
  build({ crc32c, compressWith, producer = noProducer }: BuildOptions): Uint8Array {
    assert(this.#count > 0, "an empty batch cannot be produced");
    const bytes = this.#copyCompressed(compressWith);
    const view = viewOf(bytes);
    view.setInt32(batchLengthAtByte, bytes.length - batchLengthEndsAtByte);
    view.setInt32(leaderEpochAtByte, -1);
    view.setInt8(magicAtByte, 2);
    view.setInt16(attributesAtByte, codecNumber(compressWith?.codec ?? "none"));
    view.setInt32(lastOffsetDeltaAtByte, this.#count - 1);
    writeInt64(view, baseTimestampAtByte, this.#baseTimestamp);
    writeInt64(view, maxTimestampAtByte, this.#maxTimestamp);
    view.setInt32(recordCountAtByte, this.#count);
    sealBatch(bytes, { stamp: producer, crc32c });
    return bytes;
  }

  /** Starts the next batch in the same buffer. */
  reset(): void {
    this.#writer.reset();
    this.#writer.reserve(batchOverheadBytes).fill(0);
    this.#count = 0;
  }

  #copyCompressed(compressWith: BuildOptions["compressWith"]): Uint8Array {
    if (compressWith === undefined || compressWith.codec === "none")
      return this.#writer.written.slice();
    const records = this.#writer.written.subarray(batchOverheadBytes);
    const block = compressWith.compression.compress(compressWith.codec, records);
    const bytes = new Uint8Array(batchOverheadBytes + block.length);
    bytes.set(block, batchOverheadBytes);
    return bytes;
  }
}

/** Writes the stamp into a batch, in place of any earlier one, and then computes its CRC. */
export function sealBatch(
  bytes: Uint8Array,
  { stamp, crc32c }: { readonly stamp: ProducerStamp; readonly crc32c: Crc32c },
): void {
  const view = viewOf(bytes);
  const attributes = view.getInt16(attributesAtByte) & ~transactionalBit;
  view.setInt16(attributesAtByte, attributes | (stamp.isTransactional ? transactionalBit : 0));
  writeInt64(view, producerIdAtByte, stamp.id);
  view.setInt16(producerEpochAtByte, stamp.epoch);
  view.setInt32(baseSequenceAtByte, stamp.baseSequence);
  view.setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
}

const int32Max = 0x7fff_ffff;
const initialCapacity = 4096;

// A record's length precedes its bytes, but the UTF-8 length of a string is known only after
// encoding it. The builder therefore assumes that strings are ASCII, as most keys and JSON are. If
// one turns out not to be, the builder encodes the strings and writes the record again.

function sizeOf({ key, value, headers }: RecordContent): number {
  let size = sizeOfBytes(key ?? null) + sizeOfBytes(value);
  if (headers === undefined) return size + 1;
  size += varlongSize(headers.length);
  for (const header of headers) size += sizeOfBytes(header.key) + sizeOfBytes(header.value);
  return size;
}

function sizeOfBytes(bytes: RecordBytes): number {
  return bytes === null ? 1 : varlongSize(bytes.length) + bytes.length;
}

/** Returns false if a string is not ASCII. The caller must then discard the partial record. */
function writeContent(writer: ByteWriter, { key, value, headers }: RecordContent): boolean {
  if (!writeBytes(writer, key ?? null) || !writeBytes(writer, value)) return false;
  writer.varint(headers?.length ?? 0);
  if (headers === undefined) return true;
  for (const header of headers) {
    if (!writeBytes(writer, header.key) || !writeBytes(writer, header.value)) return false;
  }
  return true;
}

function writeBytes(writer: ByteWriter, bytes: RecordBytes): boolean {
  writer.varint(bytes?.length ?? -1);
  if (typeof bytes === "string") return writeAscii(writer, bytes);
  if (bytes !== null) writer.raw(bytes);
  return true;
}

/** Up to this length, which covers most headers and many keys, a loop beats TextEncoder. */
const shortTextMax = 24;

function writeAscii(writer: ByteWriter, text: string): boolean {
  if (text.length <= shortTextMax) {
    for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) > 0x7f) return false;
    writer.ascii(text);
    return true;
  }
  const { read, written } = utf8EncodeInto(text, writer.reserve(text.length));
  return read === text.length && written === text.length;
}

function textEncoded({ key, value, headers }: RecordContent): RecordContent {
  return {
    key: encoded(key ?? null),
    value: encoded(value),
    headers: headers?.map((header) => ({
      key: typeof header.key === "string" ? utf8Encode(header.key) : header.key,
      value: encoded(header.value),
    })),
  };
}

function encoded(bytes: RecordBytes): Uint8Array | null {
  return typeof bytes === "string" ? utf8Encode(bytes) : bytes;
}

/** Returns the size of `value` as a zigzag varint, in bytes. */
function varlongSize(value: number): number {
  let rest = value < 0 ? -(value + 1) : value;
  if (rest < 0x40) return 1;
  if (rest < 0x2000) return 2;
  let size = 1;
  for (; rest >= 0x40; size++) rest = Math.floor(rest / 0x80);
  return size;
}
