import { createHistogram } from "node:perf_hooks";

/** A histogram of latencies, with three significant digits. */
export class Latency {
  // The values are microseconds, because the histogram accepts only positive integers.
  readonly #histogram = createHistogram();

  record(ms: number): void {
    this.#histogram.record(Math.max(1, Math.round(ms * 1000)));
  }

  get count(): number {
    return this.#histogram.count;
  }

  /** Returns a percentile in milliseconds, or null if nothing was recorded. */
  percentileMs(percent: number): number | null {
    if (this.count === 0) return null;
    return this.#histogram.percentile(percent) / 1000;
  }
}

/** Returns the middle value, or the mean of the two middle values. Throws if `values` is empty. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted[sorted.length >> 1];
  if (middle === undefined) throw new Error("Cannot take the median of no values");
  return (middle + (sorted[(sorted.length - 1) >> 1] as number)) / 2;
}

/** Rounds to three significant digits, or to an integer from 100 upwards. */
export function rounded(value: number): number {
  if (value >= 100) return Math.round(value);
  return Number(value.toPrecision(3));
}
