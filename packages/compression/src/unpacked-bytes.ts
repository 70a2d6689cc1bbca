import { assert, MalformedError } from "@sordini/base";
import { DecompressedTooLargeError } from "@sordini/records";

// Why decoders of our own for LZ4 and snappy beside the library's encoders: the library's code is
// WebAssembly that traps on damaged input, and after some thousand traps (measured) its sound calls
// fail as well, compression included: one bad batch, fetched again and again, would end a client.
// It also allocates what the input claims; here `bytesMax` bounds both the output and the work.

/** Room that is made at first, as a multiple of the input. */
const expansionUsual = 4;
/** An announced length is believed up to this multiple of the input. */
const expansionMax = 32;

/**
 * The growing output of an LZ77 decoder: literal bytes, and repeats of bytes that came before.
 * Throws DecompressedTooLargeError before it would hold more than `bytesMax`.
 */
export class UnpackedBytes {
  readonly #bytesMax: number;
  #bytes: Uint8Array;
  /** Repeats reach back to here. */
  #windowStart = 0;
  length = 0;

  readonly #roomMax: number;

  constructor({ bytesIn, bytesMax }: { bytesIn: number; bytesMax: number }) {
    this.#bytesMax = bytesMax;
    this.#roomMax = Math.min(bytesMax, bytesIn * expansionMax);
    this.#bytes = new Uint8Array(Math.min(bytesMax, bytesIn * expansionUsual));
  }

  /** The input announces so many bytes more: room is made for as many as it is likely to hold. */
  expect(bytes: number): void {
    if (this.length + bytes > this.#bytesMax) this.#refuse(this.length + bytes);
    this.#reserve(Math.min(this.length + bytes, this.#roomMax));
  }

  get written(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }

  /** What comes next stands for itself: no repeat reaches back beyond this place. */
  beginWindow(): void {
    this.#windowStart = this.length;
  }

  append(bytes: Uint8Array): void {
    const start = this.#grow(bytes.length);
    this.#bytes.set(bytes, start);
  }

  /** Copies `length` bytes from `distance` back; they may overlap with what is being written. */
  repeat({ distance, length }: { distance: number; length: number }): void {
    const there = this.length - this.#windowStart;
    if (distance === 0 || distance > there) {
      throw new MalformedError(`repeat from ${distance} back, ${there} bytes are there`);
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
    if (needed > this.#bytesMax) this.#refuse(needed);
    if (needed > this.#bytes.length) {
      this.#reserve(Math.min(Math.max(needed, this.#bytes.length * 2), this.#bytesMax));
    }
    this.length = needed;
    return start;
  }

  #reserve(room: number): void {
    if (room <= this.#bytes.length) return;
    const bigger = new Uint8Array(room);
    bigger.set(this.written);
    this.#bytes = bigger;
  }

  #refuse(needed: number): never {
    const what = `${needed} bytes when decompressed, at most ${this.#bytesMax}`;
    throw new DecompressedTooLargeError(what);
  }
}
