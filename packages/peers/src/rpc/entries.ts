import protobuf from "protobufjs/minimal.js";

// Limits the lengths of the lists in a message before it is decoded. Decoding can turn one megabyte
// into half a million objects, so a first pass reads only the tags and stops at the first entry
// over the limit.

/** The limits by field number. Nested messages in fields without a limit are not scanned. */
export type EntryBounds = Readonly<Record<number, EntryBound>>;

export interface EntryBound {
  /** The name of the entries in the error message, such as "partitions". */
  readonly what: string;
  readonly max: number;
  /** The limits of lists inside each entry. They apply to all entries together. */
  readonly within?: EntryBounds;
}

type Decoder<T> = (bytes: Buffer) => T;

/** Takes the place of a request that has too many entries. See `refusalOf`. */
class OversizedRequest {
  readonly refusal: string;

  constructor(refusal: string) {
    this.refusal = refusal;
  }
}

/** Wraps a decoder, so that a request over the limits is never decoded. */
export function bounded<T>(deserialize: Decoder<T>, bounds: EntryBounds): Decoder<T> {
  return (bytes) => {
    const exceeded = findExceeded(bytes, bounds);
    if (exceeded === null) return deserialize(bytes);
    const refusal = `A request may have at most ${exceeded.max} ${exceeded.what}; send several`;
    return new OversizedRequest(refusal) as T;
  };
}

/** Returns why a received request must be refused unread, or null if it is within the limits. */
export function refusalOf(request: unknown): string | null {
  return request instanceof OversizedRequest ? request.refusal : null;
}

/**
 * Scans the bytes with the decoder's own reader, and skips exactly what the decoder skips; any
 * difference would let entries hide from the count. Like the decoder, it throws on malformed bytes.
 */
function findExceeded(bytes: Uint8Array, bounds: EntryBounds): EntryBound | null {
  return scan({ reader: protobuf.Reader.create(bytes), counts: new Map() }, bounds);
}

interface Scan {
  readonly reader: protobuf.Reader;
  readonly counts: Map<EntryBound, number>;
}

/** Scans from the reader's position to the end of the current message. */
function scan(state: Scan, bounds: EntryBounds): EntryBound | null {
  const { reader, counts } = state;
  while (reader.pos < reader.len) {
    const tag = reader.tag();
    const [fieldNumber, wireType] = [tag >>> 3, tag & 7];
    const bound = bounds[fieldNumber];
    if (bound === undefined || wireType !== lengthDelimited) {
      reader.skipType(wireType, 0, fieldNumber);
      continue;
    }
    const size = reader.size();
    const count = (counts.get(bound) ?? 0) + 1;
    counts.set(bound, count);
    if (count > bound.max) return bound;
    const exceeded = scanEntry(state, size, bound.within);
    if (exceeded !== null) return exceeded;
  }
  return null;
}

function scanEntry(state: Scan, size: number, within: EntryBounds | undefined): EntryBound | null {
  const { reader } = state;
  if (within === undefined) {
    reader.skip(size);
    return null;
  }
  const end = reader.len;
  reader.len = reader.pos + size;
  if (reader.len > end) throw new RangeError("An entry is longer than its message");
  const exceeded = scan(state, within);
  reader.len = end;
  return exceeded;
}

const lengthDelimited = 2;
