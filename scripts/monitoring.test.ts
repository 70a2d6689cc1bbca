import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type MetricDefinition, metrics } from "@sordini/telemetry/metric-definitions";
import { expect, test } from "vitest";
import { readComposeFile } from "./compose/file.ts";
import {
  alertRules,
  dashboard,
  dashboardQueries,
  type Panel,
  prometheusConfig,
  readText,
  root,
} from "./monitoring/files.ts";

// These tests check deploy/monitoring without Prometheus. `npm run task test:monitoring` runs it.

const definitions = new Map<string, MetricDefinition>(Object.entries(metrics));

function definitionOf(series: string): MetricDefinition | undefined {
  const histogram = definitions.get(series.replace(/_(bucket|count|sum)$/, ""));
  return histogram?.type === "histogram" ? histogram : definitions.get(series);
}

/** Returns the metrics and labels that a query names, but that no node reports. */
function unknownNamesIn(expr: string): string[] {
  const series = expr.match(/\b(kafka|sordini|process|nodejs)_\w+/g) ?? [];
  const labels = series.flatMap((name) => definitionOf(name)?.labels ?? []);
  const known = new Set([...labels, "job", "instance", "le"]);
  const matched = expr.match(/\w+(?==~?")/g) ?? [];
  const grouped = [...expr.matchAll(/\bby \(([^)]*)\)/g)].flatMap(([, list = ""]) =>
    list.split(", "),
  );
  return [
    ...series.filter((name) => definitionOf(name) === undefined),
    ...[...matched, ...grouped].filter((label) => !known.has(label)),
  ];
}

test("the dashboard and the alert rules name only metrics and labels that exist", () => {
  const misspelled = 'sum by (group) (kafka_consumergroup_lag{topics="a"}) + kafka_lag';
  expect(unknownNamesIn(misspelled)).toEqual(["kafka_lag", "topics", "group"]);
  const queries = [...dashboardQueries, ...alertRules];
  expect(queries.flatMap(({ expr }) => unknownNamesIn(expr))).toEqual([]);
});

test.each(alertRules)("$alert has a summary, a runbook and a test", ({ alert, annotations }) => {
  const page = "docs/operations/monitoring.md";
  expect(annotations.summary).toMatch(/\.$/);
  expect(annotations.runbook).toBe(`${page}#${alert.toLowerCase()}`);
  expect(readFileSync(join(root, page), "utf8")).toContain(`\n### ${alert}\n`);
  expect(readText("alerts.test.yml")).toContain(`alertname: ${alert}\n`);
});

test("the panels fill the dashboard's 24 columns without overlapping", () => {
  const cellsOf = ({ gridPos: { x, y, w, h } }: Panel): number[] =>
    Array.from({ length: w * h }, (_, index) => (y + Math.floor(index / w)) * 24 + x + (index % w));
  const cells = dashboard.panels.flatMap(cellsOf).sort((a, b) => a - b);
  expect(cells).toEqual([...cells.keys()]);
});

test("Prometheus scrapes every node of the compose file", () => {
  const { services } = readComposeFile(join(root, "docker-compose.yml"));
  const addresses = services.map(({ name, environment }) =>
    environment["SORDINI_HTTP_LISTENERS"]?.replace("http://", name),
  );
  expect(prometheusConfig.scrape_configs).toMatchObject([
    { static_configs: [{ targets: addresses }] },
  ]);
});
