import { assert, type Crc32c, type Millis, viewOf, writeInt64 } from "@sordini/base";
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
import { type RecordContent, RecordWriter, type TextWriterOf } from "./record-writer.ts";

export type { RecordBytes, RecordContent, RecordHeader, TextWriterOf } from "./record-writer.ts";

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

export interface BuilderOptions {
  /** Limits the batch size before compression. The buffer grows on demand. */
  readonly bytesMax: number;
  /** Replaces TextEncoder, which allocates two objects for each string. */
  readonly textWriterOf?: TextWriterOf;
}

/**
 * Builds record batches. It encodes each record directly into a buffer that it reuses from batch to
 * batch, so it allocates nothing per record.
 */
export class BatchBuilder {
  readonly #writer: RecordWriter;
  #count = 0;
  #baseTimestamp: Millis = -1;
  #maxTimestamp: Millis = -1;

  constructor({ bytesMax, textWriterOf }: BuilderOptions) {
    this.#writer = new RecordWriter(Math.min(bytesMax, int32Max), textWriterOf);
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
    const timestampDelta = this.#count === 0 ? 0 : timestamp - this.#baseTimestamp;
    assert(Number.isSafeInteger(timestampDelta), "the timestamps of a batch are too far apart");
    if (!this.#writer.append(content, timestampDelta, this.#count)) return false;
    if (this.#count === 0) this.#baseTimestamp = timestamp;
    this.#maxTimestamp = this.#count === 0 ? timestamp : Math.max(this.#maxTimestamp, timestamp);
    this.#count += 1;
    return true;
  }

  /**
   * Returns the batch in a new buffer, with base offset 0 until the leader assigns the real one.
   * The builder keeps its records until `reset` is called.
   */
  build(options: BuildOptions): Uint8Array {
    const bytes = this.buildInPlace(options);
    return isCompressed(options.compressWith) ? bytes : bytes.slice();
  }

  /**
   * Like `build`, but an uncompressed batch is a view of the builder's buffer. The builder must not
   * be used again while anything can still read that view.
   */
  buildInPlace({ crc32c, compressWith, producer = noProducer }: BuildOptions): Uint8Array {
    assert(this.#count > 0, "an empty batch cannot be produced");
    const { written } = this.#writer;
    const bytes = isCompressed(compressWith) ? compressed(written, compressWith) : written;
    const view = viewOf(bytes);
    writeInt64(view, 0, 0); // This is the base offset.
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

  /** Returns whether `bytes` is a view of the builder's buffer. */
  holds(bytes: Uint8Array): boolean {
    return bytes.buffer === this.#writer.buffer;
  }

  /** Starts the next batch in the same buffer. */
  reset(): void {
    this.#writer.length = batchOverheadBytes;
    this.#count = 0;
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

type CompressWith = NonNullable<BuildOptions["compressWith"]>;

function isCompressed(compressWith: CompressWith | undefined): compressWith is CompressWith {
  return compressWith !== undefined && compressWith.codec !== "none";
}

/** Returns a batch with the compressed records of `plain`, and with space for a header. */
function compressed(plain: Uint8Array, { codec, compression }: CompressWith): Uint8Array {
  const block = compression.compress(codec, plain.subarray(batchOverheadBytes));
  const bytes = new Uint8Array(batchOverheadBytes + block.length);
  bytes.set(block, batchOverheadBytes);
  return bytes;
}
