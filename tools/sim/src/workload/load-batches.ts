import { crc32c, type Millis, viewOf } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import {
  attributesAtByte,
  BatchBuilder,
  batchOverheadBytes,
  type CompressionCodec,
  crcAtByte,
  lastOffsetDeltaAtByte,
  recordCountAtByte,
} from "@sordini/records";
import type { Chance } from "@sordini/toolkit/chance";
import type { RecordName } from "@sordini/toolkit/history";

/** The codecs to draw from. Most batches are uncompressed, because the others cost broker time. */
export const loadCodecs: readonly CompressionCodec[] = ["none", "none", "none", "gzip", "lz4"];

export interface BatchOptions {
  readonly codec?: CompressionCodec;
  /** The base timestamp. Each record's name is added to it. */
  readonly startMs?: Millis;
  /** Only set for an idempotent producer. */
  readonly producer?: {
    readonly id: number;
    readonly epoch: number;
    readonly baseSequence: number;
  };
}

/** Builds the records of `batchOf` without compression, all with the same timestamp. */
export function rebuiltBatchOf(
  names: readonly RecordName[],
  { startMs, producer }: Required<Pick<BatchOptions, "startMs" | "producer">>,
): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1 << 20 });
  for (const name of names) builder.append({ value: `${name}` }, startMs);
  return builder.build({ crc32c, producer });
}

/** Builds a batch with one record per name. The value is the name in decimal. */
export function batchOf(
  names: readonly RecordName[],
  { codec = "none", startMs = 1_000, producer }: BatchOptions = {},
): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1 << 20 });
  for (const name of names) builder.append({ value: `${name}` }, startMs + name);
  const compressWith = { codec, compression: nodeCompression };
  return builder.build({ crc32c, compressWith, ...(producer === undefined ? {} : { producer }) });
}

/** A year, which is further in the future than any simulated topic allows. */
const aheadMs = 365 * 24 * 3_600_000;

type Corruption = (view: DataView, bytes: Uint8Array) => void;

const corruptions: readonly Corruption[] = [
  (view) => setCount(view, view.getInt32(recordCountAtByte) + 1),
  (view) => setCount(view, 2 ** 31 - 1),
  (_, bytes) => (bytes[offsetDeltaAtByte] = 2 * 5),
  (_, bytes) => (bytes[batchOverheadBytes] = 2 * 60),
  (view) => view.setInt16(attributesAtByte, 1), // Declares gzip for uncompressed records.
  (view) => view.setInt16(attributesAtByte, 0x20), // Declares a control batch.
];

/** The first record's offset delta follows its length, attributes and timestamp delta. */
const offsetDeltaAtByte = batchOverheadBytes + 3;

/**
 * Builds a batch with a valid CRC that every broker must reject. Pass null for `now` if the topic
 * accepts any timestamp.
 */
export function invalidBatch(
  names: readonly RecordName[],
  chance: Chance,
  now: Millis | null,
): Uint8Array {
  const isInFuture = chance.isHit(1 / (corruptions.length + 1));
  if (isInFuture && now !== null) return batchOf(names, { startMs: now + aheadMs });
  const bytes = batchOf(names);
  const view = viewOf(bytes);
  chance.pick(corruptions)(view, bytes);
  view.setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
  return bytes;
}

function setCount(view: DataView, count: number): void {
  view.setInt32(recordCountAtByte, count);
  view.setInt32(lastOffsetDeltaAtByte, count - 1);
}
