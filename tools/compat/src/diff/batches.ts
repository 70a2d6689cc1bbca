import { crc32c, viewOf } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import {
  attributesAtByte,
  BatchBuilder,
  type CompressionCodec,
  controlTypeOf,
  crcAtByte,
  iterateBatches,
  iterateRecords,
  noProducer,
  type ProducerStamp,
  type RecordContent,
  recordBytesOf,
  wholeBatchesEnd,
} from "@sordini/records";

const minuteMs = 60_000;

/**
 * Record timestamps are relative to this time, one hour ago. A fixed date would eventually fall
 * out of the retention period.
 */
export const baseTimeMs = Date.now() - 60 * minuteMs;

export interface TestRecord extends RecordContent {
  /** Default: `baseTimeMs`. */
  readonly timestamp?: number;
}

export interface BatchOptions {
  readonly codec?: CompressionCodec;
  readonly producer?: ProducerStamp;
  /** Changes the finished batch. The CRC is computed again afterwards. */
  readonly edit?: (batch: DataView) => void;
}

/** Builds one record batch. A string stands for a record with that key and value. */
export function batch(
  records: readonly (string | TestRecord)[],
  { codec = "none", producer = noProducer, edit }: BatchOptions = {},
): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 4 << 20 });
  for (const each of records) {
    const record: TestRecord = typeof each === "string" ? { key: each, value: each } : each;
    builder.append(record, record.timestamp ?? baseTimeMs);
  }
  const compressWith = { codec, compression: nodeCompression };
  const bytes = builder.build({ crc32c, compressWith, producer });
  edit?.(viewOf(bytes));
  viewOf(bytes).setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
  return bytes;
}

/** Describes each complete batch in one line. Clients ignore a partial batch at the end. */
export function describeBatches(bytes: Uint8Array): string[] {
  const complete = bytes.subarray(0, wholeBatchesEnd(bytes));
  return Array.from(iterateBatches(complete), (located) => {
    const { header } = located;
    const limits = { compression: nodeCompression, bytesMax: 4 << 20 };
    const records = iterateRecords(recordBytesOf(complete, located, limits), header);
    const contents = Array.from(records, (record) => {
      const { key, value, timestamp } = record;
      if (header.isControl) return `${controlTypeOf(record)} marker@${describeTime(timestamp)}`;
      return `${describeBytes(key)}=${describeBytes(value)}@${describeTime(timestamp)}`;
    });
    const parts = [`${header.baseOffset}-${header.lastOffset}`, `epoch ${header.leaderEpoch}`];
    if (header.attributes !== 0) parts.push(`attributes ${header.attributes}`);
    if (header.isTransactional) parts.push(`producer epoch ${header.producerEpoch}`);
    if (header.producerId >= 0) parts.push(`sequence ${header.baseSequence}`);
    return [...parts, ...contents].join(" ");
  });
}

/** Shows a time relative to `baseTimeMs`, or as `<now>` if it was read from a node's clock. */
export function describeTime(timeMs: number): string | number {
  if (Math.abs(timeMs - baseTimeMs) < minuteMs) return `<t+${timeMs - baseTimeMs}>`;
  return Math.abs(timeMs - Date.now()) < 30 * minuteMs ? "<now>" : timeMs;
}

function describeBytes(bytes: Uint8Array | null): string {
  if (bytes === null) return "null";
  return bytes.length > 20 ? `<${bytes.length} bytes>` : Buffer.from(bytes).toString();
}
