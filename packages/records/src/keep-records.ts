import {
  ByteReader,
  ByteWriter,
  type Crc32c,
  type Millis,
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
  crcAtByte,
  deleteHorizonBit,
  type LocatedBatch,
  maxTimestampAtByte,
  producerEpochAtByte,
  producerIdAtByte,
  recordCountAtByte,
} from "./header.ts";
import { unpackedBytesMax } from "./limits.ts";

// What compaction leaves of a batch: fewer records, at the offsets that they had, in a header that
// still covers those of all. So nothing moves, and a producer's sequence stays known.

/** Which block do some of the records make? */
export interface KeepQuestion {
  readonly kind: "keep";
  /** 1 for each record that stays, 0 for the others. */
  readonly isKept: Uint8Array;
  /**
   * When its tombstones may go: a batch says it from now on. Null: as before.
   * Invariant: it differs from the time of each record by a safe integer.
   */
  readonly deleteHorizonMs: Millis | null;
}

export interface KeptRecords {
  readonly block: Uint8Array;
  readonly count: number;
  /** Of those that are kept; -1 when there are none. */
  readonly maxTimestamp: Millis;
  /** The one that was asked for, unless the records would be too many bytes with it. */
  readonly deleteHorizonMs: Millis | null;
}

/** Null: none of its records is a tombstone that waits, as far as is known. */
export function deleteHorizonOf({ attributes, baseTimestamp }: BatchHeader): Millis | null {
  return (attributes & deleteHorizonBit) === 0 ? null : baseTimestamp;
}

/** Whether the records are other ones than the producer sent, so that they compare with none. */
export function isCompacted({ attributes, recordCount, lastOffsetDelta }: BatchHeader): boolean {
  return recordCount <= lastOffsetDelta || (attributes & deleteHorizonBit) !== 0;
}

/** Throws MalformedError at a record that does not follow the format. */
export function keepRecords(
  recordBytes: Uint8Array,
  header: BatchHeader,
  {
    question: { isKept, deleteHorizonMs },
    compression,
  }: { readonly question: KeepQuestion; readonly compression: Compression },
): KeptRecords {
  const reader = new ByteReader(recordBytes);
  const writer = new ByteWriter(recordBytes.length);
  let count = 0;
  let maxTimestamp = -1;
  for (let i = 0; i < header.recordCount; i++) {
    const start = reader.position;
    const length = reader.varint();
    const end = reader.position + length;
    if (isKept[i] === 1) {
      const attributes = reader.int8();
      const timestamp = header.baseTimestamp + reader.varlong();
      const rest = recordBytes.subarray(reader.position, end);
      if (deleteHorizonMs === null) writer.raw(recordBytes.subarray(start, end));
      else {
        // Times are written as differences to the base, whose place the horizon takes.
        const deltaBytes = new ByteWriter(10).varlong(timestamp - deleteHorizonMs).written;
        writer.varint(1 + deltaBytes.length + rest.length).int8(attributes);
        writer.raw(deltaBytes).raw(rest);
      }
      count += 1;
      maxTimestamp = Math.max(maxTimestamp, timestamp);
    }
    reader.skip(end - reader.position);
  }
  if (deleteHorizonMs !== null && writer.written.length > unpackedBytesMax) {
    // Nobody would unpack it any more: its tombstones stay.
    const question = { kind: "keep", isKept, deleteHorizonMs: null } as const;
    return keepRecords(recordBytes, header, { question, compression });
  }
  const isPacked = count > 0 && header.compression !== "none";
  const records = writer.written;
  const block = isPacked ? compression.compress(header.compression, records) : records;
  if (count > 0 && header.timestampType === "logAppendTime") maxTimestamp = header.maxTimestamp;
  return { block, count, maxTimestamp, deleteHorizonMs };
}

/** The batch with what `keepRecords` has left of it, in memory of its own. */
export function withKept(
  bytes: Uint8Array,
  { position }: LocatedBatch,
  kept: KeptRecords & { readonly crc32c: Crc32c },
): Uint8Array {
  const { block, count, maxTimestamp, deleteHorizonMs, crc32c } = kept;
  const batch = new Uint8Array(batchOverheadBytes + block.length);
  batch.set(bytes.subarray(position, position + batchOverheadBytes));
  batch.set(block, batchOverheadBytes);
  const view = viewOf(batch);
  let attributes = view.getInt16(attributesAtByte);
  if (count === 0) attributes &= ~(compressionBits | deleteHorizonBit);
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

/** A batch of which no record is left: it names offsets, and its producer's place. */
export function emptied(bytes: Uint8Array, batch: LocatedBatch, crc32c: Crc32c): Uint8Array {
  const nothing = { block: new Uint8Array(0), count: 0, maxTimestamp: -1 };
  return withKept(bytes, batch, { ...nothing, deleteHorizonMs: null, crc32c });
}

/** A copy of one whole batch that names no producer id, epoch or sequence. */
export function withoutProducer(bytes: Uint8Array, crc32c: Crc32c): Uint8Array {
  const batch = new Uint8Array(bytes);
  const view = viewOf(batch);
  writeInt64(view, producerIdAtByte, -1);
  view.setInt16(producerEpochAtByte, -1);
  view.setInt32(baseSequenceAtByte, -1);
  view.setUint32(crcAtByte, crc32c(batch.subarray(attributesAtByte)));
  return batch;
}
