// This file formats results as Markdown whose columns are aligned, so it also reads well as text.

import { markdownTable } from "@sordini/sim/markdown-table";
import { advantageOf, formatNumber, formatSpread, verdictOf } from "../verdict.ts";
import { type ComparedSection, type Comparison, compare, type Figure } from "./comparisons.ts";
import { type Invocation, type Metrics, type Results, summarize } from "./results.ts";
import { shapes } from "./shapes.ts";
import { loads, type System, variants } from "./workloads.ts";

/** Returns the ratios, the costs and the conditions of the measurement. */
export function reportOf(results: Results): string {
  const parts = [
    targetTable(results),
    stallTable(results),
    costTable(results),
    conditionsOf(results),
  ];
  return parts.filter((part) => part !== "").join("\n\n");
}

/** Returns the table for users, with the medians, their ranges, and each verdict in words. */
export function resultTable(results: Results): string {
  const titles = ["Kafka", "Sordini", "Sordini is"];
  return sectionTable(compare(results), titles, ({ kafka, sordini, better }) => {
    const figures = [kafka, sordini].map((each) => (each === null ? "" : formatSpread(each)));
    if (kafka === null || sordini === null) return figures;
    const mark = sordini.isFromOtherRun ? "†" : "";
    return [...figures, verdictOf(advantageOf(sordini, kafka, better)) + mark];
  });
}

/** Returns the table for developers, with the version of `--before` and the targets. */
export function targetTable(results: Results): string {
  const table = sectionTable(compare(results), ["Kafka", "Before", "Sordini", "Target"], (row) => [
    row.kafka === null ? "" : formatNumber(row.kafka.median),
    formatFigure(row.before),
    formatFigure(row.sordini),
    formatTarget(row),
  ]);
  return `Each figure is a median, and its ratio to Kafka's follows in parentheses.\n\n${table}`;
}

function sectionTable(
  sections: readonly ComparedSection[],
  titles: readonly string[],
  cellsOf: (row: Comparison) => readonly string[],
): string {
  const table = markdownTable([
    ["Measurement", ...titles],
    ...sections.flatMap(({ title, rows }) => [
      [`**${title}**`, ...titles.map(() => "")],
      ...rows.map((row) => [`${row.label} (\`${row.workload}\`), ${row.unit}`, ...cellsOf(row)]),
    ]),
  ]);
  if (!table.includes("†")) return table;
  return `${table}\n\nA ratio with † compares figures from separate runs of the benchmark.`;
}

const systemTitles = { kafka: "Kafka", before: "Before", sordini: "Sordini" } as const;

/** Returns a table of the bystander's longest wait in any run, or "" if no shape was measured. */
export function stallTable(
  results: Results,
  systems: readonly System[] = ["kafka", "before", "sordini"],
): string {
  const rows = shapes.flatMap(({ name: workload }) => {
    const cells = systems.map((variant) => {
      const summary = summarize(results, { workload, variant }, "bystanderMaxMs");
      return summary === null ? "" : formatNumber(summary.max);
    });
    return cells.every((cell) => cell === "") ? [] : [[`\`${workload}\``, ...cells]];
  });
  if (rows.length === 0) return "";
  const titles = systems.map((system) => systemTitles[system]);
  return markdownTable([["The bystander's longest wait in any run, ms", ...titles], ...rows]);
}

function formatFigure(figure: Figure | null): string {
  if (figure === null) return "";
  const { median: value, ratio, isFromOtherRun } = figure;
  if (ratio === null) return formatNumber(value);
  return `${formatNumber(value)} (${ratio.toFixed(2)}${isFromOtherRun ? "†" : ""})`;
}

function formatTarget({ better, target, sordini }: Comparison): string {
  if (target === undefined) return "";
  const bound = `${better === "higher" ? "≥" : "≤"} ${target}`;
  if (sordini === null || sordini.ratio === null) return bound;
  const isMet = better === "higher" ? sordini.ratio >= target : sordini.ratio <= target;
  return `${bound}: ${isMet ? "met" : "MISSED"}`;
}

const costColumns: readonly (readonly [title: string, metric: keyof Metrics])[] = [
  ["p50 ms", "p50Ms"],
  ["p99 ms", "p99Ms"],
  ["CPU s/GB", "cpuSPerGb"],
  ["CPU µs/request", "cpuUsPerRequest"],
  ["CPU µs/unit", "cpuUsPerUnit"],
  ["Broker cores", "brokerCores"],
  ["Client cores", "clientCores"],
  ["Other cores", "otherCores"],
];

/** Returns a table with the spread and the CPU costs of each load, or "" if none was measured. */
export function costTable(results: Results): string {
  const rows = loads.flatMap(({ name: workload, unit }) =>
    variants.flatMap(({ name: variant }) => {
      const metric = unit === undefined ? "recordsPerS" : "unitsPerS";
      const rate = summarize(results, { workload, variant }, metric);
      if (rate === null) return [];
      const range = `${formatNumber(rate.min)} to ${formatNumber(rate.max)}`;
      const medians = costColumns.map(([, column]) => {
        const summary = summarize(results, { workload, variant }, column);
        return summary === null ? "" : formatNumber(summary.median);
      });
      return [[`\`${workload}\`, ${variant}`, String(rate.runs), range, ...medians]];
    }),
  );
  if (rows.length === 0) return "";
  const titles = [
    "Workload, variant",
    "Runs",
    "Per second",
    ...costColumns.map(([title]) => title),
  ];
  return markdownTable([titles, ...rows]);
}

/** Returns a Markdown list with the date, workloads, versions and machine of each invocation. */
export function conditionsOf({ invocations }: Results): string {
  return invocations.map(describeInvocation).join("\n");
}

function describeInvocation(invocation: Invocation): string {
  const { startedAt, machine, settings, versions, failures = [] } = invocation;
  const names = { kafka: "Kafka", before: "an older Sordini at", sordini: "Sordini at" } as const;
  const systems = (["kafka", "sordini", "before"] as const)
    .filter((system) => versions[system] !== undefined)
    .map((system) => `${names[system]} ${versions[system]}`);
  const measured = new Set(invocation.runs.map(({ workload }) => `\`${workload}\``));
  const failed = failures.map(({ workload, variant }) => `${workload} (${variant})`);
  return [
    `- ${startedAt.slice(0, 10)}: ${systems.join(", ")}${settings.usesTls ? ", with TLS" : ""}.`,
    `The workloads were ${[...measured].join(", ")}.`,
    `Loads ran for ${settings.measureSeconds} s after a lead-in of ${settings.leadInSeconds} s.`,
    ...describeWarmUps(invocation),
    `The machine had ${machine.cpus} cores (${machine.cpuModel}) and Node ${machine.node}.`,
    `Its loopback carried ${formatNumber(machine.loopbackMbPerS)} MB/s,`,
    `and a sync took ${formatNumber(machine.diskSyncP50Ms)} ms.`,
    ...(failed.length === 0 ? [] : [`These runs failed: ${failed.join(", ")}.`]),
  ].join(" ");
}

function describeWarmUps({ warmUps = [] }: Invocation): readonly string[] {
  return warmUps
    .filter(({ system }) => system !== "before")
    .map(({ system, usesTls, seconds, hasSettled }) => {
      const name = `${systemTitles[system]}${usesTls ? " with TLS" : ""}`;
      const end = hasSettled ? "until its rates stopped rising" : "until the time limit";
      return `${name} was warmed up for ${seconds} s, ${end}.`;
    });
}
