/** The metrics that the demo and the chaos runs have in common. */
export interface Metrics {
  readonly acknowledged: number;
  /** The number of distinct records that were read. */
  readonly read: number;
  readonly lost: number;
  readonly reordered: number;
  /** The number of extra copies of records, which retries after lost responses can cause. */
  readonly duplicated: number;
  readonly kills: number;
  /** The time from spawning the first process to the first acks=all acknowledgement. */
  readonly startMs: number;
  /** The time from a kill to the next acknowledged record, or null if nothing was killed. */
  readonly failoverP50Ms: number | null;
  readonly failoverP99Ms: number | null;
}

/** Returns the nearest-rank percentile for `fraction` (0 to 1), or null if `values` is empty. */
export function percentile(values: readonly number[], fraction: number): number | null {
  const sorted = values.toSorted((a, b) => a - b);
  const value = sorted[Math.max(0, Math.ceil(fraction * sorted.length) - 1)];
  return value === undefined ? null : Math.round(value);
}
