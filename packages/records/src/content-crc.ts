import { ByteReader, crc32c } from "@sordini/base";
import type { BatchHeader } from "./header.ts";

/** Asks for a checksum of what the records of a batch contain, apart from their timestamps. */
export interface ContentQuestion {
  readonly kind: "content";
}

export interface ContentCrc {
  readonly contentCrc: number;
}

/**
 * The CRC-32C of the offset deltas, keys, values and headers of uncompressed records. It is the
 * same for a retry that its producer built again with new timestamps. Throws MalformedError at a
 * record that does not follow the format.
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
