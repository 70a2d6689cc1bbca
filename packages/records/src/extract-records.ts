import { ByteReader, type Crc32c, type Offset } from "@sordini/base";
import type { BatchHeader, LocatedBatch } from "./header.ts";
import { withBlock } from "./recompression.ts";

/** Requests the uncompressed records whose offsets are at least `from` and below `to`. */
export interface ExtractQuery {
  readonly kind: "extract";
  readonly from: Offset;
  readonly to: Offset;
  /** Only the first record may exceed this size. */
  readonly bytesMax: number;
}

export interface ExtractedRecords {
  readonly block: Uint8Array;
  readonly count: number;
  /** The block has all of the requested records below this offset. */
  readonly nextOffset: Offset;
}

/** Runs an ExtractQuery on uncompressed records, and returns a view. Throws MalformedError. */
export function extractRecords(
  recordBytes: Uint8Array,
  header: BatchHeader,
  { from, to, bytesMax }: Omit<ExtractQuery, "kind">,
): ExtractedRecords {
  const reader = new ByteReader(recordBytes);
  let nextOffset = header.nextOffset;
  let start = 0;
  let end = 0;
  let count = 0;
  for (let i = 0; i < header.recordCount; i++) {
    const length = reader.varint();
    const recordEnd = reader.position + length;
    reader.skip(1); // The attributes and the timestamp precede the offset.
    reader.varlong();
    const offset = header.baseOffset + reader.varint();
    if (offset >= to || (count > 0 && recordEnd - start > bytesMax)) {
      nextOffset = offset;
      break;
    }
    reader.skip(recordEnd - reader.position);
    end = recordEnd;
    if (offset < from) start = recordEnd;
    else count += 1;
  }
  return { block: recordBytes.subarray(start, end), count, nextOffset };
}

/** Returns an uncompressed batch with only the extracted records, like a compacted batch. */
export function withExtractedRecords(
  bytes: Uint8Array,
  batch: LocatedBatch,
  { block, count, crc32c }: ExtractedRecords & { readonly crc32c: Crc32c },
): Uint8Array {
  return withBlock(bytes, batch, { block, count, codec: "none", crc32c });
}
