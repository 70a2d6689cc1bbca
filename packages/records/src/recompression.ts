import { type Crc32c, type Failure, failure, viewOf } from "@sordini/base";
import { codecNumber, type Compression, type CompressionCodec } from "./compression.ts";
import {
  attributesAtByte,
  type BatchHeader,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  compressionBits,
  crcAtByte,
  type LocatedBatch,
  recordCountAtByte,
} from "./header.ts";

// A topic's `compression.type` may require one codec regardless of what the producer used.
// Recompression leaves offsets, timestamps and the producer's sequence numbers unchanged.

export interface TargetCompression {
  readonly codec: CompressionCodec;
  readonly level?: number;
  /** The maximum size of the recompressed batch, including its header. */
  readonly batchBytesMax: number;
}

export function needsRecompression(
  { compression }: Pick<BatchHeader, "compression">,
  target: TargetCompression | undefined,
): target is TargetCompression {
  return target !== undefined && target.codec !== compression;
}

/** Compresses the records. Fails with MESSAGE_TOO_LARGE if the batch would exceed its limit. */
export function recompressRecords(
  recordBytes: Uint8Array,
  { codec, level, batchBytesMax }: TargetCompression,
  compression: Compression,
): Uint8Array | Failure {
  const block = compression.compress(codec, recordBytes, level);
  const sizeBytes = batchOverheadBytes + block.length;
  if (sizeBytes <= batchBytesMax) return block;
  const type = codec === "none" ? "uncompressed" : codec;
  const size = `${sizeBytes} bytes with compression.type=${type}`;
  const message = `The batch has ${size}, but max.message.bytes is ${batchBytesMax}`;
  return failure("MESSAGE_TOO_LARGE", message);
}

/** Returns a copy of the batch whose records are replaced by `block`, compressed with `codec`. */
export function withBlock(
  bytes: Uint8Array,
  { position }: LocatedBatch,
  {
    block,
    codec,
    crc32c,
    count,
  }: { block: Uint8Array; codec: CompressionCodec; crc32c: Crc32c; count?: number },
): Uint8Array {
  const batch = new Uint8Array(batchOverheadBytes + block.length);
  batch.set(bytes.subarray(position, position + batchOverheadBytes));
  batch.set(block, batchOverheadBytes);
  const view = viewOf(batch);
  const others = view.getInt16(attributesAtByte) & ~compressionBits;
  view.setInt32(batchLengthAtByte, batch.length - batchLengthEndsAtByte);
  view.setInt16(attributesAtByte, others | codecNumber(codec));
  if (count !== undefined) view.setInt32(recordCountAtByte, count);
  view.setUint32(crcAtByte, crc32c(batch.subarray(attributesAtByte)));
  return batch;
}
