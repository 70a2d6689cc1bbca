import { int32At, MalformedError } from "./bytes.ts";
import { shortTextMax, utf8Decode } from "./utf8.ts";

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

/** Returns `value`, or throws MalformedError if it is beyond 2^53 - 1. */
function safeInt64(value: number, position: number): number {
  if (!Number.isSafeInteger(value)) {
    throw new MalformedError(`64-bit value at byte ${position} is beyond 2^53 - 1`);
  }
  return value;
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
