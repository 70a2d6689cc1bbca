import { MalformedError } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import { systemCrc32c } from "@sordini/compression/crc";
import {
  batchOverheadBytes,
  isBatchIntact,
  type LocatedBatch,
  recordBytesOf,
} from "@sordini/records";
import { decompressOffLoop, isForOffLoop } from "../runtime/off-loop.ts";

/**
 * Checks a batch's CRC, and returns the bytes of its records. Returns a promise if they are
 * decompressed on the thread pool. Fails with MalformedError, also if they exceed `bytesMax`.
 */
export function decompressBatch(
  bytes: Uint8Array,
  batch: LocatedBatch,
  bytesMax: number,
): Uint8Array | Promise<Uint8Array> {
  const { position, header } = batch;
  if (!isBatchIntact(bytes, position, systemCrc32c)) {
    throw new MalformedError("the CRC-32C does not match");
  }
  const block = bytes.subarray(position + batchOverheadBytes, position + header.sizeBytes);
  const codec = header.compression;
  if (isForOffLoop(codec, block)) return decompressOffLoop(codec, { bytes: block, bytesMax });
  return recordBytesOf(bytes, batch, { compression: nodeCompression, bytesMax });
}
