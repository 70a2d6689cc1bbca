import { Fifo } from "@sordini/base";

/** Of one turn of the event loop, from its first such call on. */
const shareMs = 3;

/**
 * System calls that take less than the way to a thread and back (40 us): to open a file takes 9, to
 * make one 24. They are made on the event loop; where thousands come at once, some in each turn.
 */
export class ShortCalls {
  readonly #nowMs: () => number;
  readonly #waiting = new Fifo<() => void>();
  /** Null: this turn has had no call. */
  #endMs: number | null = null;

  constructor(nowMs = () => performance.now()) {
    this.#nowMs = nowMs;
  }

  /** What `call` returns or throws. Calls are made in the order in which they are asked for. */
  make<T>(call: () => T | Promise<T>): Promise<T> {
    const attempt = async () => call();
    if (this.#waiting.length === 0 && this.#hasTime()) return attempt();
    return new Promise((resolve) => this.#waiting.push(() => resolve(attempt())));
  }

  #hasTime(): boolean {
    if (this.#endMs !== null) return this.#nowMs() < this.#endMs;
    this.#endMs = this.#nowMs() + shareMs;
    setImmediate(() => {
      this.#endMs = null;
      while (this.#waiting.length > 0 && this.#hasTime()) this.#waiting.shift()?.();
    });
    return true;
  }
}

/** One for the process, whose event loop it is. */
export const shortCalls = new ShortCalls();
