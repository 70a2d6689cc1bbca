import { ByteReader, MalformedError, type Millis } from "@sordini/base";
import { type BatchHeader, batchOverheadBytes, type LocatedBatch } from "./header.ts";
import { type HashSecret, KeyHasher } from "./key-hash.ts";
import { recordBytesMin } from "./limits.ts";

/** Requests the hashed keys of a batch's records. */
export interface KeysQuery {
  readonly kind: "keys";
  readonly secret: HashSecret;
}

/** How compaction classifies a record. */
export const recordKinds = { value: 0, tombstone: 1, keyless: 2 } as const;

/** The keys of one batch, as parallel arrays in record order. The arrays may be longer. */
export interface RecordKeys {
  readonly count: number;
  /** Holds `hashWords` words per record. */
  readonly hashes: Int32Array;
  readonly offsetDeltas: Int32Array;
  /** Holds one of `recordKinds` per record. */
  readonly kinds: Uint8Array;
  /** The earliest timestamp, or Infinity if there are no records. */
  readonly minTimestamp: Millis;
}

/** Hashes the keys of uncompressed records. Throws MalformedError if a record is malformed. */
export function keysOf(
  recordBytes: Uint8Array,
  header: BatchHeader,
  secret: HashSecret,
): RecordKeys {
  return new KeyReader(secret).read(new ByteReader(recordBytes), header, recordBytes.length);
}

/** Hashes the keys of one batch after another. Each result is valid until the next call. */
export class KeyReader {
  readonly #secret: HashSecret;
  #arrays: KeyArrays | null = null;

  constructor(secret: HashSecret) {
    this.#secret = secret;
  }

  /** Reads an uncompressed batch within `bytes`. Returns null if a record is malformed. */
  readBatch(bytes: Uint8Array, { position, header }: LocatedBatch): RecordKeys | null {
    try {
      const reader = new ByteReader(bytes, position + batchOverheadBytes);
      return this.read(reader, header, position + header.sizeBytes);
    } catch (error) {
      if (error instanceof MalformedError) return null;
      throw error;
    }
  }

  /** Reads the records that end at the position `end`. Throws MalformedError. */
  read(reader: ByteReader, header: BatchHeader, end: number): RecordKeys {
    const { recordCount: count, lastOffsetDelta, baseTimestamp } = header;
    if (count < 0 || count * recordBytesMin > end - reader.position) {
      throw new MalformedError(`${count} records in ${end - reader.position} bytes`);
    }
    const { hasher, offsetDeltas, kinds } = this.#arraysFor(count);
    let previousDelta = -1;
    let minTimestamp = Number.POSITIVE_INFINITY;
    for (let i = 0; i < count; i++) {
      const length = reader.varint();
      const next = reader.position + length;
      reader.position += 1; // The attributes are unused.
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
      if (keyLength < 0) kinds[i] = recordKinds.keyless;
      else {
        reader.position += keyLength;
        kinds[i] = reader.varint() < 0 ? recordKinds.tombstone : recordKinds.value;
      }
      if (reader.position > next || next > end) {
        throw new MalformedError(`record ${i} of ${count} has the wrong length ${length}`);
      }
      hasher.index = i;
      if (keyLength >= 0) hasher.hash(reader.bytes, start, start + keyLength);
      reader.position = next;
    }
    return { count, hashes: hasher.hashes, offsetDeltas, kinds, minTimestamp };
  }

  #arraysFor(count: number): KeyArrays {
    if (this.#arrays === null || this.#arrays.kinds.length < count) {
      const hasher = new KeyHasher(this.#secret, count);
      this.#arrays = { hasher, offsetDeltas: new Int32Array(count), kinds: new Uint8Array(count) };
    }
    return this.#arrays;
  }
}

interface KeyArrays extends Pick<RecordKeys, "offsetDeltas" | "kinds"> {
  readonly hasher: KeyHasher;
}
