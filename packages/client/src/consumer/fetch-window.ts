import type { Millis } from "@sordini/base";

/** The window with which a loop starts, and the one to which a quick network lets it shrink. */
const initialBytes = 4 << 20;
const bytesMin = 2 << 20;
/** In a larger response, even a partition's full share is small enough for `copyIfSmallView`. */
const responseBytesMax = 3 << 20;
/** A shorter wait is likely to be the event loop's own, which no window would avoid. */
const waitMsMin = 10;
/** A window keeps a size for at least this long, because shrinking may cause a short wait. */
const shrinkAfterMs = 1_000;

/**
 * Decides how many bytes one fetch loop has requested or unread. Bytes that wait long leave the
 * processor's caches and outlive the garbage collector's young generation, so the window is only as
 * large as it must be to keep the application from waiting (docs/design/sdk.md#consumer).
 */
export class FetchWindow {
  readonly #bytesMax: number;
  #bytes: number;
  #unreadBytes = 0;
  #requestedAtMs: Millis = 0;
  #emptiedAtMs: Millis = -Infinity;
  #resizedAtMs: Millis = -Infinity;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
    this.#bytes = Math.min(initialBytes, bytesMax);
  }

  /** With half of the window per response, the next one arrives while the application reads. */
  get responseBytes(): number {
    return Math.min(Math.ceil(this.#bytes / 2), responseBytesMax);
  }

  get isFull(): boolean {
    return this.#unreadBytes + this.responseBytes > this.#bytes;
  }

  get canGrow(): boolean {
    return this.#bytes < this.#bytesMax;
  }

  grow(nowMs: Millis): void {
    this.#resize(2 * this.#bytes, nowMs);
  }

  onRequest(nowMs: Millis): void {
    this.#requestedAtMs = nowMs;
  }

  /** Adapts the window to how long a response was waited for. Call it before `add`. */
  onResponse(bytes: number, nowMs: Millis): void {
    const roundTripMs = nowMs - this.#requestedAtMs;
    const idleMs = this.#unreadBytes > 0 ? 0 : nowMs - this.#emptiedAtMs;
    if (roundTripMs < waitMsMin) {
      if (nowMs - this.#resizedAtMs < shrinkAfterMs) return;
      this.#resize(Math.max(Math.ceil(this.#bytes / 2), bytesMin), nowMs);
    } else if (idleMs >= waitMsMin && bytes >= this.responseBytes / 4) {
      // A small response shows that the wait was for producers, and not for the network.
      this.grow(nowMs);
    }
  }

  add(bytes: number): void {
    this.#unreadBytes += bytes;
  }

  release(bytes: number, nowMs: Millis): void {
    this.#unreadBytes -= bytes;
    if (this.#unreadBytes === 0) this.#emptiedAtMs = nowMs;
  }

  #resize(bytes: number, nowMs: Millis): void {
    this.#bytes = Math.min(bytes, this.#bytesMax);
    this.#resizedAtMs = nowMs;
  }
}
