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
import type { RecordName } from "../checkers/history.ts";
import type { Chance } from "../chance.ts";

/** Codecs of which one is drawn for each batch: mostly none, as the rest takes time on a broker. */
export const loadCodecs: readonly CompressionCodec[] = ["none", "none", "none", "gzip", "lz4"];

export interface BatchOptions {
  readonly codec?: CompressionCodec;
  /** Timestamp of the record with the name 0. */
  readonly startMs?: Millis;
  /** Null: none that is idempotent. */
  readonly producer?: {
    readonly id: number;
    readonly epoch: number;
    readonly baseSequence: number;
  };
}

/** The records of `batchOf` without compression, all with the same timestamp. */
export function rebuiltBatchOf(
  names: readonly RecordName[],
  { startMs, producer }: Required<Pick<BatchOptions, "startMs" | "producer">>,
): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1 << 20 });
  for (const name of names) builder.append({ value: `${name}` }, startMs);
  return builder.build({ crc32c, producer });
}

/** One record for each name, whose value is the name in digits. */
export function batchOf(
  names: readonly RecordName[],
  { codec = "none", startMs = 1_000, producer }: BatchOptions = {},
): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1 << 20 });
  for (const name of names) builder.append({ value: `${name}` }, startMs + name);
  const compressWith = { codec, compression: nodeCompression };
  return builder.build({ crc32c, compressWith, ...(producer === undefined ? {} : { producer }) });
}

/** A year: beyond what any topic of the simulator allows. */
const aheadMs = 365 * 24 * 3_600_000;

type Spoil = (view: DataView, bytes: Uint8Array) => void;

const spoils: readonly Spoil[] = [
  (view) => setCount(view, view.getInt32(recordCountAtByte) + 1),
  (view) => setCount(view, 2 ** 31 - 1),
  (_, bytes) => (bytes[offsetDeltaAtByte] = 2 * 5),
  (_, bytes) => (bytes[batchOverheadBytes] = 2 * 60),
  (view) => view.setInt16(attributesAtByte, 1), // gzip that is none
  (view) => view.setInt16(attributesAtByte, 0x20), // a control batch
];

/** Of the first record: after its length, attributes and timestamp delta of one byte each. */
const offsetDeltaAtByte = batchOverheadBytes + 3;

/**
 * A batch that no broker may take, with its CRC in order. `now` is null where a producer may say
 * any time.
 */
export function wildBatch(
  names: readonly RecordName[],
  chance: Chance,
  now: Millis | null,
): Uint8Array {
  const isEarly = chance.isHit(1 / (spoils.length + 1));
  if (isEarly && now !== null) return batchOf(names, { startMs: now + aheadMs });
  const bytes = batchOf(names);
  const view = viewOf(bytes);
  chance.pick(spoils)(view, bytes);
  view.setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
  return bytes;
}

function setCount(view: DataView, count: number): void {
  view.setInt32(recordCountAtByte, count);
  view.setInt32(lastOffsetDeltaAtByte, count - 1);
}
