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
  /** The workload, the metric and both variants, such as "steady p50Ms sordini kafka". */
  readonly id: string;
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
    if ((kafka ?? before ?? sordini) === null) return [];
    const id = `${workload} ${metric} ${ours} ${theirs}`;
    return [{ ...criterion, id, kafka, before, sordini }];
  });
}
