import { figureTable } from "@sordini/toolkit/markdown-table";
import type { ClusterSize } from "./large-cluster.ts";
import type { Measurement } from "./scenarios.ts";

/** One scenario at one size. */
export interface Row extends Measurement {
  readonly size: ClusterSize;
}

const columns: Readonly<Record<string, (row: Row) => number>> = {
  Brokers: ({ size }) => size.brokers,
  Partitions: ({ size }) => size.partitions,
  Records: ({ records }) => records,
  "Controller: visits": ({ controller }) => controller.visits,
  messages: ({ controller }) => controller.messages,
  "KB sent": ({ brokers, victim }) => (brokers.metadataBytes + victim.metadataBytes) / 1_000,
  "log sizes": ({ brokers, victim }) => brokers.logSizes + victim.logSizes,
  "controller CPU ms": ({ controller }) => controller.cpuMs,
  "Each broker: visits": ({ brokers, size }) => brokers.visits / (size.brokers - 1),
  "messages sent": ({ brokers, size }) => brokers.messages / (size.brokers - 1),
  "KB received": ({ brokers, size }) => brokers.metadataBytes / 1_000 / (size.brokers - 1),
  "broker CPU ms": ({ brokers, size }) => brokers.cpuMs / (size.brokers - 1),
};

/** Formats the rows as a Markdown table, in which the rows of a scenario are adjacent. */
export function tableOf(rows: readonly Row[]): string {
  const titles = ["Scenario", ...Object.keys(columns)];
  const grouped = [...Map.groupBy(rows, ({ scenario }) => scenario).values()].flat();
  const lines = grouped.map((row) => [
    row.scenario,
    ...Object.values(columns).map((valueOf) => formatNumber(valueOf(row))),
  ]);
  return `${figureTable(titles, lines)}\n`;
}

function formatNumber(value: number): string {
  return value.toLocaleString("en-US", { maximumFractionDigits: value < 10 ? 1 : 0 });
}
