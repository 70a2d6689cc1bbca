import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { figureTable } from "@sordini/toolkit/markdown-table";
import type { Measurement } from "./measure.ts";
import { type Product, products } from "./products.ts";
import { scenarios } from "./scenarios.ts";

/** `version` is Kafka's version or Sordini's commit. */
export type Result = Measurement & { readonly version: string; readonly date: string };

export const pagePath = join(import.meta.dirname, "../../../../docs/how-we-test.md");
const names = { sordini: "Sordini", kafka: "Kafka" } as const;

/** Stores the result of one scenario, and rewrites the table in the documentation. */
export function saveResult(product: Product, scenario: string, result: Result): void {
  const results = { ...readResults(product), [scenario]: result };
  writeFileSync(pathOf(product), `${JSON.stringify(results, null, 2)}\n`);
  const section = /(?<=<!-- npm run task chaos:table -->\n).*(?=<!-- end of faults -->)/s;
  writeFileSync(
    pagePath,
    readFileSync(pagePath, "utf8").replace(section, `\n${formatTable()}\n\n`),
  );
}

/** Formats the stored results as a Markdown table, followed by their conditions. */
export function formatTable(): string {
  const columns = products.map(readResults);
  const rows = scenarios.map(({ name, title }) => {
    const results = columns.map((column) => column[name]);
    return [title, ...results.map(formatLost), ...results.map(formatOutage)];
  });
  const titles = [
    "Fault",
    "Records lost: Sordini",
    "Kafka",
    "Seconds without writes: Sordini",
    "Kafka",
  ];
  const conditions = products.flatMap(formatConditions).join("; ");
  return `${figureTable(titles, rows)}\n\nMeasured: ${conditions}.`;
}

function formatLost(result: Result | undefined): string {
  if (result === undefined) return "not measured";
  return result.lost === null ? "unreadable" : `${result.lost} of ${result.acknowledged}`;
}

function formatOutage(result: Result | undefined): string {
  if (result === undefined) return "not measured";
  const seconds = result.secondsWithoutWrites;
  return result.hasResumed ? String(seconds) : `${seconds}, and did not resume`;
}

function formatConditions(product: Product): string[] {
  const results = Object.values(readResults(product));
  if (results.length === 0) return [];
  const all = (key: "version" | "cores") =>
    [...new Set(results.map((each) => each[key]))].join(" or ");
  const loads = results.map(({ loadAverage }) => loadAverage);
  return [
    `${names[product]} ${all("version")} on ${all("cores")} cores, ` +
      `at a load of ${Math.min(...loads)} to ${Math.max(...loads)}`,
  ];
}

function readResults(product: Product): Record<string, Result> {
  const path = pathOf(product);
  return existsSync(path) ? (JSON.parse(readFileSync(path, "utf8")) as Record<string, Result>) : {};
}

function pathOf(product: Product): string {
  return join(import.meta.dirname, `../../results/${product}.json`);
}
