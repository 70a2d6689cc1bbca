import { crc32c, crc32cOfSuffix, viewOf, writeInt64 } from "@sordini/base";
import { type BatchHeader, batchOverheadBytes } from "./header.ts";

type CoveredFields = Pick<
  BatchHeader,
  | ("crc" | "sizeBytes" | "attributes" | "lastOffsetDelta" | "baseTimestamp" | "maxTimestamp")
  | ("producerId" | "producerEpoch" | "baseSequence" | "recordCount")
>;

/** All calls share this buffer, because allocating one would cost more than the computation. */
const scratch = new Uint8Array(40);
const view = viewOf(scratch);

/**
 * Returns the CRC-32C of the bytes after the batch header. Unlike the batch's own CRC, it does not
 * change when the header's timestamps do, as happens when kafkajs retries or under LogAppendTime.
 * It is derived from the batch's CRC, which must be valid, without reading the records.
 */
export function recordsCrcOf(header: CoveredFields): number {
  view.setInt16(0, header.attributes);
  view.setInt32(2, header.lastOffsetDelta);
  writeInt64(view, 6, header.baseTimestamp);
  writeInt64(view, 14, header.maxTimestamp);
  writeInt64(view, 22, header.producerId);
  view.setInt16(30, header.producerEpoch);
  view.setInt32(32, header.baseSequence);
  view.setInt32(36, header.recordCount);
  const followedByBytes = header.sizeBytes - batchOverheadBytes;
  return crc32cOfSuffix(header.crc, { crc: crc32c(scratch), followedByBytes });
}
