// `npm run gen` derives the published figures from the results files, so that they cannot disagree.
// scripts/docs.test.ts fails if a document is out of date.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { figureTable } from "@sordini/toolkit/markdown-table";
import { catalog } from "../catalog.ts";
import { readResults, type Results } from "../measuring/results.ts";
import { ownSide, type Settings } from "../measuring/row.ts";
import { fullSettings } from "../options.ts";
import { kafka } from "../systems/clusters.ts";
import { describeCosts, describePartitionLimit } from "./capacity.ts";
import { brokerChart, clientChart, describeHeadlines } from "./headlines.ts";
import { acksOneSections, brokerSections, otherSections, publishedNames } from "../published.ts";
import { describeConditions, formatNumber, formatRatio, linesOf, verdictOf } from "./tables.ts";
import type { Line } from "./tables.ts";

const resultsFile = "tools/bench/results.json";
const acksOneFile = "tools/bench/results-acks-one.json";

/**
 * Returns the correct content of each file that shows benchmark results, by its path from the
 * repository's `root`. Throws if the results are missing, are unfair or lack a headline's row, or
 * if a document lacks its delimiters.
 */
export function benchmarkDocuments(root: string): ReadonlyMap<string, string> {
  const acksOne = readPublishable(root, acksOneFile);
  const read = (path: string) => readFileSync(join(root, path), "utf8");
  return documentsOf(readPublishable(root, resultsFile), read, acksOne);
}

function readPublishable(root: string, file: string): Results {
  const results = readResults(join(root, file));
  const problem = checkPublishable(results);
  if (problem !== null) throw new Error(`Cannot publish ${file}: ${problem}`);
  return results;
}

/** Returns the reason not to publish the results, or null. Short runs have flattered Sordini. */
export function checkPublishable({ settings, versions }: Results): string | null {
  const sides = Object.keys(versions).join(" and ");
  if (sides !== `${ownSide} and ${kafka.side}`) return `it compares ${sides}.`;
  const keys = Object.keys(fullSettings) as (keyof Settings)[];
  const reduced = keys.find((key) => settings[key] < fullSettings[key]);
  if (reduced === undefined) return null;
  return `its ${reduced} is ${settings[reduced]}, and must be at least ${fullSettings[reduced]}.`;
}

/** Returns the documents for any results. `read` returns the current text at a path. */
export function documentsOf(
  results: Results,
  read: (path: string) => string,
  acksOne: Results | null = null,
): Map<string, string> {
  const linesIn = (names: readonly string[]) => shownLinesOf(names, results);
  const brokers = linesIn(Object.values(brokerSections).flat());
  const clients = linesIn(otherSections.clients);
  const peerTable = (names: readonly string[]): string =>
    comparisonTable(
      linesIn(names).map((line) => cellsOf(line, { namesPeer: true })),
      "Its figure",
    );
  const missing = publishedNames.filter((name) => !(name in results.rows));
  const gaps = missing.length === 0 ? "" : ` These rows are missing: ${missing.join(", ")}.`;
  const sectionsByPath = {
    "README.md": { headlines: describeHeadlines(brokers, results) },
    "docs/performance.md": {
      conditions: `${describeConditions(results)}${gaps}`,
      brokers: brokerTable(brokerSections, results),
      "acks-one":
        acksOne === null
          ? "Nothing was measured."
          : `${describeConditions(acksOne)}\n\n${brokerTable(acksOneSections, acksOne)}`,
      bystander: bystanderTable(brokers.filter(isBystander)),
      clients: clientTable(clients),
      serdes: peerTable(otherSections.serdes),
      streams: peerTable(otherSections.streams),
      files: peerTable(otherSections.files),
      console: peerTable(otherSections.console),
    },
    "docs/operations/sizing.md": {
      costs: describeCosts(results),
      "partition-limit": describePartitionLimit(results),
    },
  };
  const pages = Object.entries(sectionsByPath).map(([path, contents]) => {
    return [path, replaceSections({ path, text: read(path) }, contents)] as const;
  });
  return new Map([
    ...pages,
    ["docs/images/versus-kafka.svg", brokerChart(brokers, results)],
    ["docs/images/node-clients.svg", clientChart(clients, results)],
  ]);
}

function shownLinesOf(names: readonly string[], results: Results): readonly Line[] {
  const rows = names.flatMap((name) => catalog.filter((row) => row.name === name));
  return linesOf(rows, results).filter(({ metric }) => metric.isDetail !== true);
}

function brokerTable(sections: typeof brokerSections, results: Results): string {
  const cells = Object.entries(sections).flatMap(([title, names]) => [
    [`**${title}**`],
    ...shownLinesOf(names, results)
      .filter((line) => !isBystander(line))
      .map((line) => cellsOf(line, { namesPeer: false })),
  ]);
  return comparisonTable(cells, kafka.side);
}

function comparisonTable(cells: readonly (readonly string[])[], peerTitle: string): string {
  if (cells.length === 0) return "Nothing was measured.";
  const titles = ["Measurement", ownSide, "Beside", peerTitle, `${ownSide} is`];
  return figureTable(titles, cells);
}

/** Only a row's first line has its title, so that the lines of one row read as a block. */
function cellsOf(line: Line, { namesPeer }: { readonly namesPeer: boolean }): readonly string[] {
  const { row, key, metric, ours } = line;
  const isFirst = Object.keys(row.metrics)[0] === key;
  const what = [metric.label, metric.unit].filter(Boolean).join(", ");
  const own = [isFirst ? `${row.title} (\`${row.name}\`): ${what}` : `… ${what}`];
  const [other] = line.others;
  if (other === undefined) return [...own, formatNumber(ours.value)];
  const verdict = verdictOf(other.ratio, metric.better);
  const error = other.ratio?.error ?? null;
  return [
    ...own,
    formatNumber(ours.value),
    namesPeer ? other.side : "",
    formatNumber(other.value),
    error === null ? verdict : `${verdict} (±${Math.ceil(error * 100)}%)`,
  ];
}

function isBystander({ metric }: Line): boolean {
  return metric.label?.startsWith("bystander") === true;
}

/** Returns a table with one line for each load, and both sides' median and longest waits. */
function bystanderTable(lines: readonly Line[]): string {
  const cells = [...Map.groupBy(lines, ({ row }) => row)].map(([row, metrics]) => [
    `\`${row.name}\``,
    ...metrics
      .flatMap(({ ours, others }) => [ours, ...others])
      .map(({ value }) => formatNumber(value)),
  ]);
  const titles = ["Median", "Longest"].flatMap((wait) => [`${wait}, ms: ${ownSide}`, kafka.side]);
  return figureTable(["Load", ...titles], cells);
}

/** Returns a table with one line for each program, and one column for each metric. */
function clientTable(lines: readonly Line[]): string {
  const cells = [...Map.groupBy(lines, ({ row }) => row)].flatMap(([row, metrics]) => {
    const columns = metrics.map(({ ours, others }) => [ours, ...others]);
    const programs = (columns[0] ?? []).map(({ side, ratio }, index) => {
      const figures = columns.map((column) => formatNumber(column[index]?.value ?? Number.NaN));
      return [side, ...figures, formatRatio(ratio)];
    });
    return [[`**${row.title}**`], ...programs];
  });
  if (cells.length === 0) return "Nothing was measured.";
  const titles = ["Client", "Records/s", "CPU µs/record", "Peak MB", "Sordini's rate over it"];
  return figureTable(titles, cells);
}

/** Replaces the text between each section's delimiters. Throws if a section has no delimiters. */
export function replaceSections(
  { path, text }: { readonly path: string; readonly text: string },
  sections: Readonly<Record<string, string>>,
): string {
  return Object.entries(sections).reduce((page, [name, content]) => {
    const opening = `<!-- npm run gen: ${name} -->`;
    const closing = `<!-- end of ${name} -->`;
    const start = page.indexOf(opening);
    const end = page.indexOf(closing, start);
    if (start < 0 || end < 0) throw new Error(`${path} needs the lines ${opening} and ${closing}`);
    return `${page.slice(0, start)}${opening}\n\n${content}\n\n${page.slice(end)}`;
  }, text);
}
