// This module reads the files in deploy/monitoring.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";

export const root = join(import.meta.dirname, "../..");
export const monitoringDirectory = join(root, "deploy/monitoring");

export interface AlertRule {
  readonly alert: string;
  readonly expr: string;
  readonly annotations: { readonly summary?: string; readonly runbook?: string };
}

export interface Panel {
  readonly title: string;
  readonly gridPos: Readonly<Record<"x" | "y" | "w" | "h", number>>;
  readonly targets?: readonly { readonly expr: string }[];
}

interface Dashboard {
  readonly panels: readonly Panel[];
  readonly templating: { readonly list: readonly { name: string; type: string; query: string }[] };
}

export interface PrometheusConfig {
  readonly scrape_configs: readonly {
    readonly job_name: string;
    readonly static_configs: readonly { readonly targets: readonly string[] }[];
  }[];
}

/** Returns the text of a file in deploy/monitoring. */
export function readText(name: string): string {
  return readFileSync(join(monitoringDirectory, name), "utf8");
}

export const prometheusConfig = parse(readText("prometheus.yml")) as PrometheusConfig;

const { groups } = parse(readText("alerts.yml")) as { groups: { rules: AlertRule[] }[] };
export const alertRules = groups.flatMap(({ rules }) => rules);

export const dashboard = JSON.parse(readText("grafana/dashboards/sordini.json")) as Dashboard;

/** The PromQL of each panel and variable. It still contains Grafana's `$variables`. */
export const dashboardQueries = [
  ...dashboard.panels.flatMap(({ title, targets = [] }) =>
    targets.map(({ expr }) => ({ title, expr })),
  ),
  ...dashboard.templating.list
    .filter(({ type }) => type === "query")
    .map(({ name, query }) => ({
      title: `$${name}`,
      expr: query.replace(/^label_values\((.*), (\w+)\)$/, "count by ($2) ($1)"),
    })),
];
