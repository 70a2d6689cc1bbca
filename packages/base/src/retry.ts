import { quickRetryMs, retryBackoffMs } from "./limits.ts";
import type { Rng, Timers } from "./ports.ts";
import { type AbortSignalLike, sleep } from "./waiting.ts";

/** The bounds of a backoff. By default, it grows from 10 to 100 ms. */
export interface DelayRange {
  readonly minMs?: number;
  readonly maxMs?: number;
}

interface BackoffPorts {
  readonly timers: Timers;
  /** Adds jitter to the delays. */
  readonly rng?: Rng;
}

export interface RetryOptions extends BackoffPorts, DelayRange {
  readonly signal?: AbortSignalLike | undefined;
  /** Called for each failed attempt, counted from 1. It throws to end the retries. */
  readonly onError: (error: unknown, attempt: number) => void;
}

/**
 * Calls `action` until it resolves, with a growing pause after each failure. Rejects with what
 * `onError` throws, or with the reason of a signal that is aborted before the next attempt.
 */
export async function retry<T>(options: RetryOptions, action: () => Promise<T>): Promise<T> {
  const backoff = new Backoff(options, options.signal);
  for (;;) {
    try {
      return await action();
    } catch (error) {
      options.onError(error, backoff.attempt);
    }
    await backoff.pause(options);
  }
}

/** The pauses of `retry`. A loop that polls, makes partial progress or never ends uses it alone. */
export class Backoff {
  readonly #ports: BackoffPorts;
  readonly #signal: AbortSignalLike | undefined;
  #attempt = 1;

  constructor(ports: BackoffPorts, signal?: AbortSignalLike) {
    this.#ports = ports;
    this.#signal = signal;
  }

  /** The number of the current attempt, counted from 1. */
  get attempt(): number {
    return this.#attempt;
  }

  /** Waits until the next attempt may start. Rejects with the reason of an aborted signal. */
  async pause(range?: DelayRange): Promise<void> {
    const { timers, rng } = this.#ports;
    const delayMs = backoffMs(this.#attempt++, range);
    await sleep(timers, rng === undefined ? delayMs : withJitter(rng, delayMs), this.#signal);
    this.#signal?.throwIfAborted();
  }

  /** Returns to the shortest delay, after an attempt has succeeded. */
  reset(): void {
    this.#attempt = 1;
  }
}

/**
 * Returns the delay before retry number `attempt`, counted from 1. It grows by a factor of 1.5,
 * because doubling would overshoot a leader election (50 to 200 ms) by half.
 */
export function backoffMs(attempt: number, range: DelayRange = {}): number {
  const { minMs = 0, maxMs = retryBackoffMs } = range;
  return Math.max(minMs, Math.min(quickRetryMs * 1.5 ** (attempt - 1), maxMs));
}

/** Shortens a delay by up to 25%, so that clients that failed together do not retry together. */
export function withJitter(rng: Rng, delayMs: number): number {
  return delayMs * (0.75 + rng.uint32() / 2 ** 34);
}
