// The primitives of Protobuf's encoding. protobuf-es's writer checks each tag and length as if it
// were a user's value, and allocates memory outside the heap for each result.
import { WireType } from "@bufbuild/protobuf/wire";

/** Up to this length, a loop copies ASCII text faster than a call of the UTF-8 encoder does. */
const shortTextMax = 48;

export class Writer {
  #bytes = Buffer.allocUnsafeSlow(256);
  #view = new DataView(this.#bytes.buffer);
  #length = 0;
  /** The number of messages that are being written. */
  depth = 0;

  tag(number: number, wireType: WireType): void {
    this.uint32((number << 3) | wireType);
  }

  /** Writes the low 32 bits as an unsigned varint. */
  uint32(value: number): void {
    const bytes = this.#reserve(5);
    let end = this.#length;
    let rest = value >>> 0;
    for (; rest > 0x7f; rest >>>= 7) bytes[end++] = rest | 0x80;
    bytes[end] = rest;
    this.#length = end + 1;
  }

  /** Writes a varint of 64 bits, which are given as two halves. */
  uint64({ lo, hi }: { readonly lo: number; readonly hi: number }): void {
    let [low, high] = [lo, hi];
    const bytes = this.#reserve(10);
    for (; high !== 0 || low >>> 7 !== 0; high >>>= 7) {
      bytes[this.#length++] = low | 0x80;
      low = (low >>> 7) | (high << 25);
    }
    bytes[this.#length++] = low;
  }

  fixed32(value: number): void {
    this.#reserve(4);
    this.#view.setInt32(this.#length, value, true);
    this.#length += 4;
  }

  float(value: number): void {
    this.#reserve(4);
    this.#view.setFloat32(this.#length, value, true);
    this.#length += 4;
  }

  double(value: number): void {
    this.#reserve(8);
    this.#view.setFloat64(this.#length, value, true);
    this.#length += 8;
  }

  raw(bytes: Uint8Array): void {
    this.#reserve(bytes.length).set(bytes, this.#length);
    this.#length += bytes.length;
  }

  /** Returns false, and writes nothing, if the text has a lone surrogate. */
  string(text: string): boolean {
    const { length } = text;
    if (length <= shortTextMax) {
      const bytes = this.#reserve(length + 1);
      const start = this.#length + 1;
      let bits = 0;
      for (let at = 0; at < length; at++) {
        const code = text.charCodeAt(at);
        bits |= code;
        bytes[start + at] = code;
      }
      if (bits < 0x80) {
        bytes[start - 1] = length;
        this.#length = start + length;
        return true;
      }
    }
    return this.#utf8(text);
  }

  #utf8(text: string): boolean {
    if (!text.isWellFormed()) return false;
    const sizeBytes = Buffer.byteLength(text);
    this.uint32(sizeBytes);
    this.#length += this.#reserve(sizeBytes).write(text, this.#length, sizeBytes);
    return true;
  }

  /** Starts a field that has a length. Pass the result to `end`. */
  begin(number: number): number {
    this.tag(number, WireType.LengthDelimited);
    this.#reserve(1);
    return ++this.#length;
  }

  /** Fills in the length, and moves the content if that needs more than one byte. */
  end(start: number): void {
    const sizeBytes = this.#length - start;
    if (sizeBytes < 0x80) {
      this.#bytes[start - 1] = sizeBytes;
      return;
    }
    const extraBytes = Math.floor((31 - Math.clz32(sizeBytes)) / 7);
    this.#reserve(extraBytes).copyWithin(start + extraBytes, start, this.#length);
    this.#length = start - 1;
    this.uint32(sizeBytes);
    this.#length += sizeBytes;
  }

  /** Returns a copy of what was written, and empties the writer. */
  finish(): Uint8Array {
    const result = Buffer.allocUnsafe(this.#length);
    this.#bytes.copy(result, 0, 0, this.#length);
    this.#length = 0;
    return result;
  }

  /** Returns the buffer, with space for `count` more bytes. */
  #reserve(count: number): Buffer {
    if (this.#length + count > this.#bytes.length) this.#grow(count);
    return this.#bytes;
  }

  #grow(count: number): void {
    const bytes = Buffer.allocUnsafeSlow(2 * this.#length + count + 256);
    this.#bytes.copy(bytes, 0, 0, this.#length);
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer);
  }
}
