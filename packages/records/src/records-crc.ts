import { ByteWriter, crc32c, crc32cOfSuffix } from "@sordini/base";
import { type BatchHeader, batchOverheadBytes } from "./header.ts";

type CoveredFields = Pick<
  BatchHeader,
  | ("crc" | "sizeBytes" | "attributes" | "lastOffsetDelta" | "baseTimestamp" | "maxTimestamp")
  | ("producerId" | "producerEpoch" | "baseSequence" | "recordCount")
>;

/** All calls share this buffer, because allocating one would cost more than the computation. */
const scratch = new ByteWriter(40);

/**
 * Returns the CRC-32C of the bytes after the batch header. Unlike the batch's own CRC, it does not
 * change when the header's timestamps do, as happens when kafkajs retries or under LogAppendTime.
 * It is derived from the batch's CRC, which must be valid, without reading the records.
 */
export function recordsCrcOf(header: CoveredFields): number {
  scratch.reset();
  const covered = scratch
    .int16(header.attributes)
    .int32(header.lastOffsetDelta)
    .int64(header.baseTimestamp)
    .int64(header.maxTimestamp)
    .int64(header.producerId)
    .int16(header.producerEpoch)
    .int32(header.baseSequence)
    .int32(header.recordCount).written;
  const followedByBytes = header.sizeBytes - batchOverheadBytes;
  return crc32cOfSuffix(header.crc, { crc: crc32c(covered), followedByBytes });
}
