import { copyIfSmallView, type Crc32c, viewOf } from "@sordini/base";
import {
  attributesAtByte,
  type BatchBuilder,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  codecNumber,
  type CompressionCodec,
} from "@sordini/records";
import { nodeCompression } from "@sordini/compression";
import { compressOffLoop, isCompressedOffLoop } from "../runtime/off-loop.ts";

/** An encoded batch without its sequence number and CRC. It may still be compressing. */
export type EncodedBatch =
  | { readonly bytes: Uint8Array; readonly plain: null }
  | { readonly bytes: Promise<Uint8Array>; readonly plain: Uint8Array };

/**
 * Encodes a batch. An uncompressed one stays in the builder's buffer, unless it fills so little of
 * it that `bufferBytes` would no longer bound the memory. Large gzip and zstd batches are
 * compressed on the thread pool, from a copy, and all others synchronously.
 */
export function encodeBatch(builder: BatchBuilder, codec: CompressionCodec): EncodedBatch {
  if (!isCompressedOffLoop(codec, builder.sizeBytes)) {
    const compressWith = { codec, compression: nodeCompression };
    const bytes = builder.buildInPlace({ crc32c: deferredCrc, compressWith });
    return { bytes: copyIfSmallView(bytes), plain: null };
  }
  const plain = builder.build({ crc32c: deferredCrc });
  const records = plain.subarray(batchOverheadBytes);
  const bytes = compressOffLoop(codec, records).then((block) => assemble(plain, block, codec));
  return { bytes, plain };
}

/** The CRC covers the sequence number, so it is computed when the batch is first sent. */
const deferredCrc: Crc32c = () => 0;

function assemble(plain: Uint8Array, block: Uint8Array, codec: CompressionCodec): Uint8Array {
  const bytes = new Uint8Array(batchOverheadBytes + block.length);
  bytes.set(plain.subarray(0, batchOverheadBytes));
  bytes.set(block, batchOverheadBytes);
  const view = viewOf(bytes);
  view.setInt32(batchLengthAtByte, bytes.length - batchLengthEndsAtByte);
  view.setInt16(attributesAtByte, codecNumber(codec));
  return bytes;
}
