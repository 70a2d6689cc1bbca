// This file formats results as Markdown whose columns are aligned, so it also reads well as text.

import { figureTable } from "@sordini/toolkit/markdown-table";
import type { Results } from "../measuring/results.ts";
import { type Metric, ownSide, type Row, type Samples } from "../measuring/row.ts";
import { type Estimate, type Summary, summarize } from "../measuring/statistics.ts";

/** One metric of one row, with the figure of each side. */
export interface Line {
  readonly row: Row;
  readonly key: string;
  readonly metric: Metric;
  readonly ours: Summary;
  readonly others: readonly Summary[];
}

/** Two clusters of the same code have differed by about this factor. */
const equalFactorMax = 1.1;

/** Returns the lines of the metrics that were measured, in the order of the rows. */
export function linesOf(rows: readonly Row[], results: Pick<Results, "rows">): readonly Line[] {
  return rows.flatMap((row) =>
    Object.entries(row.metrics).flatMap(([key, metric]) => {
      const [ours, ...others] = summarize(results.rows[row.name] ?? [], key, metric);
      return ours === undefined ? [] : [{ row, key, metric, ours, others }];
    }),
  );
}

/** Returns the table for developers, with every metric and the targets. */
export function reportOf(rows: readonly Row[], results: Results): string {
  const titles = ["Measurement", ownSide, "Beside", "Its figure", "Ratio", "Rounds", "Target"];
  const cells = linesOf(rows, results).flatMap(({ row, metric, ours, others }) => {
    const side = ours.side === ownSide ? undefined : ours.side;
    const label = [row.name, side, metric.label, metric.unit].filter(Boolean).join(", ");
    const own = [label, formatNumber(ours.value)];
    if (others.length === 0) return [own];
    const rounds = results.rows[row.name]?.length ?? 1;
    return others.map((other) => [
      ...own,
      other.side,
      formatNumber(other.value),
      formatRatio(other.ratio),
      rounds > 1 ? `${rounds}` : "",
      formatTarget(metric, other),
    ]);
  });
  return cells.length === 0 ? "Nothing was measured." : figureTable(titles, cells);
}

/** Returns one line of progress, with the first metric of each side. */
export function describeRound(row: Row, round: Samples): string {
  const [line] = linesOf([row], { rows: { [row.name]: [round] } });
  if (line === undefined) return `${row.name}: no figures`;
  const figures = [line.ours, ...line.others].map(({ side, value, ratio }) => {
    return `${side} ${formatNumber(value)}${ratio === null ? "" : ` (${formatRatio(ratio)})`}`;
  });
  return `${row.name}, ${line.metric.unit}: ${figures.join(", ")}`;
}

/** Returns one sentence for each figure that exceeds its limit. */
export function exceededLimitsOf(rows: readonly Row[], results: Results): readonly string[] {
  return linesOf(rows, results)
    .filter(({ metric, ours }) => ours.value > (metric.limit ?? Infinity))
    .map(({ row, metric, ours }) => {
      const figure = `${formatNumber(ours.value)} ${metric.unit}`.trim();
      return `${row.name}, ${metric.label}: ${figure} exceeds the limit of ${metric.limit}.`;
    });
}

/** Says what was measured, and where. */
export function describeConditions({ date, machine, versions, peers }: Results): string {
  const names = Object.entries({ ...versions, ...peers }).map(([side, version]) => {
    return side === version ? side : `${side} ${version}`;
  });
  const where = `${machine.cores} cores (${machine.cpuModel}) with Node ${machine.node}`;
  return `Measured on ${date}, on ${where}: ${names.join(", ")}.`;
}

/**
 * Describes a ratio, such as "1.5× better" or "2.0× worse". It is "about equal" within two
 * standard errors of 1, or within what two runs of the same code differ by.
 */
export function verdictOf(ratio: Estimate | null, better: Metric["better"]): string {
  if (ratio === null) return "";
  const factor = Math.max(ratio.mean, 1 / ratio.mean);
  if (factor < equalFactorMax || Math.log(factor) < 2 * (ratio.error ?? 0)) return "about equal";
  const isBetter = ratio.mean > 1 === (better === "higher");
  return `${factor.toFixed(factor < 9.95 ? 1 : 0)}× ${isBetter ? "better" : "worse"}`;
}

/** Formats a ratio with its standard error, such as "1.25 ± 3%". */
export function formatRatio(ratio: Estimate | null): string {
  if (ratio === null) return "";
  const mean = ratio.mean < 0.1 ? ratio.mean.toPrecision(2) : ratio.mean.toFixed(2);
  return ratio.error === null ? mean : `${mean} ± ${Math.ceil(ratio.error * 100)}%`;
}

/** Formats a number with three significant digits and thousands separators. */
export function formatNumber(value: number): string {
  return value.toLocaleString("en-US", { maximumSignificantDigits: 3 });
}

function formatTarget({ better, targets }: Metric, { side, ratio }: Summary): string {
  const target = targets?.[side];
  if (target === undefined || ratio === null) return "";
  const isMet = better === "higher" ? ratio.mean >= target : ratio.mean <= target;
  return `${better === "higher" ? "≥" : "≤"} ${target}: ${isMet ? "met" : "MISSED"}`;
}
