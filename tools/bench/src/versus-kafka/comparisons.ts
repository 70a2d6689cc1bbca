// This file turns results into ratios to Apache Kafka.

import { type Criterion, type Section, sectionsOf } from "./criteria.ts";
import { type Results, type Summary, summarize } from "./results.ts";
import type { VariantName } from "./workloads.ts";

/** The result of one variant of Sordini for one criterion. */
export interface Figure extends Summary {
  /** The median divided by Kafka's, or null if Kafka was not measured. */
  readonly ratio: number | null;
  /** True if Kafka's runs come from another invocation, so they were not interleaved with these. */
  readonly isFromOtherRun: boolean;
}

/** A criterion with the result of each system. A system that was not measured is null. */
export interface Comparison extends Criterion {
  readonly kafka: Summary | null;
  readonly before: Figure | null;
  readonly sordini: Figure | null;
}

export interface ComparedSection {
  readonly title: string;
  readonly rows: readonly Comparison[];
}

/** Returns the sections and rows that have results. */
export function compare(results: Results): readonly ComparedSection[] {
  return sectionsOf(results.invocations[0]?.settings.partitions ?? 0)
    .map((section) => ({ title: section.title, rows: rowsOf(section, results) }))
    .filter(({ rows }) => rows.length > 0);
}

function rowsOf({ ours, theirs, criteria }: Section, results: Results): readonly Comparison[] {
  return criteria.flatMap((criterion) => {
    const { workload, metric } = criterion;
    const kafka = summarize(results, { workload, variant: theirs }, metric);
    const figureOf = (variant: VariantName): Figure | null => {
      const summary = summarize(results, { workload, variant }, metric);
      if (summary === null) return null;
      if (kafka === null) return { ...summary, ratio: null, isFromOtherRun: false };
      const isFromOtherRun = summary.startedAt !== kafka.startedAt;
      return { ...summary, ratio: summary.median / kafka.median, isFromOtherRun };
    };
    const sordini = figureOf(ours);
    const before = ours === "sordini" ? figureOf("before") : null;
    // Without its special variant, a row would only repeat a figure of the defaults.
    if (theirs !== "kafka" && kafka === null) return [];
    if (ours !== "sordini" && sordini === null) return [];
    return (kafka ?? before ?? sordini) === null ? [] : [{ ...criterion, kafka, before, sordini }];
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
