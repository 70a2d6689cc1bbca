import { debuglog } from "node:util";
import { assert, MalformedError } from "@sordini/base";
import { DecompressedTooLargeError } from "@sordini/records";
import { plausibleExpansionMax } from "./limits.ts";

// The portable LZ4 and snappy decoders are our own because the WebAssembly library traps on corrupt
// input. After a few thousand traps even valid calls fail, including compression. Every library
// also allocates whatever size the input declares, so the size is checked here first.

/** The initial capacity, as a multiple of the input size. */
const initialExpansion = 4;
/** Up to this length, a loop copies faster than a call into the runtime. */
const loopBytesMax = 32;
const noBytes = new Uint8Array(0);

/**
 * The output buffer of an LZ77 decoder, which appends literals, copies of earlier output, and
 * blocks from a native library. It throws DecompressedTooLargeError instead of growing beyond
 * `bytesMax`.
 */
export class DecoderOutput {
  readonly #bytesIn: number;
  readonly #bytesMax: number;
  #bytes: Uint8Array = noBytes;
  /** The earliest position that a copy may refer to. */
  #windowStart = 0;
  #expectedBytes = 0;
  #hasNativeFailed = false;
  length = 0;

  constructor({ bytesIn, bytesMax }: { bytesIn: number; bytesMax: number }) {
    this.#bytesIn = bytesIn;
    this.#bytesMax = bytesMax;
  }

  /** Checks that `bytes` more bytes are allowed, and sizes the next allocation for them. */
  expect(bytes: number): void {
    const total = this.length + bytes;
    if (total > this.#bytesMax) this.#throwTooLarge(total);
    const plausible = Math.min(total, this.#bytesIn * plausibleExpansionMax);
    this.#expectedBytes = Math.max(this.#expectedBytes, plausible);
  }

  get written(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }

  /** Starts an independent block, whose copies must not refer to earlier output. */
  beginWindow(): void {
    this.#windowStart = this.length;
  }

  /** Appends `length` bytes from `position` of `source`, which must contain them. */
  append(source: Uint8Array, position: number, length: number): void {
    const start = this.#grow(length);
    const bytes = this.#bytes;
    if (length > loopBytesMax) bytes.set(source.subarray(position, position + length), start);
    else for (let i = 0; i < length; i++) bytes[start + i] = source[position + i] as number;
  }

  /**
   * Appends the block that a native library decodes. Its size must have been passed to `expect`.
   * Returns false if the library has rejected this block or an earlier one. The caller then runs
   * the portable decoder, so that a payload is valid or invalid with and without the library.
   */
  appendNative(decode: () => Uint8Array): boolean {
    if (this.#hasNativeFailed) return false;
    let block: Uint8Array;
    try {
      block = plainView(decode());
    } catch (error) {
      debuglog("sordini")("A native codec rejected a block: %s", String(error));
      this.#hasNativeFailed = true;
      return false;
    }
    if (this.length === 0 && block.length >= this.#expectedBytes) {
      // Most payloads have only one block, which then needs no second buffer.
      this.#bytes = block;
      this.length = block.length;
    } else this.append(block, 0, block.length);
    return true;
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
    const bytes = this.#bytes;
    const from = start - distance;
    if (length <= loopBytesMax) {
      for (let i = 0; i < length; i++) bytes[start + i] = bytes[from + i] as number;
      return;
    }
    // An overlapping copy repeats a pattern, so each step can copy twice as much as the last.
    for (let to = start; to < this.length; to += to - from) {
      bytes.copyWithin(to, from, from + Math.min(to - from, this.length - to));
    }
  }

  #grow(extra: number): number {
    assert(extra >= 0, "lengths are read as unsigned");
    const start = this.length;
    const needed = start + extra;
    if (needed > this.#bytes.length) this.#reserve(needed);
    this.length = needed;
    return start;
  }

  #reserve(needed: number): void {
    if (needed > this.#bytesMax) this.#throwTooLarge(needed);
    const expected = this.#expectedBytes || this.#bytesIn * initialExpansion;
    const capacity = Math.min(Math.max(needed, expected, this.length * 2), this.#bytesMax);
    // The buffer is not filled with zeros, because `written` covers only bytes that were written.
    const bigger = plainView(Buffer.allocUnsafeSlow(capacity));
    bigger.set(this.written);
    this.#bytes = bigger;
  }

  #throwTooLarge(needed: number): never {
    const message = `${needed} bytes when decompressed, but the limit is ${this.#bytesMax}`;
    throw new DecompressedTooLargeError(message);
  }
}

/** Hides that the bytes are a Buffer, whose `slice` does not copy and whose views cost more. */
function plainView(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
}
