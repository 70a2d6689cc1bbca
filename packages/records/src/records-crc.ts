import { ByteWriter, crc32c, crc32cOfRest } from "@sordini/base";
import { type BatchHeader, batchOverheadBytes } from "./header.ts";

type CoveredFields = Pick<
  BatchHeader,
  | ("crc" | "sizeBytes" | "attributes" | "lastOffsetDelta" | "baseTimestamp" | "maxTimestamp")
  | ("producerId" | "producerEpoch" | "baseSequence" | "recordCount")
>;

/** One for all calls: a new buffer would cost more than all the rest. */
const scratch = new ByteWriter(40);

/**
 * CRC-32C of a batch's records alone, as they are packed. That of the batch also covers most of its
 * header, which is not the same each time that a producer sends records anew (kafkajs dates them by
 * the clock), nor in the log (LogAppendTime). What follows from the header costs no pass over the
 * records: the batch's own CRC must be right.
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
  return crc32cOfRest(header.crc, { crc: crc32c(covered), followedByBytes });
}
