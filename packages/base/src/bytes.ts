import { AssertionError, assert } from "./assert.ts";

/** Thrown when bytes from a peer or a disk do not follow their format. */
export class MalformedError extends Error {
  override readonly name = "MalformedError";
}

// Every JavaScript runtime has these classes, but TypeScript's ECMAScript libraries lack them.
declare class TextEncoder {
  encode(text: string): Uint8Array;
  encodeInto(text: string, into: Uint8Array): { read: number; written: number };
}
declare class TextDecoder {
  constructor(label?: string, options?: { ignoreBOM?: boolean; fatal?: boolean });
  decode(bytes: Uint8Array): string;
}
const encoder = new TextEncoder();
// `ignoreBOM` preserves a leading byte order mark, which matters because a key may start with one.
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
const exactDecoder = new TextDecoder("utf-8", { ignoreBOM: true, fatal: true });

/**
 * Up to this length, which covers most ids and keys, a loop is five times faster than TextEncoder.
 */
const shortTextMax = 64;

export function utf8Encode(text: string): Uint8Array {
  return (text.length <= shortTextMax ? asciiEncode(text) : null) ?? encoder.encode(text);
}

/** Returns null if the text is not ASCII. */
function asciiEncode(text: string): Uint8Array | null {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) return null;
    bytes[i] = code;
  }
  return bytes;
}

/**
 * Encodes as much of `text` as fits. `read` counts UTF-16 code units, and `written` counts bytes.
 */
export function utf8EncodeInto(
  text: string,
  into: Uint8Array,
): { readonly read: number; readonly written: number } {
  return encoder.encodeInto(text, into);
}

/** Decodes UTF-8. Invalid sequences become U+FFFD, as in Kafka's Java clients. */
export function utf8Decode(bytes: Uint8Array): string {
  return bytes.length === 0 ? "" : decoder.decode(bytes);
}

/** Decodes UTF-8. Returns null if the bytes are invalid. */
export function utf8DecodeExact(bytes: Uint8Array): string | null {
  try {
    return exactDecoder.decode(bytes);
  } catch {
    return null;
  }
}

const surrogateBase = 0xdc00;

/**
 * Decodes UTF-8. If the bytes are invalid, each one from 0x80 up becomes a lone surrogate from
 * U+DC80 up, much as in Python's PEP 383. UTF-8 never decodes to a lone surrogate, so the string
 * identifies the bytes.
 */
export function utf8DecodeEscaped(bytes: Uint8Array): string {
  const characterOf = (byte: number) =>
    String.fromCharCode(byte < 0x80 ? byte : surrogateBase + byte);
  return utf8DecodeExact(bytes) ?? Array.from(bytes, characterOf).join("");
}

/** Returns the invalid UTF-8 that `utf8DecodeEscaped` turns into `text`, or else null. */
export function escapedBytesOf(text: string): Uint8Array | null {
  if (text.isWellFormed()) return null;
  const bytes = Uint8Array.from(text, (character) => character.charCodeAt(0));
  return utf8DecodeEscaped(bytes) === text ? bytes : null;
}

/** Recently decoded strings, by a hash of their bytes. Requests repeat the same few names. */
const recentTexts = Array.from({ length: 256 }, () => "");

/** Reusing a string saves decoding it, and hashing it again for each lookup in a Map. */
function shortTextAt(bytes: Uint8Array, start: number, length: number): string {
  const end = start + length;
  let hash = 0;
  for (let i = start; i < end; i++) hash = (hash * 31 + (bytes[i] as number)) & 0xff;
  const recent = recentTexts[hash] as string;
  let isSame = recent.length === length;
  for (let i = 0; isSame && i < length; i++) {
    const code = recent.charCodeAt(i);
    isSame = code < 0x80 && code === bytes[start + i];
  }
  return isSame ? recent : (recentTexts[hash] = utf8Decode(bytes.subarray(start, end)));
}

const slabBytes = 8 << 10;
let slab = new ArrayBuffer(0);
let slabUsed = 0;

/**
 * Returns zeroed bytes. Small arrays share a buffer, as those of `Buffer.allocUnsafe` do, because
 * a buffer of their own costs ten times as much. No byte is ever handed out twice.
 */
export function allocateBytes(length: number): Uint8Array {
  if (length > slabBytes / 2) return new Uint8Array(length);
  if (slabUsed + length > slab.byteLength) {
    slab = new ArrayBuffer(slabBytes);
    slabUsed = 0;
  }
  slabUsed += length;
  return new Uint8Array(slab, slabUsed - length, length);
}

/**
 * Returns bytes that may be kept for long. A view keeps its whole buffer in memory, so 100 bytes of
 * a network message can cost 64 KiB. A view of less than a quarter of its buffer is copied.
 */
export function copyIfSmallView(bytes: Uint8Array): Uint8Array {
  return bytes.length * 4 < bytes.buffer.byteLength ? new Uint8Array(bytes) : bytes;
}

/** Concatenates `parts`. A single part is returned without being copied. */
export function joinBytes(parts: readonly Uint8Array[]): Uint8Array {
  const [first] = parts;
  if (parts.length === 1 && first !== undefined) return first;
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let position = 0;
  for (const part of parts) {
    whole.set(part, position);
    position += part.length;
  }
  return whole;
}

/** Returns a DataView that covers exactly `bytes`. */
export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** Reads a signed little-endian 32-bit word, for hashing. The caller must check the bounds. */
export function wordAt(bytes: Uint8Array, at: number): number {
  return (
    (bytes[at] as number) |
    ((bytes[at + 1] as number) << 8) |
    ((bytes[at + 2] as number) << 16) |
    ((bytes[at + 3] as number) << 24)
  );
}

/** Reads a big-endian int32 without the cost of creating a DataView. */
export function int32At(bytes: Uint8Array, position: number): number {
  return (
    ((bytes[position] as number) << 24) |
    ((bytes[position + 1] as number) << 16) |
    ((bytes[position + 2] as number) << 8) |
    (bytes[position + 3] as number)
  );
}

/** Returns `value`, or throws MalformedError if it is beyond 2^53 - 1. */
function safeInt64(value: number, position: number): number {
  if (!Number.isSafeInteger(value)) {
    throw new MalformedError(`64-bit value at byte ${position} is beyond 2^53 - 1`);
  }
  return value;
}

/** Writes a safe integer as a big-endian int64. */
export function writeInt64(view: DataView, position: number, value: number): void {
  if (!Number.isSafeInteger(value)) throwInvalidNumber(value, "a safe integer");
  view.setInt32(position, Math.floor(value / 0x1_0000_0000));
  view.setUint32(position + 4, value >>> 0);
}

// This replaces `assert`, which would build its message for every number that is written.
function throwInvalidNumber(value: number, expected: string): never {
  throw new AssertionError(`not ${expected}: ${value}`);
}

/**
 * Reads big-endian fields in sequence, and throws MalformedError if too few bytes remain. It avoids
 * DataView, because creating one takes longer than the few reads that most readers perform.
 */
export class ByteReader {
  readonly bytes: Uint8Array;
  /** The index of the next byte to read. */
  position: number;

  constructor(bytes: Uint8Array, position = 0) {
    this.bytes = bytes;
    this.position = position;
  }

  get remaining(): number {
    return this.bytes.length - this.position;
  }

  int8(): number {
    return (this.#byte() << 24) >> 24;
  }

  uint8(): number {
    return this.#byte();
  }

  int16(): number {
    const at = this.#take(2);
    return (((this.bytes[at] as number) << 24) >> 16) | (this.bytes[at + 1] as number);
  }

  int32(): number {
    return int32At(this.bytes, this.#take(4));
  }

  uint32(): number {
    return this.int32() >>> 0;
  }

  int64(): number {
    const at = this.#take(8);
    const high = int32At(this.bytes, at);
    const low = int32At(this.bytes, at + 4) >>> 0;
    return safeInt64(high * 0x1_0000_0000 + low, at);
  }

  /**
   * Reads an int64 and clamps it to a safe integer, because clients send Long.MAX_VALUE as
   * infinity.
   */
  saturatedInt64(): number {
    const value = this.int32() * 0x1_0000_0000 + (this.int32() >>> 0);
    return Math.max(Number.MIN_SAFE_INTEGER, Math.min(value, Number.MAX_SAFE_INTEGER));
  }

  /** Reads a zigzag varint of at most 32 bits. */
  varint(): number {
    const raw = this.uvarint();
    return (raw >>> 1) ^ -(raw & 1);
  }

  /** Reads an unsigned varint of at most 32 bits. */
  uvarint(): number {
    const low = this.#upTo28Bits();
    if (low >= 0) return low;
    const byte = this.#byte();
    if (byte <= 0x0f) return ((byte << 28) | ~low) >>> 0;
    throw new MalformedError(`varint beyond 32 bits before byte ${this.position}`);
  }

  /** Reads a zigzag varint whose value must be a safe integer. */
  varlong(): number {
    const low = this.#upTo28Bits();
    if (low >= 0) return (low >>> 1) ^ -(low & 1);
    return this.#longVarlong(~low);
  }

  /** Returns the next `length` bytes without copying them. */
  view(length: number): Uint8Array {
    const start = this.#take(length);
    return this.bytes.subarray(start, start + length);
  }

  skip(length: number): void {
    this.#take(length);
  }

  string(length: number): string {
    const start = this.#take(length);
    if (length > 0 && length <= shortTextMax) return shortTextAt(this.bytes, start, length);
    return utf8Decode(this.bytes.subarray(start, start + length));
  }

  #take(length: number): number {
    if (length < 0 || length > this.remaining) this.#throwUnderflow(length);
    const start = this.position;
    this.position += length;
    return start;
  }

  #byte(): number {
    const byte = this.bytes[this.position];
    if (byte === undefined) return this.#throwUnderflow(1);
    this.position += 1;
    return byte;
  }

  #throwUnderflow(length: number): never {
    throw new MalformedError(
      `needs ${length} bytes at ${this.position}, only ${this.remaining} are left`,
    );
  }

  // Nearly all varints fit into four bytes. If a fifth byte follows, this returns the bits so far
  // inverted, so that the negative result tells the caller to continue.
  #upTo28Bits(): number {
    let value = 0;
    for (let shift = 0; shift < 28; shift += 7) {
      const byte = this.#byte();
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    return ~value;
  }

  // The low 28 bits are kept separate, because a zigzag-encoded safe integer needs 54 bits.
  #longVarlong(low: number): number {
    let high = 0;
    for (let i = 0, scale = 1; i < 6; i++, scale *= 0x80) {
      const byte = this.#byte();
      high += (byte & 0x7f) * scale;
      if (byte < 0x80) return this.#unzigzag(low, high);
    }
    throw new MalformedError(`varlong longer than 10 bytes before byte ${this.position}`);
  }

  #unzigzag(low: number, high: number): number {
    const half = high * 0x800_0000 + (low >>> 1);
    const value = (low & 1) === 0 ? half : -half - 1;
    if (Number.isSafeInteger(value)) return value;
    throw new MalformedError(`varlong beyond 2^53 - 1 before byte ${this.position}`);
  }
}

/** Appends big-endian fields to a buffer that doubles when it is full. */
export class ByteWriter {
  #bytes: Uint8Array;
  #view: DataView;
  /** The number of bytes written so far. */
  length = 0;

  constructor(capacity = 256) {
    this.#bytes = new Uint8Array(capacity);
    this.#view = viewOf(this.#bytes);
  }

  int8(value: number): this {
    const start = this.#grow(1);
    this.#view.setInt8(start, value);
    return this;
  }

  int16(value: number): this {
    const start = this.#grow(2);
    this.#view.setInt16(start, value);
    return this;
  }

  int32(value: number): this {
    const start = this.#grow(4);
    this.#view.setInt32(start, value);
    return this;
  }

  uint32(value: number): this {
    const start = this.#grow(4);
    this.#view.setUint32(start, value);
    return this;
  }

  int64(value: number): this {
    const start = this.#grow(8);
    writeInt64(this.#view, start, value);
    return this;
  }

  /** Writes a signed 32-bit integer as a zigzag varint. */
  varint(value: number): this {
    if ((value | 0) !== value) throwInvalidNumber(value, "a 32-bit integer");
    return this.uvarint(((value << 1) ^ (value >> 31)) >>> 0);
  }

  /** Writes a safe integer as a zigzag varint. */
  varlong(value: number): this {
    if (value >= -0x4000_0000 && value < 0x4000_0000) return this.varint(value);
    if (!Number.isSafeInteger(value)) throwInvalidNumber(value, "a safe integer");
    const half = value < 0 ? -(value + 1) : value;
    const low = (half % 0x40) * 2 + (value < 0 ? 1 : 0);
    this.#byte(low | 0x80); // More bytes always follow, because small values were handled above.
    let rest = Math.floor(half / 0x40);
    while (rest >= 0x80) {
      this.#byte((rest % 0x80) | 0x80);
      rest = Math.floor(rest / 0x80);
    }
    return this.#byte(rest);
  }

  /** Writes an unsigned 32-bit integer as a varint. */
  uvarint(value: number): this {
    if (value >>> 0 !== value) throwInvalidNumber(value, "an unsigned 32-bit integer");
    let rest = value;
    while (rest >= 0x80) {
      this.#byte((rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    return this.#byte(rest);
  }

  raw(bytes: Uint8Array): this {
    const start = this.#grow(bytes.length);
    this.#bytes.set(bytes, start);
    return this;
  }

  /** Writes text whose characters are all ASCII, one byte for each. */
  ascii(text: string): this {
    const start = this.#grow(text.length);
    for (let i = 0; i < text.length; i++) this.#bytes[start + i] = text.charCodeAt(i);
    return this;
  }

  /** Overwrites four bytes that were written earlier, for a field that is known only later. */
  setUint32(position: number, value: number): void {
    this.#view.setUint32(position, value);
  }

  /**
   * Appends `length` bytes and returns a view of them, which must be filled before the next write.
   */
  reserve(length: number): Uint8Array {
    const start = this.#grow(length);
    return this.#bytes.subarray(start, start + length);
  }

  /** A view of the written bytes. The next write may invalidate it by reallocating the buffer. */
  get written(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }

  /** Returns the written bytes, which later writes do not change, and resets the writer. */
  take(): Uint8Array {
    const { written } = this;
    this.length = 0;
    if (this.#bytes.length > slabBytes) {
      // A large buffer is not kept. It is handed over, unless most of it is unused.
      this.#bytes = new Uint8Array(slabBytes);
      this.#view = viewOf(this.#bytes);
      if (written.length * 4 >= written.buffer.byteLength) return written;
    }
    const copy = allocateBytes(written.length);
    copy.set(written);
    return copy;
  }

  /** A DataView over the written bytes, for patching a field that is known only later. */
  get view(): DataView {
    return viewOf(this.written);
  }

  /** Discards the bytes from `length` on, and keeps the buffer. */
  truncate(length: number): void {
    assert(length >= 0 && length <= this.length, `cannot truncate ${this.length} to ${length}`);
    this.length = length;
  }

  /** Discards all bytes, and keeps the buffer. */
  reset(): void {
    this.length = 0;
  }

  #byte(value: number): this {
    if (this.length === this.#bytes.length) this.#reallocate(this.length + 1);
    this.#bytes[this.length] = value;
    this.length += 1;
    return this;
  }

  // Call this before accessing #bytes or #view, because it may replace both.
  #grow(extra: number): number {
    const start = this.length;
    const needed = start + extra;
    if (needed > this.#bytes.length) this.#reallocate(needed);
    this.length = needed;
    return start;
  }

  #reallocate(needed: number): void {
    const bigger = new Uint8Array(Math.max(needed, this.#bytes.length * 2));
    bigger.set(this.#bytes.subarray(0, this.length));
    this.#bytes = bigger;
    this.#view = viewOf(bigger);
  }
}
