import { assert, MalformedError } from "@sordini/base";
import { DecompressedTooLargeError } from "@sordini/records";

// This package has its own LZ4 and snappy decoders because the library's WebAssembly traps on
// corrupt input. After a few thousand traps even valid calls fail, including compression, so one
// bad batch that is fetched repeatedly would break a client. The library also allocates whatever
// size the input declares, whereas here `bytesMax` bounds both the output and the work.

/** The initial capacity, as a multiple of the input size. */
const initialExpansion = 4;
/** A declared size is preallocated only up to this multiple of the input size. */
const expansionMax = 32;

/**
 * The output buffer of an LZ77 decoder, which appends literals and copies of earlier output. It
 * throws DecompressedTooLargeError instead of growing beyond `bytesMax`.
 */
export class DecoderOutput {
  readonly #bytesMax: number;
  #bytes: Uint8Array;
  /** The earliest position that a copy may refer to. */
  #windowStart = 0;
  length = 0;

  readonly #preallocatedBytesMax: number;

  constructor({ bytesIn, bytesMax }: { bytesIn: number; bytesMax: number }) {
    this.#bytesMax = bytesMax;
    this.#preallocatedBytesMax = Math.min(bytesMax, bytesIn * expansionMax);
    this.#bytes = new Uint8Array(Math.min(bytesMax, bytesIn * initialExpansion));
  }

  /** Preallocates for `bytes` more bytes that the input declares, as far as that is plausible. */
  expect(bytes: number): void {
    if (this.length + bytes > this.#bytesMax) this.#throwTooLarge(this.length + bytes);
    this.#reserve(Math.min(this.length + bytes, this.#preallocatedBytesMax));
  }

  get written(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }

  /** Starts an independent block, whose copies must not refer to earlier output. */
  beginWindow(): void {
    this.#windowStart = this.length;
  }

  append(bytes: Uint8Array): void {
    const start = this.#grow(bytes.length);
    this.#bytes.set(bytes, start);
  }

  /** Copies `length` bytes from `distance` bytes back. The source may overlap the destination. */
  repeat({ distance, length }: { distance: number; length: number }): void {
    const window = this.length - this.#windowStart;
    if (distance === 0 || distance > window) {
      throw new MalformedError(
        `invalid copy from ${distance} back with a window of ${window} bytes`,
      );
    }
    const start = this.#grow(length);
    const from = start - distance;
    if (distance >= length) {
      this.#bytes.copyWithin(start, from, from + length);
      return;
    }
    for (let i = 0; i < length; i++) this.#bytes[start + i] = this.#bytes[from + i] as number;
  }

  #grow(extra: number): number {
    assert(extra >= 0, "lengths are read as unsigned");
    const start = this.length;
    const needed = start + extra;
    if (needed > this.#bytesMax) this.#throwTooLarge(needed);
    if (needed > this.#bytes.length) {
      this.#reserve(Math.min(Math.max(needed, this.#bytes.length * 2), this.#bytesMax));
    }
    this.length = needed;
    return start;
  }

  #reserve(capacity: number): void {
    if (capacity <= this.#bytes.length) return;
    const bigger = new Uint8Array(capacity);
    bigger.set(this.written);
    this.#bytes = bigger;
  }

  #throwTooLarge(needed: number): never {
    const message = `${needed} bytes when decompressed, but the limit is ${this.#bytesMax}`;
    throw new DecompressedTooLargeError(message);
  }
}
