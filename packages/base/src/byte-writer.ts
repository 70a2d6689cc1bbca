import { AssertionError } from "./assert.ts";
import { allocateBytes, slabBytes, viewOf } from "./bytes.ts";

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
