import type { Millis } from "@sordini/base";

export interface BucketShape {
  /** The bucket holds the tokens of this much time, which a client may use at once. */
  readonly burstMs: Millis;
  /** Debt that would take longer than this to repay is forgiven. By default none is. */
  readonly debtMsMax?: Millis;
}

/**
 * A token bucket that can go into debt, so that a request of any size can be served and is paid for
 * afterwards. A new bucket is full.
 */
export class TokenBucket {
  readonly #shape: BucketShape;
  #perSecond: number;
  /** The tokens that are missing from a full bucket. */
  #used = 0;
  #updatedAtMs: Millis = Number.NEGATIVE_INFINITY;

  constructor(perSecond: number, shape: BucketShape) {
    this.#perSecond = perSecond;
    this.#shape = shape;
  }

  /** The number of tokens in a full bucket. */
  get capacity(): number {
    return this.#tokensIn(this.#shape.burstMs);
  }

  /** Returns the number of tokens, which is negative while the bucket is in debt. */
  balance(nowMs: Millis): number {
    this.#refill(nowMs);
    return this.capacity - this.#used;
  }

  /** A full bucket is the same as a new one, so it can be dropped. */
  isFull(nowMs: Millis): boolean {
    this.#refill(nowMs);
    return this.#used === 0;
  }

  /** Returns the whole milliseconds until the debt is repaid, or 0 if there is none. */
  debtMs(nowMs: Millis): Millis {
    return Math.max(0, Math.round((-this.balance(nowMs) / this.#perSecond) * 1000));
  }

  /** Takes tokens, and goes into debt if there are too few. A negative amount returns tokens. */
  take(amount: number, nowMs: Millis): void {
    this.#refill(nowMs);
    const { burstMs, debtMsMax = Number.POSITIVE_INFINITY } = this.#shape;
    this.#used = Math.max(0, Math.min(this.#used + amount, this.#tokensIn(burstMs + debtMsMax)));
  }

  /**
   * Changes the rate. A higher rate repays the debt sooner. A lower rate does not prolong it,
   * because what a client used within its old quota could take days to repay under the new one.
   */
  setRate(perSecond: number, nowMs: Millis): void {
    if (perSecond === this.#perSecond) return;
    this.#refill(nowMs);
    this.#used *= Math.min(1, perSecond / this.#perSecond);
    this.#perSecond = perSecond;
  }

  #refill(nowMs: Millis): void {
    this.#used = Math.max(0, this.#used - this.#tokensIn(nowMs - this.#updatedAtMs));
    this.#updatedAtMs = nowMs;
  }

  #tokensIn(durationMs: Millis): number {
    return (durationMs / 1000) * this.#perSecond;
  }
}
