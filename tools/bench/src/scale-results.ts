// This file holds the results of `bench:scale`, which the generated documents also read.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { markdownTable } from "@sordini/sim/markdown-table";
import { median } from "./latency.ts";

/** One run of one load. */
export interface Sample {
  readonly load: string;
  /** The cores that each broker was allowed, or null without a limit. */
  readonly limit: number | null;
  /** The number of brokers. */
  readonly size: number;
  readonly recordsPerS: number;
  /** The average number of cores that these brokers, the client and all processes used. */
  readonly brokerCores: number;
  readonly clientCores: number;
  readonly machineCores: number;
  /** A part of `brokerCores`. It is unusually small while V8's threads are still compiling. */
  readonly mainThreadCores: number;
  /** The partitions that ended the run without their preferred leader or with a smaller ISR. */
  readonly disturbedPartitions: number;
}

/** The content of an experiment's results file. */
export interface ScaleResults {
  readonly version: string;
  readonly cpus: number;
  readonly warmUpSeconds: number;
  readonly seconds: number;
  readonly runs: number;
  readonly samples: readonly Sample[];
}

/** The fraction of its limit that the smallest size must use to serve as the baseline. */
const saturationMin = 0.8;
/** If other processes use more cores than this, the table carries a warning. */
const otherCoresMax = 0.3;

/** Returns the path of an experiment's published results, from the root of the repository. */
export function resultsFileOf(name: string): string {
  return `tools/bench/results/${name}.json`;
}

/** Reads an experiment's published results. Throws if the file is missing or is not JSON. */
export function readScaleResults(root: string, name: string): ScaleResults {
  return JSON.parse(readFileSync(join(root, resultsFileOf(name)), "utf8")) as ScaleResults;
}

/**
 * Returns a Markdown table of the medians, and a sentence on the conditions. "Of linear" is the
 * throughput per broker over that of the smallest size with the same load and limit. For example,
 * 100 records/s on three brokers and 240 on nine are 80 % of linear. The ratio is "unknown" if the
 * smallest size did not reach its limit, because a slow baseline would flatter the larger sizes.
 */
export function describeScaling(results: ScaleResults): string {
  const { samples, runs, seconds, cpus, version } = results;
  const series = Map.groupBy(samples, ({ load, limit }) => {
    return `${load}, ${limit === null ? "no limit" : `${limit} cores each`}`;
  });
  const table = markdownTable([
    ["Load", "Brokers", "Records/s", "Range", "Of linear", "Cores used by each"],
    ...[...series].flatMap(([label, own]) => rowsOf(label, own)),
  ]);
  const conditions = `${runs} runs of ${seconds} s, on ${cpus} cores, at ${version}`;
  const text = `${table}\n\nThese are the medians of ${conditions}.`;
  const others = median(samples.map((run) => run.machineCores - run.brokerCores - run.clientCores));
  if (others <= otherCoresMax) return text;
  return `${text}\n**They are rough, because other processes used ${others.toFixed(1)} cores.**`;
}

function rowsOf(label: string, samples: readonly Sample[]): string[][] {
  const sizes = [...Map.groupBy(samples, ({ size }) => size)].toSorted(([a], [b]) => a - b);
  let baseline: { perBroker: number; isSaturated: boolean } | undefined;
  return sizes.map(([size, own]) => {
    const rates = own.map(({ recordsPerS }) => recordsPerS);
    const perBroker = median(rates) / size;
    const cores = median(own.map(({ brokerCores }) => brokerCores)) / size;
    baseline ??= { perBroker, isSaturated: cores >= saturationMin * (own[0]?.limit ?? 0) };
    return [
      label,
      `${size}`,
      format(median(rates)),
      `${format(Math.min(...rates))} to ${format(Math.max(...rates))}`,
      baseline.isSaturated ? `${Math.round((100 * perBroker) / baseline.perBroker)} %` : "unknown",
      cores.toFixed(2),
    ];
  });
}

function format(rate: number): string {
  return rate.toLocaleString("en-US", { maximumSignificantDigits: 3 });
}
