// This file turns results into ratios to Apache Kafka, and holds the project's targets for them.

import { type Metrics, type Results, summarize } from "./results.ts";
import type { VariantName } from "./workloads.ts";

/** One metric of one workload, which is a row of the tables and of the chart. */
export interface Criterion {
  readonly label: string;
  readonly workload: string;
  readonly metric: keyof Metrics;
  readonly unit: string;
  readonly better: "higher" | "lower";
  /** The target for the ratio of Sordini's result, with its default settings, to the baseline's. */
  readonly target: number;
  /** The variant that Sordini is compared with. Default: `kafka`. */
  readonly baseline?: VariantName;
}

const bytes = { metric: "mbPerS", unit: "MB/s", better: "higher" } as const;
const records = { metric: "recordsPerS", unit: "records/s", better: "higher" } as const;
const latency = { workload: "steady", unit: "ms", better: "lower" } as const;
const p50 = { metric: "p50Ms", unit: "ms", better: "lower" } as const;
const partitions = { workload: "partitions", unit: "s", better: "lower" } as const;

function criteriaOf(partitionCount: number): readonly Criterion[] {
  const many = `${formatNumber(partitionCount)} partitions`;
  return [
    { ...bytes, label: "Large batches, 1 replica", workload: "bulk-rf1", target: 1.8 },
    { ...bytes, label: "Large batches, 3 replicas", workload: "bulk-rf3", target: 1.4 },
    { ...records, label: "Batches of small records", workload: "small-rf3", target: 1.4 },
    { ...bytes, label: "Batches to 1,000 partitions", workload: "wide-rf3", target: 2 },
    { ...records, label: "JSON with LZ4", workload: "json-lz4", target: 1.3 },
    { ...records, label: "JSON with snappy", workload: "json-snappy", target: 1.3 },
    { ...records, label: "JSON with zstd", workload: "json-zstd", target: 1.1 },
    { ...records, label: "JSON with LZ4, over TLS", workload: "tls-lz4", target: 1 },
    { ...records, label: "Single records, 64 producers", workload: "many-waiting", target: 1.3 },
    { ...records, label: "Single records, 1 producer", workload: "one-by-one", target: 0.75 },
    {
      ...records,
      label: "Single records, Kafka syncing",
      workload: "one-by-one",
      baseline: "kafka-fsync",
      target: 1.5,
    },
    { ...latency, label: "End-to-end latency, p50", metric: "p50Ms", target: 1.5 },
    { ...latency, label: "End-to-end latency, p99", metric: "p99Ms", target: 0.5 },
    { ...p50, label: "Latency of services, p50", workload: "services", target: 0.3 },
    { ...p50, label: "Latency with 50 consumers, p50", workload: "fan-out", target: 0.3 },
    { ...bytes, label: "Catch-up read from disk", workload: "catch-up", target: 1.5 },
    { ...partitions, label: `${many}: creation`, metric: "creationS", target: 1 },
    { ...partitions, label: `${many}: failover`, metric: "failoverS", target: 0.2 },
    { ...partitions, label: `${many}: restart`, metric: "restartS", target: 1 },
    { ...partitions, label: `${many}: idle memory`, metric: "idleMb", unit: "MB", target: 1 },
  ];
}

/** The median result of one Sordini variant for one criterion. */
export interface Figure {
  readonly value: number;
  /** The value divided by the baseline's, or null if the baseline was not measured. */
  readonly ratio: number | null;
  /** True if the baseline comes from another invocation, so their runs were not interleaved. */
  readonly isFromOtherRun: boolean;
}

/** A criterion with the median result of each variant. A variant that was not measured is null. */
export interface Comparison extends Criterion {
  readonly kafka: number | null;
  readonly before: Figure | null;
  readonly sordini: Figure | null;
  readonly pageCache: Figure | null;
}

/** Returns a comparison for each criterion that has results. */
export function compare(results: Results): readonly Comparison[] {
  const partitionCount = results.invocations[0]?.settings.partitions ?? 0;
  return criteriaOf(partitionCount).flatMap((criterion) => {
    const { workload, metric, baseline = "kafka" } = criterion;
    const theirs = summarize(results, { workload, variant: baseline }, metric);
    const figureOf = (variant: VariantName): Figure | null => {
      const ours = summarize(results, { workload, variant }, metric);
      if (ours === null) return null;
      if (theirs === null) return { value: ours.median, ratio: null, isFromOtherRun: false };
      const isFromOtherRun = ours.startedAt !== theirs.startedAt;
      return { value: ours.median, ratio: ours.median / theirs.median, isFromOtherRun };
    };
    const figures = {
      kafka: theirs?.median ?? null,
      before: figureOf("before"),
      sordini: figureOf("sordini"),
      // The page-cache variant does not sync, so it is not compared with a baseline that does.
      pageCache: baseline === "kafka" ? figureOf("page-cache") : null,
    };
    // If its special baseline was not measured, this row would only repeat the default row.
    if (baseline !== "kafka" && theirs === null) return [];
    if (Object.values(figures).every((figure) => figure === null)) return [];
    return [{ ...criterion, ...figures }];
  });
}

/** Converts a ratio into a factor that is above 1 if Sordini is better than Kafka. */
export function advantageOf({ better }: Pick<Criterion, "better">, ratio: number): number {
  return better === "higher" ? ratio : 1 / ratio;
}

/** Describes the result of `advantageOf`, such as "1.5× better" or "2.0× worse". */
export function describeAdvantage(advantage: number): string {
  const factor = Math.max(advantage, 1 / advantage);
  const text = factor.toFixed(factor < 9.95 ? 1 : 0);
  if (text === "1.0") return "about equal";
  return `${text}× ${advantage > 1 ? "better" : "worse"}`;
}

/** Formats a number with three significant digits and thousands separators. */
export function formatNumber(value: number): string {
  return value.toLocaleString("en-US", { maximumSignificantDigits: 3 });
}
