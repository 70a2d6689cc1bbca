import { Fifo } from "@sordini/base";

/** The time budget for short calls in one event-loop tick, measured from the first call. */
const portionMs = 3;

/**
 * Runs system calls that are faster than a round trip to the thread pool (40 us), such as opening a
 * file (9 us) or creating one (24 us). They run on the event loop, and a large burst is spread over
 * several ticks.
 */
export class ShortCalls {
  readonly #nowMs: () => number;
  readonly #waiting = new Fifo<() => void>();
  /** When the current tick's budget ends. Null until the tick's first call. */
  #endMs: number | null = null;

  constructor(nowMs = () => performance.now()) {
    this.#nowMs = nowMs;
  }

  /** Runs `call` and returns its result. Calls run in the order in which they were submitted. */
  make<T>(call: () => T | Promise<T>): Promise<T> {
    const attempt = async () => call();
    if (this.#waiting.length === 0 && this.#hasTime()) return attempt();
    return new Promise((resolve) => this.#waiting.push(() => resolve(attempt())));
  }

  #hasTime(): boolean {
    if (this.#endMs !== null) return this.#nowMs() < this.#endMs;
    this.#endMs = this.#nowMs() + portionMs;
    setImmediate(() => {
      this.#endMs = null;
      while (this.#waiting.length > 0 && this.#hasTime()) this.#waiting.shift()?.();
    });
    return true;
  }
}

/** The process shares one instance because it has one event loop. */
export const shortCalls = new ShortCalls();
