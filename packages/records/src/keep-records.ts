import {
  allocateBytes,
  ByteReader,
  ByteWriter,
  type Crc32c,
  type Millis,
  recordBatchBytesMax,
  viewOf,
  writeInt64,
} from "@sordini/base";
import type { Compression } from "./compression.ts";
import {
  attributesAtByte,
  type BatchHeader,
  baseSequenceAtByte,
  baseTimestampAtByte,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  compressionBits,
  controlBit,
  crcAtByte,
  deleteHorizonBit,
  type LocatedBatch,
  maxTimestampAtByte,
  producerEpochAtByte,
  producerIdAtByte,
  recordCountAtByte,
  transactionalBit,
} from "./header.ts";

// Compaction removes records from a batch, but keeps their offsets and the header's offset range.
// The producer's last sequence number can therefore still be derived from the header.

/** Requests a copy of a batch's records that contains only some of them. */
export interface KeepQuery {
  readonly kind: "keep";
  /** Has one element per record: 1 to keep it, and 0 to remove it. */
  readonly isKept: Uint8Array;
  /**
   * The delete horizon to store in the batch, or null to leave it unchanged. Its difference from
   * each record's timestamp must be a safe integer.
   */
  readonly deleteHorizonMs: Millis | null;
}

export interface KeptRecords {
  readonly block: Uint8Array;
  readonly count: number;
  /** The largest timestamp of the kept records, or -1 if there are none. */
  readonly maxTimestamp: Millis;
  /** The requested delete horizon, or null if applying it would make the records too large. */
  readonly deleteHorizonMs: Millis | null;
}

/** Returns the time after which the batch's tombstones may be removed, or null if none is set. */
export function deleteHorizonOf({ attributes, baseTimestamp }: BatchHeader): Millis | null {
  return (attributes & deleteHorizonBit) === 0 ? null : baseTimestamp;
}

/** Returns true if the cleaner has changed the records, so that they no longer match a retry. */
export function isCompacted({ attributes, recordCount, lastOffsetDelta }: BatchHeader): boolean {
  return recordCount <= lastOffsetDelta || (attributes & deleteHorizonBit) !== 0;
}

/** Runs a KeepQuery on uncompressed records. Throws MalformedError if a record is malformed. */
export function keepRecords(
  recordBytes: Uint8Array,
  header: BatchHeader,
  {
    query: { isKept, deleteHorizonMs },
    compression,
  }: { readonly query: KeepQuery; readonly compression: Compression },
): KeptRecords {
  const reader = new ByteReader(recordBytes);
  // The kept records move to the front of a copy, which needs no view for each of them.
  const copy = allocateBytes(recordBytes.length);
  copy.set(recordBytes);
  let sizeBytes = 0;
  let count = 0;
  let maxTimestamp = -1;
  for (let i = 0; i < header.recordCount; i++) {
    const start = reader.position;
    const length = reader.varint();
    const end = reader.position + length;
    if (isKept[i] === 1) {
      reader.skip(1); // The attributes are unused.
      maxTimestamp = Math.max(maxTimestamp, header.baseTimestamp + reader.varlong());
      if (sizeBytes < start) copy.copyWithin(sizeBytes, start, end);
      sizeBytes += end - start;
      count += 1;
    }
    reader.skip(end - reader.position);
  }
  let records = copy.subarray(0, sizeBytes);
  if (deleteHorizonMs !== null) records = rebaseTimestamps(records, header, deleteHorizonMs);
  if (deleteHorizonMs !== null && records.length > recordBatchBytesMax) {
    // No reader would decompress a batch this large, so the horizon is not applied and the
    // tombstones are kept.
    const query = { kind: "keep", isKept, deleteHorizonMs: null } as const;
    return keepRecords(recordBytes, header, { query, compression });
  }
  const isCompressed = count > 0 && header.compression !== "none";
  const block = isCompressed ? compression.compress(header.compression, records) : records;
  if (count > 0 && header.timestampType === "logAppendTime") maxTimestamp = header.maxTimestamp;
  return { block, count, maxTimestamp, deleteHorizonMs };
}

/** A delete horizon replaces the base timestamp, so each timestamp delta must be recomputed. */
function rebaseTimestamps(records: Uint8Array, header: BatchHeader, horizonMs: Millis): Uint8Array {
  const reader = new ByteReader(records);
  const writer = new ByteWriter(records.length + varlongBytesMax);
  while (reader.remaining > 0) {
    const length = reader.varint();
    const end = reader.position + length;
    const attributes = reader.int8();
    const delta = header.baseTimestamp + reader.varlong() - horizonMs;
    const rest = reader.view(end - reader.position);
    // The record's length comes first, so the delta is written once only to measure it.
    const start = writer.length;
    const deltaBytes = writer.varlong(delta).length - start;
    writer.length = start;
    writer.varint(1 + deltaBytes + rest.length).int8(attributes);
    writer.varlong(delta).raw(rest);
  }
  return writer.written;
}

const varlongBytesMax = 10;

/** Returns a copy of the batch that contains the result of `keepRecords`. */
export function withKeptRecords(
  bytes: Uint8Array,
  { position }: LocatedBatch,
  kept: KeptRecords & { readonly crc32c: Crc32c },
): Uint8Array {
  const { block, count, maxTimestamp, deleteHorizonMs, crc32c } = kept;
  const batch = allocateBytes(batchOverheadBytes + block.length);
  batch.set(bytes.subarray(position, position + batchOverheadBytes));
  batch.set(block, batchOverheadBytes);
  const view = viewOf(batch);
  let attributes = view.getInt16(attributesAtByte);
  if (count === 0) attributes &= ~compressionBits;
  else if (deleteHorizonMs !== null) {
    attributes |= deleteHorizonBit;
    writeInt64(view, baseTimestampAtByte, deleteHorizonMs);
  }
  view.setInt32(batchLengthAtByte, batch.length - batchLengthEndsAtByte);
  view.setInt16(attributesAtByte, attributes);
  writeInt64(view, maxTimestampAtByte, maxTimestamp);
  view.setInt32(recordCountAtByte, count);
  view.setUint32(crcAtByte, crc32c(batch.subarray(attributesAtByte)));
  return batch;
}

/** Returns a copy of the batch without records. It keeps the offset range and producer fields. */
export function withoutRecords(bytes: Uint8Array, batch: LocatedBatch, crc32c: Crc32c): Uint8Array {
  const nothing = { block: new Uint8Array(0), count: 0, maxTimestamp: -1 };
  return withKeptRecords(bytes, batch, { ...nothing, deleteHorizonMs: null, crc32c });
}

/**
 * Returns a copy of one batch that belongs to no producer, and therefore to no transaction. A
 * control batch must have lost its record first.
 */
export function withoutProducer(bytes: Uint8Array, crc32c: Crc32c): Uint8Array {
  return withHeaderChanged(bytes, crc32c, (view) => {
    writeInt64(view, producerIdAtByte, -1);
    view.setInt16(producerEpochAtByte, -1);
    view.setInt32(baseSequenceAtByte, -1);
    clearAttributes(view, transactionalBit | controlBit);
  });
}

/** Returns a copy of one data batch that is not transactional. It keeps its producer fields. */
export function withoutTransaction(bytes: Uint8Array, crc32c: Crc32c): Uint8Array {
  return withHeaderChanged(bytes, crc32c, (view) => clearAttributes(view, transactionalBit));
}

function withHeaderChanged(
  bytes: Uint8Array,
  crc32c: Crc32c,
  change: (view: DataView) => void,
): Uint8Array {
  const batch = allocateBytes(bytes.length);
  batch.set(bytes);
  const view = viewOf(batch);
  change(view);
  view.setUint32(crcAtByte, crc32c(batch.subarray(attributesAtByte)));
  return batch;
}

function clearAttributes(view: DataView, bits: number): void {
  view.setInt16(attributesAtByte, view.getInt16(attributesAtByte) & ~bits);
}
