// The primitives of Avro's binary encoding. The readers and writers in `base` are not used, because
// they represent 64-bit integers as numbers, which are exact only up to 2^53.
import { isUtf8 } from "node:buffer";
import { asciiText, shortTextMax } from "../ascii-text.ts";
import { SchemaError } from "../format.ts";

/** The largest payload that is encoded. Defaults can make it much larger than its JSON text. */
const payloadBytesMax = 64 << 20;

const quote = 0x22;
const backslash = 0x5c;
/** `jsonString` takes the strings of a payload up to this size from one copy of it. */
const copiedBytesMax = 16 << 10;

/** Converts between a bigint and its two 32-bit halves, because arithmetic on bigints is slow. */
const halves = new DataView(new ArrayBuffer(8));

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
    let low = 0;
    let high = 0;
    for (let shift = 0; shift < 64; shift += 7) {
      const byte = this.byte();
      const bits = byte & 0x7f;
      if (shift < 32) low |= bits << shift;
      if (shift === 28) high = bits >>> 4;
      if (shift > 32) high |= bits << (shift - 32);
      if (byte >= 0x80 || (shift === 63 && bits > 1)) continue;
      const sign = -(low & 1);
      halves.setInt32(0, (high >>> 1) ^ sign);
      halves.setInt32(4, ((low >>> 1) | (high << 31)) ^ sign);
      return halves.getBigInt64(0);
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

  float(): number {
    return this.#bytes.readFloatLE(this.#skip(4));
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
    const ascii = asciiText(this.#bytes, start, this.#position - start);
    if (ascii !== null) return ascii;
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

  /** The size of the memory that the writer holds. */
  get capacityBytes(): number {
    return this.#buffer.length;
  }

  /** Writes a safe integer or a 64-bit bigint as a zigzag varint. */
  long(value: bigint | number): void {
    if (typeof value === "number") {
      this.#zigzag(Math.floor(value / 2 ** 32), value | 0);
      return;
    }
    halves.setBigInt64(0, value);
    this.#zigzag(halves.getInt32(0), halves.getInt32(4));
  }

  #zigzag(signedHigh: number, signedLow: number): void {
    const buffer = this.#reserve(10);
    const sign = signedHigh >> 31;
    let high = ((signedHigh << 1) | (signedLow >>> 31)) ^ sign;
    let low = (signedLow << 1) ^ sign;
    let end = this.length;
    while (high !== 0 || low >>> 7 !== 0) {
      buffer[end++] = low | 0x80;
      low = (low >>> 7) | (high << 25);
      high >>>= 7;
    }
    buffer[end] = low;
    this.length = end + 1;
  }

  boolean(value: boolean): void {
    this.#reserve(1)[this.length++] = value ? 1 : 0;
  }

  float(value: number): void {
    this.length = this.#reserve(4).writeFloatLE(value, this.length);
  }

  double(value: number): void {
    this.length = this.#reserve(8).writeDoubleLE(value, this.length);
  }

  fixed(bytes: Uint8Array): void {
    this.#reserve(bytes.length).set(bytes, this.length);
    this.length += bytes.length;
  }

  bytes(bytes: Uint8Array): void {
    this.long(bytes.length);
    this.fixed(bytes);
  }

  string(text: string): void {
    if (text.length <= shortTextMax && this.#ascii(text)) return;
    const sizeBytes = Buffer.byteLength(text);
    this.long(sizeBytes);
    this.length += this.#reserve(sizeBytes).write(text, this.length, sizeBytes);
  }

  /** Returns false, and writes nothing, unless the text is ASCII. */
  #ascii(text: string): boolean {
    const before = this.length;
    this.long(text.length);
    const buffer = this.#reserve(text.length);
    const start = this.length;
    let bits = 0;
    for (let index = 0; index < text.length; index++) {
      const code = text.charCodeAt(index);
      bits |= code;
      buffer[start + index] = code;
    }
    this.length = bits < 0x80 ? start + text.length : before;
    return bits < 0x80;
  }

  /** Returns a copy that has its own memory, because the writer may be used again. */
  finish(): Uint8Array {
    return new Uint8Array(this.#buffer.subarray(0, this.length));
  }

  /** Returns the buffer, with space for `count` more bytes. */
  #reserve(count: number): Buffer {
    const end = this.length + count;
    if (end > payloadBytesMax) {
      throw new SchemaError(`The encoded value is larger than ${payloadBytesMax} bytes`);
    }
    if (end > this.#buffer.length) this.#buffer = Buffer.concat([this.#buffer], end * 2);
    return this.#buffer;
  }
}
