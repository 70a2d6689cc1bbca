import { ByteReader, crc32c, utf8Decode, viewOf } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import {
  attributesAtByte,
  batchLengthAtByte,
  batchLengthEndsAtByte,
  batchOverheadBytes,
  BatchBuilder,
  controlBit,
  crcAtByte,
  iterateBatches,
  iterateRecords,
  readBatchHeader,
  type RecordContent,
  recordBytesOf,
  recordCountAtByte,
  stampBatch,
} from "@sordini/records";

/** One partition of the fake cluster. All of its batches count as committed. */
export class FakeLog {
  leaderId: number;
  leaderEpoch = 0;
  isr = [0];
  logStart = 0;
  logEnd = 0;
  readonly batches: {
    readonly baseOffset: number;
    readonly nextOffset: number;
    bytes: Uint8Array;
  }[] = [];

  /** By producer id and epoch, the offset of each stored sequence and the next sequence. */
  readonly producers = new Map<
    string,
    { readonly offsets: Map<number, number>; readonly next: number }
  >();

  constructor(leaderId: number) {
    this.leaderId = leaderId;
  }

  /** Appends with duplicate and sequence checks. Returns the offset of the first record. */
  produce(bytes: Uint8Array): number | "OUT_OF_ORDER_SEQUENCE_NUMBER" {
    const { producerId, producerEpoch, baseSequence } = readBatchHeader(bytes, 0);
    if (producerId === -1) return this.append(bytes);
    const name = `${producerId}/${producerEpoch}`;
    const known = this.producers.get(name) ?? { offsets: new Map(), next: baseSequence };
    const stored = known.offsets.get(baseSequence);
    if (stored !== undefined) return stored;
    if (baseSequence !== known.next) return "OUT_OF_ORDER_SEQUENCE_NUMBER";
    known.offsets.set(baseSequence, this.logEnd);
    const first = this.append(bytes);
    this.producers.set(name, { ...known, next: baseSequence + this.logEnd - first });
    return first;
  }

  /** Appends batches without checks. Returns the offset of the first record. */
  append(bytes: Uint8Array): number {
    const first = this.logEnd;
    for (const { position, header } of iterateBatches(bytes)) {
      const copy = bytes.slice(position, position + header.sizeBytes);
      stampBatch(copy, 0, { baseOffset: this.logEnd, leaderEpoch: this.leaderEpoch });
      const nextOffset = this.logEnd + header.lastOffsetDelta + 1;
      this.batches.push({ baseOffset: this.logEnd, nextOffset, bytes: copy });
      this.logEnd = nextOffset;
    }
    return first;
  }

  /** Advances the log start offset and returns it. */
  delete(beforeOffset: number): number {
    this.logStart = Math.max(this.logStart, beforeOffset);
    return this.logStart;
  }

  /** Handles ListOffsets: -1 is latest, -2 is earliest, and anything else is a timestamp. */
  offsetAt(timestampMs: number): { readonly offset: number; readonly timestampMs: number } {
    if (timestampMs === -1) return { offset: this.logEnd, timestampMs: -1 };
    if (timestampMs === -2) return { offset: this.logStart, timestampMs: -1 };
    for (const { bytes, baseOffset } of this.batches) {
      const { maxTimestamp } = readBatchHeader(bytes, 0);
      if (maxTimestamp >= timestampMs) return { offset: baseOffset, timestampMs: maxTimestamp };
    }
    return { offset: -1, timestampMs: -1 };
  }

  /** Values of all records, in order, as text. */
  values(): string[] {
    return this.batches.flatMap(({ bytes }) => {
      const header = readBatchHeader(bytes, 0);
      const decompression = { compression: nodeCompression, bytesMax: 1 << 26 };
      const records = recordBytesOf(bytes, { position: 0, header }, decompression);
      return Array.from(iterateRecords(records, header), ({ value }) =>
        value === null ? "null" : utf8Decode(value),
      );
    });
  }

  /** Appends a transaction marker, which applications never see. */
  writeControl(): void {
    const builder = new BatchBuilder({ bytesMax: 1_000 });
    builder.append({ key: Uint8Array.of(0, 0, 0, 1), value: "" }, 1_000);
    const bytes = builder.build({ crc32c });
    bytes[attributesAtByte + 1] = controlBit;
    viewOf(bytes).setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
    this.append(bytes);
  }

  /**
   * Keeps only the selected records at their original offsets, as compaction does. Empty batches
   * are removed, except for the last one.
   */
  compact(isKept: (offset: number) => boolean): void {
    const last = this.batches.at(-1);
    for (const batch of this.batches.splice(0)) {
      const { recordCount, baseOffset } = readBatchHeader(batch.bytes, 0);
      const parts = [batch.bytes.slice(0, batchOverheadBytes)];
      const reader = new ByteReader(batch.bytes, batchOverheadBytes);
      for (let delta = 0; delta < recordCount; delta++) {
        const start = reader.position;
        reader.skip(reader.varint());
        if (isKept(baseOffset + delta)) parts.push(batch.bytes.slice(start, reader.position));
      }
      if (parts.length === 1 && batch !== last) continue;
      const bytes = new Uint8Array(Buffer.concat(parts));
      const view = viewOf(bytes);
      view.setInt32(batchLengthAtByte, bytes.length - batchLengthEndsAtByte);
      view.setInt32(recordCountAtByte, parts.length - 1);
      view.setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
      this.batches.push({ ...batch, bytes });
    }
  }

  /** Appends the records as one batch with a single timestamp. */
  write(records: readonly RecordContent[], timestampMs = 1_000): void {
    const builder = new BatchBuilder({ bytesMax: 1 << 24 });
    for (const record of records) builder.append(record, timestampMs);
    this.append(builder.build({ crc32c }));
  }
}
