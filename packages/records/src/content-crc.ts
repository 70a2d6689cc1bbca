import { ByteReader, crc32c } from "@sordini/base";
import type { BatchHeader } from "./header.ts";

/** Requests a checksum of the content of a batch's records, excluding their timestamps. */
export interface ContentCrcQuery {
  readonly kind: "content";
}

export interface ContentCrc {
  readonly contentCrc: number;
}

/**
 * Returns the CRC-32C of the offset deltas, keys, values and headers of uncompressed records. It
 * does not change when a producer rebuilds a batch with new timestamps for a retry. Throws
 * MalformedError if a record is malformed.
 */
export function contentCrcOf(recordBytes: Uint8Array, header: BatchHeader): ContentCrc {
  const reader = new ByteReader(recordBytes);
  let contentCrc = 0;
  for (let i = 0; i < header.recordCount; i++) {
    const record = new ByteReader(reader.view(reader.varint()));
    record.int8(); // attributes
    record.varlong(); // timestamp delta
    contentCrc = crc32c(record.view(record.remaining), contentCrc);
  }
  return { contentCrc };
}
