import type { Delivery } from "../load/recovery.ts";
import { percentile } from "../support/metrics.ts";

/** The statistics of the records that were acknowledged in one second. */
export interface RateSecond {
  readonly acknowledged: number;
  /** The latency from send to acknowledgement, or null if nothing was acknowledged. */
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
}

/** Aggregates throughput and latency for each second of a run. */
export class DeliveryRate {
  readonly #closed: RateSecond[] = [];
  #latencies: number[] = [];

  observe({ sentAtMs, acknowledgedAtMs }: Delivery): void {
    this.#closeBefore(Math.floor(acknowledgedAtMs / 1000));
    this.#latencies.push(acknowledgedAtMs - sentAtMs);
  }

  /** Returns one entry for each second up to `nowMs`. */
  secondsUntil(nowMs: number): readonly RateSecond[] {
    this.#closeBefore(Math.ceil(nowMs / 1000));
    return this.#closed;
  }

  #closeBefore(second: number): void {
    while (this.#closed.length < second) {
      this.#closed.push({
        acknowledged: this.#latencies.length,
        p50Ms: percentile(this.#latencies, 0.5),
        p99Ms: percentile(this.#latencies, 0.99),
      });
      this.#latencies = [];
    }
  }
}
