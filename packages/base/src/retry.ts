import { quickRetryMs, retryBackoffMs } from "./limits.ts";
import type { Rng, Timers } from "./ports.ts";
import { randomBelow } from "./prng.ts";
import { type AbortSignalLike, sleep } from "./waiting.ts";

/** The delays of a backoff. By default, they grow from 10 to 100 ms. */
export interface DelayRange {
  /** The delay from which the growth starts. */
  readonly firstMs?: number;
  /** Default: 1.5, because doubling would overshoot a leader election (50 to 200 ms) by half. */
  readonly growth?: number;
  /** Raises the delays that are shorter, without changing the later ones. */
  readonly minMs?: number;
  readonly maxMs?: number;
}

export interface BackoffPolicy extends DelayRange {
  /** Default: `withJitter`. */
  readonly jitter?: (rng: Rng, delayMs: number) => number;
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

  /** Counts a failed attempt and returns the delay after it, for a caller with its own timer. */
  nextDelayMs(policy: BackoffPolicy = {}): number {
    const { rng } = this.#ports;
    const { jitter = withJitter } = policy;
    const delayMs = backoffMs(this.#attempt++, policy);
    return rng === undefined ? delayMs : jitter(rng, delayMs);
  }

  /** Waits until the next attempt may start. Rejects with the reason of an aborted signal. */
  async pause(policy?: BackoffPolicy): Promise<void> {
    await sleep(this.#ports.timers, this.nextDelayMs(policy), this.#signal);
    this.#signal?.throwIfAborted();
  }

  /** Returns to the shortest delay, after an attempt has succeeded. */
  reset(): void {
    this.#attempt = 1;
  }
}

/** Returns the delay before retry number `attempt`, counted from 1. */
export function backoffMs(attempt: number, range: DelayRange = {}): number {
  const { firstMs = quickRetryMs, growth = 1.5, minMs = 0, maxMs = retryBackoffMs } = range;
  // The factor stays finite, because a first delay of 0 times Infinity would be NaN.
  const factor = Math.min(growth ** (attempt - 1), Number.MAX_SAFE_INTEGER);
  return Math.max(minMs, Math.min(firstMs * factor, maxMs));
}

/** Shortens a delay by up to 25%, so that clients that failed together do not retry together. */
export function withJitter(rng: Rng, delayMs: number): number {
  return delayMs * (0.75 + rng.uint32() / 2 ** 34);
}

/** Draws a whole number of milliseconds from the upper half of a delay. */
export function withEqualJitter(rng: Rng, delayMs: number): number {
  const halfMs = Math.ceil(delayMs / 2);
  return halfMs + randomBelow(rng, halfMs + 1);
}
