import { type Crc32c, crc32cOfRange, crc32cOfJoined } from "@sordini/base";
import {
  attributesAtByte,
  batchLengthEndsAtByte,
  batchSizeAt,
  crcAt,
  type LocatedBatch,
  readBatchHeader,
} from "./header.ts";

/**
 * Yields the complete batches in `bytes`. A truncated last batch ends the iteration without an
 * error, because both a Kafka fetch and a crash can truncate a batch at any byte. CRCs are not
 * checked. Throws MalformedError at a header that `readBatchHeader` rejects.
 */
export function* iterateBatches(bytes: Uint8Array, start = 0): Generator<LocatedBatch, void> {
  let position = start;
  while (holdsWholeBatch(bytes, position)) {
    const header = readBatchHeader(bytes, position);
    yield { position, header };
    position += header.sizeBytes;
  }
}

/**
 * Returns the position after the last complete batch. Throws MalformedError at an invalid length.
 */
export function wholeBatchesEnd(bytes: Uint8Array, start = 0): number {
  let position = start;
  while (holdsWholeBatch(bytes, position)) position += batchSizeAt(bytes, position);
  return position;
}

/** Returns true if the batch at `position`, which must be complete, has a valid CRC. */
export function isBatchIntact(bytes: Uint8Array, position: number, crc32c: Crc32c): boolean {
  const end = position + batchSizeAt(bytes, position);
  return crc32c(bytes.subarray(position + attributesAtByte, end)) === crcAt(bytes, position);
}

/**
 * Predicts `crc32c(batch, seed)` for the batch at `position`, assuming that it is intact. This
 * reads only the first 21 bytes, which end with the stored CRC of all the other bytes.
 *
 * To verify many batches at once, pass each result as the seed for the next batch. Then compare the
 * last result with one call of `crc32c` over all of them.
 *
 * That always detects a single batch with an invalid CRC. The errors of several batches cancel out
 * with a probability of 2^-32. A client could arrange that on purpose, so check the batches that
 * clients send with `isBatchIntact`.
 */
export function expectedCrcAfter(bytes: Uint8Array, position: number, seed: number): number {
  const crc = crc32cOfRange(bytes, { start: position, end: position + attributesAtByte, seed });
  const followedByBytes = batchSizeAt(bytes, position) - attributesAtByte;
  return crc32cOfJoined({ crc, followedByBytes }, crcAt(bytes, position));
}

function holdsWholeBatch(bytes: Uint8Array, position: number): boolean {
  const remaining = bytes.length - position;
  return remaining >= batchLengthEndsAtByte && remaining >= batchSizeAt(bytes, position);
}
