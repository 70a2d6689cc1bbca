// The primitives of Avro's binary encoding. The readers and writers in `base` are not used, because
// they represent 64-bit integers as numbers, which are exact only up to 2^53.
import { isUtf8 } from "node:buffer";
import { SchemaError } from "../format.ts";

/** The largest payload that is encoded. Defaults can make it much larger than its JSON text. */
const payloadBytesMax = 64 << 20;

const quote = 0x22;
const backslash = 0x5c;
/** `jsonString` takes the strings of a payload up to this size from one copy of it. */
const copiedBytesMax = 16 << 10;

export class AvroReader {
  readonly #bytes: Buffer;
  #position = 0;
  #latin1: string | undefined;

  constructor(bytes: Uint8Array) {
    this.#bytes = Buffer.isBuffer(bytes)
      ? bytes
      : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  get remaining(): number {
    return this.#bytes.length - this.#position;
  }

  /** Reads a zigzag varint. */
  long(): bigint {
    // Seven bytes fit into a number, and arithmetic on bigints is slow.
    for (let index = 0, small = 0, factor = 1; index < 7; index++, factor *= 0x80) {
      const byte = this.#bytes[this.#position + index];
      if (byte === undefined) break;
      small += (byte & 0x7f) * factor;
      if (byte >= 0x80) continue;
      this.#position += index + 1;
      return BigInt(small % 2 === 0 ? small / 2 : -(small + 1) / 2);
    }
    let zigzag = 0n;
    for (let shift = 0n; shift < 64n; shift += 7n) {
      const byte = this.#bytes[this.#position++];
      if (byte === undefined) throw this.mismatch("it ends too early");
      zigzag |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80 && zigzag >> 64n === 0n) return (zigzag >> 1n) ^ -(zigzag & 1n);
    }
    throw this.mismatch("a number has more than 64 bits");
  }

  /** Reads an int, a length or a count. It is faster than `long`, but rounds above 2^53. */
  number(): number {
    let zigzag = 0;
    for (let index = 0; index < 4 && index < this.remaining; index++) {
      const byte = this.#bytes[this.#position + index] as number;
      zigzag |= (byte & 0x7f) << (7 * index);
      if (byte >= 0x80) continue;
      this.#position += index + 1;
      return (zigzag >>> 1) ^ -(zigzag & 1);
    }
    return Number(this.long());
  }

  /** Returns a view of the next `length` bytes. */
  fixed(length: number): Buffer {
    return this.#bytes.subarray(this.#skip(length), this.#position);
  }

  bytes(): Buffer {
    return this.fixed(this.number());
  }

  byte(): number {
    return this.#bytes[this.#skip(1)] as number;
  }

  double(): number {
    return this.#bytes.readDoubleLE(this.#skip(8));
  }

  string(): string {
    return this.#stringFrom(this.#skip(this.number()));
  }

  /** Reads a string as JSON text. Most need neither a call of the decoder nor escapes. */
  jsonString(): string {
    const bytes = this.#bytes;
    const start = this.#skip(this.number());
    const end = this.#position;
    let isPlain = bytes.length <= copiedBytesMax;
    for (let index = start; isPlain && index < end; index++) {
      const byte = bytes[index] as number;
      isPlain = byte >= 0x20 && byte < 0x80 && byte !== quote && byte !== backslash;
    }
    if (!isPlain) return JSON.stringify(this.#stringFrom(start));
    this.#latin1 ??= bytes.toString("latin1");
    return `"${this.#latin1.slice(start, end)}"`;
  }

  #stringFrom(start: number): string {
    const text = this.#bytes.toString("utf8", start, this.#position);
    // Invalid bytes are decoded as U+FFFD, so most strings need no second pass.
    if (text.includes("\ufffd") && !isUtf8(this.#bytes.subarray(start, this.#position))) {
      throw this.mismatch("a string is not UTF-8");
    }
    return text;
  }

  /** Moves past `length` bytes, and returns where they start. */
  #skip(length: number): number {
    if (length < 0) throw this.mismatch("a length is negative");
    if (length > this.remaining) throw this.mismatch("it ends too early");
    this.#position += length;
    return this.#position - length;
  }

  mismatch(reason: string): SchemaError {
    const position = Math.min(this.#position, this.#bytes.length);
    return new SchemaError(
      `The data does not match its Avro schema at byte ${position}: ${reason}`,
    );
  }
}

export class AvroWriter {
  #buffer = Buffer.allocUnsafe(256);
  /** Lowering the length discards what was written after it. */
  length = 0;

  long(value: bigint | number): void {
    this.#reserve(10);
    // Most values have 32 bits, and arithmetic on bigints is slow.
    const number = Number(value);
    if ((number | 0) === number) {
      let small = ((number << 1) ^ (number >> 31)) >>> 0;
      for (; small > 0x7f; small >>>= 7) this.#buffer[this.length++] = small | 0x80;
      this.#buffer[this.length++] = small;
      return;
    }
    const signed = BigInt(value);
    let zigzag = (signed << 1n) ^ (signed >> 63n);
    for (; zigzag > 0x7fn; zigzag >>= 7n) {
      this.#buffer[this.length++] = Number(zigzag & 0x7fn) | 0x80;
    }
    this.#buffer[this.length++] = Number(zigzag);
  }

  fixed(bytes: ArrayLike<number>): void {
    this.#reserve(bytes.length);
    this.#buffer.set(bytes, this.length);
    this.length += bytes.length;
  }

  bytes(bytes: Uint8Array): void {
    this.long(bytes.length);
    this.fixed(bytes);
  }

  string(text: string): void {
    const start = this.length;
    // Most strings are short and ASCII, and copying those is faster than calling the encoder.
    if (text.length < 64) {
      this.long(text.length);
      this.#reserve(text.length);
      let bits = 0;
      for (let index = 0; index < text.length; index++) {
        const code = text.charCodeAt(index);
        bits |= code;
        this.#buffer[this.length++] = code;
      }
      if (bits < 0x80) return;
    }
    this.length = start;
    this.bytes(Buffer.from(text));
  }

  finish(): Uint8Array {
    return new Uint8Array(this.#buffer.subarray(0, this.length));
  }

  #reserve(count: number): void {
    const end = this.length + count;
    if (end > payloadBytesMax) {
      throw new SchemaError(`The encoded value is larger than ${payloadBytesMax} bytes`);
    }
    if (end > this.#buffer.length) this.#buffer = Buffer.concat([this.#buffer], end * 2);
  }
}
