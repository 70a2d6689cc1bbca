import { ByteReader, ByteWriter, type Crc32c, isTooLargeToParse, type Offset } from "@sordini/base";
import type { BatchHeader, LocatedBatch } from "./header.ts";
import { withBlock } from "./recompression.ts";
import { RecordView } from "./records.ts";

/** Requests the uncompressed records whose offsets are at least `from` and below `to`. */
export interface ExtractQuery {
  readonly kind: "extract";
  readonly from: Offset;
  readonly to: Offset;
  /** Only the first record may exceed this size. */
  readonly bytesMax: number;
  /**
   * If set, a record that exceeds `bytesMax` loses its key and value if they are too large to
   * parse, and its headers if they exceed `headersBytesMax`.
   */
  readonly omit?: { readonly headersBytesMax: number } | undefined;
}

export interface ExtractedRecords {
  readonly block: Uint8Array;
  readonly count: number;
  /** The block has all of the requested records below this offset. */
  readonly nextOffset: Offset;
  /** The size of the key and the value that the block's only record has lost. */
  readonly omittedBytes?: number;
}

/** Runs an ExtractQuery on uncompressed records, and returns a view. Throws MalformedError. */
export function extractRecords(
  recordBytes: Uint8Array,
  header: BatchHeader,
  { from, to, bytesMax, omit }: Omit<ExtractQuery, "kind">,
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
  const block = recordBytes.subarray(start, end);
  if (omit === undefined || block.length <= bytesMax) return { block, count, nextOffset };
  return { ...withoutLargeContent(block, header, omit.headersBytesMax), count, nextOffset };
}

function withoutLargeContent(record: Uint8Array, header: BatchHeader, headersBytesMax: number) {
  const { key, value, offset, timestamp, headersSizeBytes } = new RecordView(
    new ByteReader(record),
    header,
  );
  const sizeBytes = (key?.length ?? 0) + (value?.length ?? 0);
  const omittedBytes = isTooLargeToParse(sizeBytes) ? sizeBytes : 0;
  // With LogAppendTime, readers ignore the timestamp of each record.
  const delta = header.timestampType === "logAppendTime" ? 0 : timestamp - header.baseTimestamp;
  const body = new ByteWriter()
    .int8(0)
    .varlong(delta)
    .varint(offset - header.baseOffset);
  for (const field of [key, value]) {
    if (field === null || omittedBytes > 0) body.varint(-1);
    else body.varint(field.length).raw(field);
  }
  if (headersSizeBytes > headersBytesMax) body.varint(0);
  else body.raw(record.subarray(-headersSizeBytes));
  return { block: new ByteWriter().varint(body.length).raw(body.written).written, omittedBytes };
}

/** Returns an uncompressed batch with only the extracted records, like a compacted batch. */
export function withExtractedRecords(
  bytes: Uint8Array,
  batch: LocatedBatch,
  { block, count, crc32c }: ExtractedRecords & { readonly crc32c: Crc32c },
): Uint8Array {
  return withBlock(bytes, batch, { block, count, codec: "none", crc32c });
}
