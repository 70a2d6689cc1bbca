// This file formats results as Markdown whose columns are aligned, so it also reads well as text.

import { markdownTable } from "@sordini/sim/markdown-table";
import { advantageOf, type Comparison, compare, type Figure, formatNumber } from "./comparisons.ts";
import { type Invocation, type Metrics, type Results, summarize } from "./results.ts";
import { loads, variants } from "./workloads.ts";

/** Returns the ratios, the costs and the conditions of the measurement. */
export function reportOf(results: Results): string {
  const parts = [ratioTable(results), costTable(results), conditionsOf(results)];
  return parts.filter((part) => part !== "").join("\n\n");
}

/** Returns a table of the medians, with their ratios to Kafka and the targets for those. */
export function ratioTable(results: Results): string {
  const comparisons = compare(results);
  const table = markdownTable([
    ["Measurement", "Kafka", "Before", "Sordini", "Target", "Sordini, page cache"],
    ...comparisons.map((comparison) => [
      `${comparison.label} (\`${comparison.workload}\`), ${comparison.unit}`,
      comparison.kafka === null ? "" : formatNumber(comparison.kafka),
      formatFigure(comparison.before),
      formatFigure(comparison.sordini),
      formatTarget(comparison),
      formatFigure(comparison.pageCache),
    ]),
  ]);
  const notes = ["Each figure is a median, and its ratio to Kafka's follows in parentheses."];
  const figures = comparisons.flatMap((each) => [each.before, each.sordini, each.pageCache]);
  if (figures.some((figure) => figure?.isFromOtherRun === true)) {
    notes.push("A ratio with † compares figures from separate runs of the benchmark.");
  }
  return `${table}\n\n${notes.join(" ")}`;
}

function formatFigure(figure: Figure | null): string {
  if (figure === null) return "";
  const { value, ratio, isFromOtherRun } = figure;
  if (ratio === null) return formatNumber(value);
  return `${formatNumber(value)} (${ratio.toFixed(2)}${isFromOtherRun ? "†" : ""})`;
}

function formatTarget(comparison: Comparison): string {
  const { better, target, sordini } = comparison;
  const bound = `${better === "higher" ? "≥" : "≤"} ${target}`;
  if (sordini === null || sordini.ratio === null) return bound;
  const isMet = advantageOf(comparison, sordini.ratio) >= advantageOf(comparison, target);
  return `${bound}: ${isMet ? "met" : "MISSED"}`;
}

const costColumns: readonly (readonly [title: string, metric: keyof Metrics])[] = [
  ["p50 ms", "p50Ms"],
  ["p99 ms", "p99Ms"],
  ["CPU s/GB", "cpuSPerGb"],
  ["CPU µs/request", "cpuUsPerRequest"],
  ["Client cores", "clientCores"],
  ["Other cores", "otherCores"],
];

/** Returns a table with the spread and the CPU costs of each load, or "" if none was measured. */
export function costTable(results: Results): string {
  const rows = loads.flatMap(({ name: workload }) =>
    variants.flatMap(({ name: variant }) => {
      const rate = summarize(results, { workload, variant }, "recordsPerS");
      if (rate === null) return [];
      const range = `${formatNumber(rate.min)} to ${formatNumber(rate.max)}`;
      const medians = costColumns.map(([, metric]) => {
        const summary = summarize(results, { workload, variant }, metric);
        return summary === null ? "" : formatNumber(summary.median);
      });
      return [[`\`${workload}\`, ${variant}`, String(rate.runs), range, ...medians]];
    }),
  );
  if (rows.length === 0) return "";
  const titles = ["Workload, variant", "Runs", "Records/s", ...costColumns.map(([title]) => title)];
  return markdownTable([titles, ...rows]);
}

/** Returns a Markdown list with the date, versions, durations and machine of each invocation. */
export function conditionsOf({ invocations }: Results): string {
  return invocations.map(describeInvocation).join("\n");
}

function describeInvocation(invocation: Invocation): string {
  const { startedAt, machine, settings, versions, runs } = invocation;
  const names = { kafka: "Kafka", before: "before at", sordini: "Sordini at" } as const;
  const systems = (["kafka", "sordini", "before"] as const)
    .filter((system) => versions[system] !== undefined)
    .map((system) => `${names[system]} ${versions[system]}`);
  const measured = [...new Set(runs.map(({ workload }) => workload))];
  return [
    `- ${startedAt.slice(0, 10)}: ${systems.join(", ")}${settings.usesTls ? ", with TLS" : ""}.`,
    `Workloads: ${measured.join(", ")}.`,
    `Loads ran for ${settings.measureSeconds} s after a lead-in of ${settings.leadInSeconds} s,`,
    `on clusters that were warmed up for ${describeWarmUps(invocation)}.`,
    `The machine had ${machine.cpus} cores (${machine.cpuModel}) and Node ${machine.node}.`,
    `Its loopback carried ${formatNumber(machine.loopbackMbPerS)} MB/s,`,
    `and a sync took ${formatNumber(machine.diskSyncP50Ms)} ms.`,
  ].join(" ");
}

function describeWarmUps({ settings, warmUps = [] }: Invocation): string {
  if (warmUps.length === 0) return `${settings.warmUpSeconds} s`;
  const names = { kafka: "Kafka", before: "before", sordini: "Sordini" } as const;
  const parts = warmUps.map(({ system, usesTls, seconds, hasSettled }) => {
    const end = hasSettled ? "until its rates stopped rising" : "until the time limit";
    return `${seconds} s (${names[system]}${usesTls ? " with TLS" : ""}, ${end})`;
  });
  return parts.join(", ");
}
