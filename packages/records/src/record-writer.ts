import { utf8EncodeInto } from "@sordini/base";

/**
 * A key or value. Strings are encoded as UTF-8. A null value is a tombstone on a compacted topic.
 */
export type RecordBytes = Uint8Array | string | null;

/** The content of a record to be produced. */
export interface RecordContent {
  readonly key?: RecordBytes | undefined;
  readonly value: RecordBytes;
  readonly headers?: readonly RecordHeader[] | undefined;
}

export interface RecordHeader {
  readonly key: string | Uint8Array;
  readonly value: RecordBytes;
}

/**
 * Returns a function that writes text into `bytes` as UTF-8, with U+FFFD for a lone surrogate, and
 * returns its size in bytes. The text always fits.
 */
export type TextWriterOf = (bytes: Uint8Array) => (text: string, position: number) => number;

const portableTextWriterOf: TextWriterOf = (bytes) => (text, position) =>
  utf8EncodeInto(text, bytes.subarray(position)).written;

const initialCapacity = 4096;
/** UTF-8 takes at most this many bytes for one UTF-16 code unit. */
const bytesPerUnitMax = 3;
/** Up to this length, which covers most headers and many keys, a loop beats a native call. */
const shortTextMax = 20;

/**
 * Encodes records into a buffer that grows on demand.
 *
 * A length precedes its bytes, but the size of a string is known only after encoding it. The writer
 * therefore leaves as much space for the length as ASCII would need, and moves the bytes in the
 * rare case that the real length needs more.
 */
export class RecordWriter {
  readonly #bytesMax: number;
  readonly #textWriterOf: TextWriterOf;
  #bytes: Uint8Array;
  #writeText: ReturnType<TextWriterOf>;
  /** The position of the next record. */
  length = 0;

  constructor(bytesMax: number, textWriterOf = portableTextWriterOf) {
    this.#bytesMax = bytesMax;
    this.#textWriterOf = textWriterOf;
    this.#bytes = new Uint8Array(initialCapacity);
    this.#writeText = textWriterOf(this.#bytes);
  }

  get buffer(): ArrayBufferLike {
    return this.#bytes.buffer;
  }

  /** A view of the buffer up to `length`. */
  get written(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }

  /** Appends a record. Returns false, and appends nothing, if it would end beyond `bytesMax`. */
  append(content: RecordContent, timestampDelta: number, offsetDelta: number): boolean {
    const start = this.length;
    const asciiSize = 1 + varlongSize(timestampDelta) + varlongSize(offsetDelta) + sizeOf(content);
    const body = start + varlongSize(asciiSize);
    if (body + asciiSize > this.#bytesMax) return false;
    // A string may be larger than assumed, and so may the lengths that include it.
    if (body + asciiSize * bytesPerUnitMax > this.#bytes.length) {
      this.#reserve(body + asciiSize + excessMaxOf(content));
    }

    const { key = null, value, headers } = content;
    this.#bytes[body] = 0; // A record has no attributes.
    let position = this.#varlong(body + 1, timestampDelta);
    position = this.#varlong(position, offsetDelta);
    position = this.#field(position, key);
    position = this.#field(position, value);
    position = this.#varlong(position, headers?.length ?? 0);
    if (headers !== undefined) {
      for (const header of headers) {
        position = this.#field(this.#field(position, header.key), header.value);
      }
    }
    const end = this.#prependLength(start, body, position);
    if (end > this.#bytesMax) return false;
    this.length = end;
    return true;
  }

  // The following methods return the position after what they have written.

  #field(start: number, field: RecordBytes): number {
    if (field === null) return this.#varlong(start, -1);
    if (typeof field === "string") {
      const body = start + varlongSize(field.length);
      return this.#prependLength(start, body, this.#text(body, field));
    }
    const body = this.#varlong(start, field.length);
    this.#bytes.set(field, body);
    return body + field.length;
  }

  #text(start: number, text: string): number {
    const { length } = text;
    if (length <= shortTextMax) {
      const bytes = this.#bytes;
      let allBits = 0;
      for (let i = 0; i < length; i++) allBits |= bytes[start + i] = text.charCodeAt(i);
      if (allBits < 0x80) return start + length;
    }
    return start + this.#writeText(text, start);
  }

  /** Writes, at `start`, the length of the bytes from `body` to `end`. */
  #prependLength(start: number, body: number, end: number): number {
    const size = end - body;
    const movedBody = start + varlongSize(size);
    if (movedBody !== body) this.#bytes.copyWithin(movedBody, body, end);
    return this.#varlong(start, size) + size;
  }

  /** Writes a safe integer as a zigzag varint. */
  #varlong(start: number, value: number): number {
    const bytes = this.#bytes;
    const half = value < 0 ? -(value + 1) : value;
    let position = start;
    let byte = ((half & 0x3f) << 1) | (value < 0 ? 1 : 0);
    for (let rest = shifted(half, 6); rest > 0; rest = shifted(rest, 7)) {
      bytes[position++] = byte | 0x80;
      byte = rest & 0x7f;
    }
    bytes[position] = byte;
    return position + 1;
  }

  #reserve(needed: number): void {
    if (needed <= this.#bytes.length) return;
    const doubled = this.#bytes.length * 2;
    // The last record of a full batch needs space for its largest possible size.
    const planned = doubled < this.#bytesMax ? doubled : Math.ceil(this.#bytesMax * 1.125);
    const bigger = new Uint8Array(Math.max(needed, planned));
    bigger.set(this.written);
    this.#bytes = bigger;
    this.#writeText = this.#textWriterOf(bigger);
  }
}

/** Returns the encoded size of the content, if its strings are ASCII. */
function sizeOf({ key = null, value, headers }: RecordContent): number {
  let size = sizeOfField(key) + sizeOfField(value);
  if (headers === undefined) return size + 1;
  for (const header of headers) size += sizeOfField(header.key) + sizeOfField(header.value);
  return size + varlongSize(headers.length);
}

function sizeOfField(field: RecordBytes): number {
  if (field === null) return 1;
  const { length } = field;
  return varlongSize(length) + length;
}

/** Returns by how many bytes other text than ASCII can enlarge the record and its length. */
function excessMaxOf({ key = null, value, headers = [] }: RecordContent): number {
  let excess = 1 + excessMaxOfField(key) + excessMaxOfField(value);
  for (const header of headers) {
    excess += excessMaxOfField(header.key) + excessMaxOfField(header.value);
  }
  return excess;
}

function excessMaxOfField(field: RecordBytes): number {
  return typeof field === "string" ? field.length * (bytesPerUnitMax - 1) + 1 : 0;
}

/** Shifts a safe integer to the right. The operator alone would drop the bits beyond 32. */
function shifted(value: number, bits: number): number {
  return value <= 0x7fff_ffff ? value >> bits : Math.floor(value / 2 ** bits);
}

/** Returns the size of `value` as a zigzag varint, in bytes. */
function varlongSize(value: number): number {
  let rest = value < 0 ? -(value + 1) : value;
  if (rest < 0x40) return 1;
  if (rest < 0x2000) return 2;
  let size = 1;
  for (; rest >= 0x40; size++) rest = Math.floor(rest / 0x80);
  return size;
}
