/** An acknowledged record, with the time at which it was passed to the producer. */
export interface Delivery {
  readonly partition: number;
  readonly sentAtMs: number;
  readonly acknowledgedAtMs: number;
}

/**
 * Measures how long the affected partitions take to accept writes after a fault. Only records sent
 * after the fault count. The acknowledgement of an earlier record may already have been in flight,
 * and would make the failover look instantaneous.
 */
export class Recovery {
  /** When the fault happened. */
  readonly sinceMs: number;
  readonly #waiting: Set<number>;
  readonly #done = Promise.withResolvers<number>();

  constructor(affected: Iterable<number>, sinceMs: number) {
    this.sinceMs = sinceMs;
    this.#waiting = new Set(affected);
    if (this.#waiting.size === 0) this.#done.resolve(0);
  }

  observe({ partition, sentAtMs, acknowledgedAtMs }: Delivery): void {
    if (sentAtMs < this.sinceMs || !this.#waiting.delete(partition)) return;
    if (this.#waiting.size === 0) this.#done.resolve(acknowledgedAtMs - this.sinceMs);
  }

  /**
   * Returns the time in ms from the fault until all partitions accepted a write, or null if that
   * does not happen within `maxMs`.
   */
  async within(maxMs: number): Promise<number | null> {
    const late = Promise.withResolvers<null>();
    const timer = setTimeout(() => late.resolve(null), maxMs);
    const result = await Promise.race([this.#done.promise, late.promise]);
    clearTimeout(timer);
    return result;
  }

  /** The partitions that have not accepted a write yet. */
  get waiting(): readonly number[] {
    return [...this.#waiting].sort((a, b) => a - b);
  }
}
