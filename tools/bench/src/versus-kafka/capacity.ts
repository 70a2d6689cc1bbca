// This file holds the capacity model of docs/operations/sizing.md. The model assumes that CPU time
// grows in proportion to the load, and that the load is spread evenly over the brokers.

import { markdownTable } from "@sordini/sim/markdown-table";
import { type Metrics, type Results, summarize } from "./results.ts";

const replicationFactor = 3;

/** The measured cost of one kind of work. */
export interface Cost {
  readonly label: string;
  /** The CPU time of all brokers together, with its unit. */
  readonly measured: string;
  /** The rate that one fully busy core handles, in `unit`. */
  readonly perCore: number;
  readonly unit: "MB/s" | "requests/s";
  readonly mainThreadFraction: number;
}

/** Returns the costs of Sordini's default mode. Throws if the model lacks one that it needs. */
export function costsOf(results: Results) {
  const medianOf = (workload: string, metric: keyof Metrics): number => {
    const summary = summarize(results, { workload, variant: "sordini" }, metric);
    if (summary !== null) return summary.median;
    throw new Error(`The capacity model needs results of ${workload} for the variant sordini`);
  };
  const perGb = (workload: string, label: string): Cost => {
    const seconds = medianOf(workload, "cpuSPerGb");
    const mainThreadFraction = medianOf(workload, "mainThreadFraction");
    const measured = `${rough(seconds)} s per GB`;
    return { label, measured, perCore: 1000 / seconds, unit: "MB/s", mainThreadFraction };
  };
  const perRequest = (workload: string, label: string): Cost => {
    const microseconds = medianOf(workload, "cpuUsPerRequest");
    const mainThreadFraction = medianOf(workload, "mainThreadFraction");
    const measured = `${rough(microseconds)} µs per request`;
    return { label, measured, perCore: 1e6 / microseconds, unit: "requests/s", mainThreadFraction };
  };
  // The model does not use the costs of compression and TLS, so they are listed only if measured.
  const optional = (workload: string, label: string): Readonly<Record<string, Cost>> => {
    const summary = summarize(results, { workload, variant: "sordini" }, "cpuSPerGb");
    return summary === null ? {} : { [workload]: perGb(workload, label) };
  };
  return {
    unreplicated: perGb("bulk-rf1", "Writing 256 KiB batches, with one replica"),
    large: perGb("bulk-rf3", "Writing 256 KiB batches"),
    wide: perGb("wide-rf3", "Writing 16 KiB batches to 1,000 partitions"),
    small: perGb("small-rf3", "Writing 16 KiB batches of 100-byte records"),
    ...optional("json-lz4", "Writing JSON with LZ4"),
    ...optional("json-zstd", "Writing JSON with zstd"),
    ...optional("tls-lz4", "Writing JSON with LZ4, over TLS"),
    steady: perGb("steady", "Writing and reading a 10 KiB batch every millisecond"),
    shared: perRequest("many-waiting", "Writing single records from 64 producers"),
    alone: perRequest("one-by-one", "Writing single records from one producer"),
    read: perGb("catch-up", "Reading from disk, including a 10 MB/s producer"),
  };
}

export type Costs = ReturnType<typeof costsOf>;

/** Returns a table of the measured costs. */
export function describeCosts(costs: Costs): string {
  return markdownTable([
    ["Work", "CPU time of all brokers", "Throughput per busy core"],
    ...Object.values(costs).map(({ label, measured, perCore, unit }) => {
      return [label, measured, `${rough(perCore)} ${unit}`];
    }),
  ]);
}

/**
 * Describes the throughput limit of one partition, whose leader runs on a single event loop. The
 * leader does at least a third of the work of the three replicas, and at most all of it.
 */
export function describePartitionLimit({ large, shared }: Costs): string {
  const rangeOf = ({ perCore, mainThreadFraction, unit }: Cost): string => {
    const low = perCore / mainThreadFraction;
    return `${rough(low)} to ${rough(low * replicationFactor)} ${unit}`;
  };
  return (
    `By extrapolation, one partition is limited to ${rangeOf(large)} in large batches,\n` +
    `or to ${rangeOf(shared)} with single records from many producers.`
  );
}

/** Formats a number with two significant digits, because the model is no more precise. */
function rough(value: number): string {
  return value.toLocaleString("en-US", { maximumSignificantDigits: 2 });
}
