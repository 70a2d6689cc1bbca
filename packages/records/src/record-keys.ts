import { ByteReader, MalformedError, type Millis } from "@sordini/base";
import { type BatchHeader } from "./header.ts";
import { type HashSecret, hashKey, hashWords } from "./key-hash.ts";
import { recordBytesMin } from "./limits.ts";

/** Requests the hashed keys of a batch's records. */
export interface KeysQuery {
  readonly kind: "keys";
  readonly secret: HashSecret;
}

/** How compaction classifies a record. */
export const recordKinds = { value: 0, tombstone: 1, keyless: 2 } as const;

/** The keys of one batch, as parallel arrays in record order. */
export interface RecordKeys {
  readonly count: number;
  /** Holds `hashWords` words per record. */
  readonly hashes: Uint32Array;
  readonly offsetDeltas: Int32Array;
  /** Holds one of `recordKinds` per record. */
  readonly kinds: Uint8Array;
  /** The earliest timestamp, or Infinity if there are no records. */
  readonly minTimestamp: Millis;
}

/** Hashes the keys of uncompressed records. Throws MalformedError if a record is malformed. */
export function keysOf(
  recordBytes: Uint8Array,
  { recordCount: count, lastOffsetDelta, baseTimestamp }: BatchHeader,
  secret: HashSecret,
): RecordKeys {
  if (count < 0 || count > recordBytes.length / recordBytesMin) {
    throw new MalformedError(`${count} records in ${recordBytes.length} bytes`);
  }
  const hashes = new Uint32Array(count * hashWords);
  const offsetDeltas = new Int32Array(count);
  const kinds = new Uint8Array(count);
  const reader = new ByteReader(recordBytes);
  let previousDelta = -1;
  let minTimestamp = Number.POSITIVE_INFINITY;
  for (let i = 0; i < count; i++) {
    const length = reader.varint();
    const next = reader.position + length;
    reader.skip(1); // attributes
    minTimestamp = Math.min(minTimestamp, baseTimestamp + reader.varlong());
    const offsetDelta = reader.varint();
    if (offsetDelta <= previousDelta || offsetDelta > lastOffsetDelta) {
      throw new MalformedError(
        `offset delta ${offsetDelta} after ${previousDelta} of ${lastOffsetDelta}`,
      );
    }
    previousDelta = offsetDelta;
    offsetDeltas[i] = offsetDelta;
    const keyLength = reader.varint();
    const start = reader.position;
    if (keyLength > 0) reader.skip(keyLength);
    if (keyLength < 0) kinds[i] = recordKinds.keyless;
    else {
      const end = start + keyLength;
      hashKey(recordBytes, { start, end }, { secret, into: hashes, at: i * hashWords });
      if (reader.varint() < 0) kinds[i] = recordKinds.tombstone;
    }
    reader.skip(next - reader.position);
  }
  return { count, hashes, offsetDeltas, kinds, minTimestamp };
}
