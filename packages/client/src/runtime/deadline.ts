import type { Millis, Timer } from "@sordini/base";
import type { Runtime } from "./runtime.ts";

/** The most that one stall of the process can take from a deadline. */
const sliceMsMax = 1_000;

/**
 * A time limit for something that another process must do. It counts only the time in which this
 * process could have noticed the result (docs/design/sdk-timeouts.md).
 *
 * For example, a handler blocks the event loop for 40 s while a response arrives. Node runs timers
 * before it reads sockets, so a plain timer of 30 s would close a healthy connection. A deadline
 * waits in slices instead, and a slice that ends late counts only with its planned length.
 */
export class Deadline implements Timer {
  readonly #runtime: Pick<Runtime, "clock" | "timers">;
  readonly #onExpired: (() => void) | undefined;
  readonly #sliceMs: number;
  #afterSliceMs: number;
  #sliceEndMs: Millis = 0;
  #timer: Timer | null = null;

  /** The deadline keeps the process alive until it expires or is cancelled. */
  constructor(runtime: Pick<Runtime, "clock" | "timers">, ms: number, onExpired?: () => void) {
    this.#runtime = runtime;
    this.#onExpired = onExpired;
    this.#sliceMs = Math.min(sliceMsMax, Math.ceil(ms / 4));
    this.#afterSliceMs = ms;
    if (ms !== Infinity) this.#startSlice();
  }

  get leftMs(): number {
    return this.#afterSliceMs + Math.max(0, this.#sliceEndMs - this.#runtime.clock.monotonicMs());
  }

  get isExpired(): boolean {
    return this.leftMs <= 0;
  }

  cancel(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  #startSlice(): void {
    const { clock, timers } = this.#runtime;
    const ms = Math.min(this.#sliceMs, this.#afterSliceMs);
    this.#afterSliceMs -= ms;
    this.#sliceEndMs = clock.monotonicMs() + ms;
    this.#timer = timers.after(ms, () => {
      if (this.#afterSliceMs > 0) return this.#startSlice();
      // Node's timers can fire a little early.
      this.#sliceEndMs = -Infinity;
      // The event loop reads the sockets once more before this callback runs.
      timers.soon(() => {
        if (this.#timer !== null) this.#onExpired?.();
      });
    });
  }
}

/** Resolves to true once `promise` resolves, or to false when a `Deadline` of `ms` expires. */
export async function within(
  runtime: Pick<Runtime, "clock" | "timers">,
  promise: Promise<unknown>,
  ms: number,
): Promise<boolean> {
  let deadline: Deadline | undefined;
  const expired = new Promise<boolean>((resolve) => {
    deadline = new Deadline(runtime, ms, () => resolve(false));
  });
  try {
    return await Promise.race([promise.then(() => true), expired]);
  } finally {
    deadline?.cancel();
  }
}
