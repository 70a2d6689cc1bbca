import type { EpisodeOutcome } from "../episodes.ts";
import type { RunOutcome, RunReport } from "../report.ts";
import { faultChart } from "./fault-chart.ts";
import { leaderChart } from "./leader-chart.ts";
import { latencyChart, rateChart } from "./rate-charts.ts";
import { style } from "./style.ts";
import { element, escaped } from "./svg.ts";
import { type Cell, table } from "./table.ts";
import { type Interval, TimeAxis } from "./time-axis.ts";

/** Renders the report as one HTML page with inline SVG charts and no scripts. */
export function reportPage(report: RunReport, outcome: RunOutcome): string {
  const title = `Chaos run, seed ${report.seed}`;
  const body = [
    element("h1", {}, title),
    element("p", {}, summary(report)),
    verdict(report),
    cards(report),
    timeline(report, outcome),
    recoveryTable(report),
    faultTable(outcome),
    calmTable(outcome),
  ];
  return [
    "<!doctype html>",
    '<html lang="en"><head><meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    element("title", {}, title),
    element("style", {}, style),
    `</head><body>${body.join("\n")}</body></html>`,
    "",
  ].join("\n");
}

function summary(report: RunReport): string {
  const faults = Object.entries(report.faults).map(([name, count]) => `${count} × ${name}`);
  const what = faults.length === 0 ? "no faults" : faults.join(", ");
  const skipped = report.skipped.map(({ fault, reason }) => ` Skipped: ${fault} (${reason}).`);
  const seconds = Math.round(report.durationMs / 1000);
  return escaped(`${seconds} s, durability ${report.durability}, ${what}.${skipped.join("")}`);
}

function verdict({ violations }: RunReport): string {
  if (violations.length === 0) {
    return element("div", { class: "verdict kept" }, "✓ All checks passed.");
  }
  const items = violations.map((text) => element("li", {}, escaped(text)));
  const heading = element("div", { class: "verdict broken" }, "✗ Checks failed:");
  return heading + element("ul", {}, items.join(""));
}

function cards(report: RunReport): string {
  const metrics: [string, number | string][] = [
    ["acknowledged", report.acknowledged],
    ["lost", report.lost],
    ["reordered", report.reordered],
    ["duplicated by retries", report.duplicated],
    ["failed sends", report.failed],
    ["episodes", report.episodes],
    ["leader changes", report.leaderChanges],
    ["false failovers", report.falseFailovers],
    ["time without faults", `${Math.round(report.calmMs / 1000)} s`],
    ["identical replica bytes", report.comparedBytes],
  ];
  const drawn = metrics.map(([name, value]) =>
    element("div", { class: "card" }, element("b", {}, spaced(value)) + element("span", {}, name)),
  );
  return element("div", { class: "cards" }, drawn.join(""));
}

function timeline({ durationMs }: RunReport, outcome: RunOutcome): string {
  const { episodes, leaders, controllers, seconds } = outcome;
  const axis = new TimeAxis({ endMs: durationMs, shaded: episodes.map(intervalOf) });
  return [
    element("h2", {}, "Timeline"),
    faultChart(axis, episodes),
    leaderChart(axis, { partitions: leaders, controllers, endMs: durationMs }),
    key([
      ["--one", "node 1"],
      ["--two", "node 2"],
      ["--three", "node 3"],
      ["--none", "no leader"],
    ]),
    rateChart(axis, seconds),
    latencyChart(axis, seconds),
    key([
      ["--three", "p50"],
      ["--fault", "p99"],
    ]),
  ].join("\n");
}

/** Returns the interval from an episode's first fault until its last fault was healed. */
function intervalOf({ faults }: EpisodeOutcome): Interval {
  return {
    fromMs: Math.min(...faults.map(({ fromMs }) => fromMs)),
    toMs: Math.max(...faults.map(({ toMs }) => toMs)),
  };
}

function key(entries: readonly (readonly [variable: string, name: string])[]): string {
  const items = entries.map(([variable, name]) =>
    element("span", {}, element("i", { style: `background:var(${variable})` }) + name),
  );
  return element("div", { class: "key" }, items.join(""));
}

function recoveryTable({ recovery }: RunReport): string {
  const columns = ["fault", "count", "since fault p50", "p99", "since healing p50", "p99"];
  const rows = Object.entries(recovery).map(([label, metrics]): Cell[] => [
    label,
    metrics.count,
    ms(metrics.sinceFaultP50Ms),
    ms(metrics.sinceFaultP99Ms),
    ms(metrics.sinceHealP50Ms),
    ms(metrics.sinceHealP99Ms),
  ]);
  return table("Recovery time until the next acknowledged record", columns, rows);
}

function faultTable({ episodes }: RunOutcome): string {
  const rows = episodes.flatMap(({ faults }, index) =>
    faults.map((span): Cell[] => [
      index + 1,
      `${(span.fromMs / 1000).toFixed(1)} s`,
      span.text,
      ms(span.toMs - span.fromMs),
      ms(span.recoveryMs),
      span.proof,
    ]),
  );
  const columns = ["episode", "at", "fault", "duration", "writes resumed after", "evidence"];
  return table("Faults", columns, rows);
}

function calmTable({ calmChanges }: RunOutcome): string {
  const rows = calmChanges.map(({ atMs, what, isFailover }): Cell[] => [
    `${(atMs / 1000).toFixed(1)} s`,
    what,
    isFailover ? "false failover" : "return to the preferred replica",
  ]);
  return table("Leader changes without a fault", ["at", "what", "kind"], rows);
}

function ms(value: number | null): string {
  return value === null ? "–" : `${spaced(Math.round(value))} ms`;
}

/** Formats a number with a narrow space between groups of three digits. */
function spaced(value: number | string): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, "\u202f");
}
