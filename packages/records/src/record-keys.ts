import { ByteReader, MalformedError, type Millis } from "@sordini/base";
import { type BatchHeader } from "./header.ts";
import { type HashSecret, hashKey, hashWords } from "./key-hash.ts";
import { recordBytesMin } from "./limits.ts";

/** Which keys do the records have? */
export interface KeysQuestion {
  readonly kind: "keys";
  readonly secret: HashSecret;
}

/** What a record is to a log that keeps the last value of each key. */
export const recordKinds = { value: 0, tombstone: 1, keyless: 2 } as const;

/** The keys of one batch, a record after the other. */
export interface RecordKeys {
  readonly count: number;
  /** `hashWords` for each. */
  readonly hashes: Uint32Array;
  readonly offsetDeltas: Int32Array;
  /** One of `recordKinds` for each. */
  readonly kinds: Uint8Array;
  /** The earliest of their times; Infinity without a record. */
  readonly minTimestamp: Millis;
}

/** Throws MalformedError at a record that does not follow the format. */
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
  let before = -1;
  let minTimestamp = Number.POSITIVE_INFINITY;
  for (let i = 0; i < count; i++) {
    const length = reader.varint();
    const next = reader.position + length;
    reader.skip(1); // attributes
    minTimestamp = Math.min(minTimestamp, baseTimestamp + reader.varlong());
    const offsetDelta = reader.varint();
    if (offsetDelta <= before || offsetDelta > lastOffsetDelta) {
      throw new MalformedError(`offset delta ${offsetDelta} after ${before} of ${lastOffsetDelta}`);
    }
    before = offsetDelta;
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
