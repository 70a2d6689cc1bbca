import { MalformedError } from "@sordini/base";
import { apis } from "@sordini/wire";
import { frameBytesMin, frameGrowth } from "../limits.ts";

/** The size of the length prefix of each request and response. */
export const lengthBytes = 4;

/**
 * Assembles length-prefixed requests. Each request is copied into its own buffer, because the
 * broker keeps record batches as they arrived and the socket's read buffer is reused. That buffer
 * grows with the bytes received, so a client cannot reserve memory just by announcing a length.
 */
export class FrameReader {
  readonly #bytesMax: number;
  #prefixBytesRead = 0;
  #frame: Buffer | null = null;
  /** The request's length. It is valid once the whole prefix has been read. */
  #length = 0;
  #filled = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Whether no byte of the next request has arrived yet. */
  get isBetweenRequests(): boolean {
    return this.#prefixBytesRead === 0;
  }

  /** The memory allocated for the request that is being assembled. */
  get allocatedBytes(): number {
    return this.#frame?.length ?? 0;
  }

  /**
   * Reads up to the end of one request and returns the number of bytes consumed. Call `take`
   * before reading on. Keeps no reference to `chunk`. Throws MalformedError for an invalid length.
   */
  read(chunk: Uint8Array): number {
    let position = 0;
    if (this.#prefixBytesRead < lengthBytes) {
      position = this.#readPrefix(chunk);
      if (this.#prefixBytesRead < lengthBytes) return position;
      this.#checkLength();
    }
    return position + this.#fill(chunk, position);
  }

  /** Returns the request and resets the reader, or returns null if the request is incomplete. */
  take(): Uint8Array | null {
    if (this.#frame === null || this.#filled < this.#length) return null;
    const frame = this.#frame;
    this.#frame = null;
    this.#prefixBytesRead = 0;
    this.#length = 0;
    this.#filled = 0;
    return frame;
  }

  #readPrefix(chunk: Uint8Array): number {
    let position = 0;
    for (
      ;
      position < chunk.length && this.#prefixBytesRead < lengthBytes;
      position++, this.#prefixBytesRead++
    ) {
      this.#length = (this.#length << 8) | (chunk[position] as number);
    }
    return position;
  }

  #checkLength(): void {
    if (this.#length > 0 && this.#length <= this.#bytesMax) return;
    throw new MalformedError(
      `Invalid request size ${this.#length}: socket.request.max.bytes is ${this.#bytesMax}`,
    );
  }

  #fill(chunk: Uint8Array, from: number): number {
    const count = Math.min(this.#length - this.#filled, chunk.length - from);
    if (count === 0) return 0;
    const frame = this.#ensureCapacity(this.#filled + count);
    frame.set(chunk.subarray(from, from + count), this.#filled);
    this.#filled += count;
    return count;
  }

  #ensureCapacity(bytes: number): Buffer {
    if (this.#frame !== null && bytes <= this.#frame.length) return this.#frame;
    // The sizes divide the full length, so that growing copies at most a third of it. For example,
    // a request of 4.8 MB passes through 0.3 MB and 1.2 MB instead of 1 MB and 4 MB.
    let capacity = this.#length;
    while (capacity > bytes * frameGrowth) capacity = Math.ceil(capacity / frameGrowth);
    capacity = Math.max(capacity, Math.min(this.#length, frameBytesMin));
    const larger = Buffer.allocUnsafe(capacity);
    this.#frame?.copy(larger, 0, 0, this.#filled);
    this.#frame = larger;
    return larger;
  }
}

/** Returns the API key of a frame, which may be malformed. */
export function apiKeyOf(frame: Uint8Array): number {
  return 256 * (frame[0] ?? 0) + (frame[1] ?? 0);
}

/** Whether the frame, which may be malformed, has the API key of Produce. */
export function isProduce(frame: Uint8Array): boolean {
  return frame[0] === 0 && frame[1] === apis.produce.key;
}
