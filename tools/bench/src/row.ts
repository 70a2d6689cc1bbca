import os from "node:os";
import { rounded } from "./latency.ts";
import { BackgroundLoadMeter } from "./processes.ts";

/** The results of a benchmark. A metric is null if it does not apply or cannot be measured here. */
export interface Metrics {
  /** The throughput of record values, in 10^6 bytes per second. */
  readonly mbPerS: number | null;
  readonly recordsPerS: number | null;
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
  /** The CPU seconds of all brokers per 10^9 bytes of record values. */
  readonly brokerCpuSPerGb: number | null;
  readonly clientCpuSPerGb: number | null;
  /** The slowest and fastest of the repetitions. `mbPerS` is their median. */
  readonly mbPerSMin?: number;
  readonly mbPerSMax?: number;
  /** The resident memory of the largest node, in 10^6 bytes. */
  readonly rssMb?: number | null;
  readonly targets?: readonly Target[];
  readonly details?: readonly Detail[];
}

/** An additional metric of one benchmark, without a target. */
export interface Detail {
  readonly what: string;
  readonly measured: number | null;
  readonly unit: string;
}

/** A performance target, which is met if `measured` is below `limit`. */
export interface Target {
  readonly what: string;
  readonly measured: number;
  readonly limit: number;
  readonly unit: string;
  /** Whether a miss fails the run. Set it only for metrics that background load cannot affect. */
  readonly isStrict?: boolean;
}

export function isMet({ measured, limit }: Target): boolean {
  return measured < limit;
}

export const noMetrics: Metrics = {
  mbPerS: null,
  recordsPerS: null,
  p50Ms: null,
  p99Ms: null,
  brokerCpuSPerGb: null,
  clientCpuSPerGb: null,
};

export interface Row extends Metrics {
  readonly name: string;
  /** The load average of the minute before the benchmark, which includes the previous one. */
  readonly loadAverage: number;
  /** The average number of cores that unrelated programs used during the benchmark. */
  readonly backgroundCores: number | null;
}

export interface Benchmark {
  readonly name: string;
  /** Runs the benchmark. `scale` multiplies the amount of work; 1 is a full run. */
  readonly run: (scale: number) => Promise<Metrics>;
}

/**
 * Runs a benchmark and returns its rounded metrics, together with the machine's background load.
 * `longLivedPids` lists the benchmark's processes that start before it and outlive it.
 */
export async function measureRow(
  name: string,
  measure: () => Promise<Metrics>,
  longLivedPids: readonly number[] = [],
): Promise<Row> {
  const loadAverage = os.loadavg()[0] ?? 0;
  const others = new BackgroundLoadMeter(longLivedPids);
  const measured = { ...(await measure()), loadAverage, backgroundCores: others.cores() };
  const metrics = Object.entries(measured).map(([key, value]) => [
    key,
    typeof value === "number" ? rounded(value) : value,
  ]);
  return { name, ...Object.fromEntries(metrics) };
}
