import { type EventLoop, Fifo, largeReadsOf } from "@sordini/base";
import { sliceBytesMin, slicedBytesPerMs, unslicedBytesMax } from "../limits.ts";
import type { Transport } from "./connection.ts";

/**
 * Sends a large response in one slice per tick (docs/design/requests.md#large-responses).
 * In a single write, Node would encrypt 16 MB of a consumer's backlog while other requests wait.
 */
export class SlicedTransport implements Transport {
  readonly #socket: Transport;
  readonly #loop: EventLoop;
  readonly #onSliceSent: () => void;
  /** The unwritten parts. Their connection counts them against its budget until `sent`. */
  readonly #waiting = new Fifo<{ bytes: Uint8Array; readonly sent: () => void }>();
  /** What the current slice can still take. It is 0 whenever a part is waiting. */
  #freeBytes = unslicedBytesMax;

  constructor(socket: Transport, loop: EventLoop, onSliceSent: () => void) {
    this.#socket = socket;
    this.#loop = loop;
    this.#onSliceSent = onSliceSent;
  }

  write(bytes: Uint8Array, sent: () => void): void {
    const rest = this.#waiting.length > 0 ? bytes : this.#writeWhatFits(bytes, sent);
    if (rest !== null) this.#waiting.push({ bytes: rest, sent });
  }

  /** Returns the bytes that are left for the next slice, or null if it has written all. */
  #writeWhatFits(bytes: Uint8Array, sent: () => void): Uint8Array | null {
    // A slice ends inside a part, so that there is a write whose callback starts the next one.
    const count = Math.max(1, this.#freeBytes);
    this.#freeBytes = Math.max(0, count - bytes.length);
    if (bytes.length <= count) {
      this.#socket.write(bytes, sent);
      return null;
    }
    this.#socket.write(bytes.subarray(0, count), () => {
      this.#onSliceSent();
      this.#scheduleSlice();
    });
    return bytes.subarray(count);
  }

  #scheduleSlice(): void {
    const scheduler = largeReadsOf(this.#loop);
    scheduler.enqueue(() => {
      this.#writeSlice(Math.max(sliceBytesMin, Math.floor(scheduler.leftMs * slicedBytesPerMs)));
    });
  }

  #writeSlice(sizeBytes: number): void {
    if (this.#waiting.length === 0) return;
    this.#freeBytes = sizeBytes;
    this.cork();
    for (let next = this.#waiting.first; next !== undefined; next = this.#waiting.first) {
      const rest = this.#writeWhatFits(next.bytes, next.sent);
      if (rest !== null) {
        next.bytes = rest;
        break;
      }
      this.#waiting.shift();
    }
    this.uncork();
  }

  cork(): void {
    this.#socket.cork();
  }

  uncork(): void {
    if (this.#waiting.length === 0) this.#freeBytes = unslicedBytesMax;
    this.#socket.uncork();
  }

  pause(): void {
    this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }

  end(): void {
    this.#writeSlice(Infinity);
    this.#socket.end();
  }

  destroy(): void {
    this.discard();
    this.#socket.destroy();
  }

  /** Frees the unwritten parts. Call it when the socket has closed. */
  discard(): void {
    this.#waiting.drain();
  }
}
