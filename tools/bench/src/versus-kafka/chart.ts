// This file chooses the rows of the README's chart: some fixed ones, and Sordini's worst.

import { type BarGroup, drawBarChart } from "../bar-chart.ts";
import { advantageOf, chartNeeds, formatNumber, verdictOf } from "../verdict.ts";
import { type Comparison, compare } from "./comparisons.ts";
import { checkPublishable } from "./publishable.ts";
import type { Results, Summary } from "./results.ts";

/** The second line of each fixed row, by the row's id. */
const notes = {
  "failover failoverS sordini kafka": "Of a leader that is not the controller",
  "failover freezeS sordini kafka": "Of a leader that is not the controller",
  "failover startS sordini kafka": "Until the first replicated record",
  "failover idleMb sordini kafka": "The largest node",
  "json-lz4 recordsPerS sordini kafka-fsync": "Writes with equal durability: both sync",
  "json-lz4 recordsPerS sordini kafka": "Writes with the defaults: only Sordini syncs",
  "many-waiting recordsPerS sordini kafka": "Writes with the defaults: only Sordini syncs",
  "transactions unitsPerS sordini kafka": "32 producers, three records each",
};

const worstCount = 2;

interface Row extends Omit<Comparison, "kafka" | "sordini"> {
  readonly kafka: Summary;
  readonly sordini: Summary;
  readonly advantage: number;
}

/** Returns the chart as an SVG document. Throws if a row is missing or was measured too briefly. */
export function chartOf(results: Results): string {
  const rows = rowsOf(results);
  const problems = [...checkPublishable(results), ...checkRows(rows, results)];
  if (problems.length > 0) throw new Error(`Cannot draw the chart. ${problems.join(" ")}`);
  const [first] = results.invocations;
  const tls = first?.settings.usesTls === true ? ", TLS" : "";
  const mixed = results.invocations.length > 1 ? " Rows differ in date and commit." : "";
  return drawBarChart({
    title: `Sordini compared with Apache Kafka ${first?.versions.kafka}`,
    subtitle:
      `Three nodes and the client share ${first?.machine.cpus} cores. Three replicas, ` +
      `acks=all${tls}. Medians of ${rows[0]?.sordini.runs} alternating runs.${mixed}`,
    groups: [
      ...Object.entries(notes).flatMap(([id, note]) =>
        rows.filter((row) => row.id === id).map((row) => groupOf(row, note)),
      ),
      ...rows.filter(isOrdinaryReplay).map((row) => {
        const isRate = row.metric === "unitsPerS";
        return groupOf(row, isRate ? "One consumer, 48 partitions" : "Another producer's latency");
      }),
      ...worstOf(rows).map((row) => {
        const what = row.metric === "bystanderP50Ms" ? ": another producer's latency" : "";
        return groupOf(row, `Among our worst${what}`);
      }),
    ],
  });
}

function rowsOf(results: Results): readonly Row[] {
  return compare(results)
    .flatMap(({ rows }) => rows)
    .flatMap(({ kafka, sordini, ...row }) => {
      if (kafka === null || sordini === null || sordini.isFromOtherRun) return [];
      return [{ ...row, kafka, sordini, advantage: advantageOf(sordini, kafka, row.better) }];
    });
}

function checkRows(rows: readonly Row[], { invocations }: Results): readonly string[] {
  const problems = Object.keys(notes)
    .filter((id) => !rows.some((row) => row.id === id))
    .map((id) => `There are no alternating runs of "${id}".`);
  const { runs, seconds } = chartNeeds;
  const areFew = rows.some(({ sordini }) => sordini.runs < runs);
  const areShort = invocations.some(({ settings }) => settings.measureSeconds < seconds);
  if (areFew || areShort) problems.push(`It needs --runs ${runs} and --seconds ${seconds}.`);
  return problems;
}

function isOrdinaryReplay({ workload }: Row): boolean {
  return workload === "replay-wide";
}

function worstOf(rows: readonly Row[]): readonly Row[] {
  return rows
    .filter((row) => !(row.id in notes) && !isOrdinaryReplay(row))
    .toSorted((a, b) => a.advantage - b.advantage)
    .slice(0, worstCount);
}

function groupOf({ label, unit, kafka, sordini, advantage }: Row, note: string): BarGroup {
  const bars = Object.entries({ Sordini: sordini, Kafka: kafka }).map(([name, { median }]) => {
    return { name, value: median, figure: `${formatNumber(median)} ${unit}` };
  });
  return { label, note, verdict: verdictOf(advantage), bars };
}
