import type { Verdict } from "@sordini/toolkit/history";
import { type Metrics, percentile } from "../support/metrics.ts";
import type { Convergence } from "./convergence.ts";
import type { RateSecond } from "./delivery-rate.ts";
import { type EpisodeOutcome, type FaultSpan, violationsOfEpisode } from "./episodes.ts";
import type { CalmChange, LeaderTerm } from "./leader-watch.ts";
import type { RunOptions } from "./options.ts";
import {
  describeRun,
  type LoadOutcome,
  type LoadReport,
  loadReportOf,
  type Row,
} from "./report-text.ts";
import type { Skipped } from "./requirements.ts";
import type { WorkloadVerdict } from "./workload.ts";

/** The results of a run, which may have ended early. */
export interface RunOutcome extends LoadOutcome {
  readonly options: RunOptions;
  readonly skipped: readonly Skipped[];
  readonly episodes: readonly EpisodeOutcome[];
  readonly durationMs: number;
  /** The number of times that the tail reader restarted after an error. */
  readonly tailRestarts: number;
  readonly calmMs: number;
  readonly calmChanges: readonly CalmChange[];
  readonly leaders: ReadonlyMap<number, readonly LeaderTerm[]>;
  readonly controllers: readonly LeaderTerm[];
  readonly seconds: readonly RateSecond[];
  /** The comparison of the replicas, or null if the run made none. */
  readonly convergence: Convergence | null;
  readonly verdicts: readonly WorkloadVerdict[];
  readonly historyPath: string;
  readonly reportPath: string;
}

/** The recovery times for one kind of fault, or for one combination of kinds. */
export interface RecoveryMetrics {
  readonly count: number;
  /** The time from the fault to the next acknowledged record on the slowest affected partition. */
  readonly sinceFaultP50Ms: number | null;
  readonly sinceFaultP99Ms: number | null;
  /** The time from healing until every partition has acknowledged a record. */
  readonly sinceHealP50Ms: number | null;
  readonly sinceHealP99Ms: number | null;
}

export interface RunReport extends LoadReport, Metrics {
  readonly seed: number;
  readonly durability: RunOptions["durability"];
  readonly workloads: readonly WorkloadVerdict[];
  /** How often each fault happened. */
  readonly faults: Readonly<Record<string, number>>;
  readonly skipped: readonly Skipped[];
  readonly episodes: number;
  readonly recovery: Readonly<Record<string, RecoveryMetrics>>;
  /** The longest time from a fault until the affected partitions accepted writes. */
  readonly pauseMsMax: number | null;
  /** The longest time from healing until the workload had shown new progress. */
  readonly progressMsMax: number | null;
  /** The number of partition leader changes, for any reason. */
  readonly leaderChanges: number;
  readonly leaderChangesWhileCalm: number;
  /** Leader or controller changes in calm phases, except for returns to the preferred replica. */
  readonly falseFailovers: number;
  readonly calmMs: number;
  readonly tailRestarts: number;
  /** The number of partitions whose replicas were compared, and the bytes found identical. */
  readonly comparedPartitions: number;
  readonly comparedBytes: number;
  readonly durationMs: number;
  readonly historyPath: string;
  readonly reportPath: string;
}

const killing = ["kill", "kill-all", "power-loss"];

export function reportOf(outcome: RunOutcome, verdict: Verdict): RunReport {
  const { options, episodes, calmChanges, convergence } = outcome;
  const load = loadReportOf(outcome, verdict);
  const happened = spansOf(episodes).filter((span) => span.happened);
  const recovery = recoveryMetrics(episodes);
  const pauses = happened.map(({ recoveryMs }) => recoveryMs);
  const waits = episodes.flatMap(({ progressMs }) => progressMs ?? []);
  return {
    ...load,
    workloads: outcome.verdicts,
    kills: happened.filter(({ kind }) => killing.includes(kind)).length,
    failoverP50Ms: recovery["kill"]?.sinceFaultP50Ms ?? null,
    failoverP99Ms: recovery["kill"]?.sinceFaultP99Ms ?? null,
    seed: options.seed,
    durability: options.durability,
    faults: countBy(happened.map(({ kind }) => kind)),
    skipped: outcome.skipped,
    episodes: episodes.length,
    recovery,
    pauseMsMax: percentile(pauses, 1),
    progressMsMax: percentile(waits, 1),
    leaderChanges: [...outcome.leaders.values()].reduce((sum, { length }) => sum + length - 1, 0),
    leaderChangesWhileCalm: calmChanges.length,
    falseFailovers: falseFailovers(outcome).length,
    calmMs: Math.round(outcome.calmMs),
    tailRestarts: outcome.tailRestarts,
    comparedPartitions: convergence?.partitions ?? 0,
    comparedBytes: convergence?.bytes ?? 0,
    durationMs: outcome.durationMs,
    historyPath: outcome.historyPath,
    reportPath: outcome.reportPath,
    violations: [
      ...load.violations,
      ...violationsOfRun(outcome),
      ...outcome.verdicts.flatMap(({ violations }) => violations),
    ],
  };
}

function spansOf(episodes: readonly EpisodeOutcome[]): FaultSpan[] {
  return episodes.flatMap(({ faults }) => faults);
}

function countBy(names: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const name of names.toSorted()) counts[name] = (counts[name] ?? 0) + 1;
  return counts;
}

function recoveryMetrics(episodes: readonly EpisodeOutcome[]): Record<string, RecoveryMetrics> {
  const byLabel = Map.groupBy(episodes, ({ label }) => label);
  const labels = [...byLabel.keys()].toSorted();
  return Object.fromEntries(
    labels.map((label) => {
      const group = byLabel.get(label) ?? [];
      const sinceFault = spansOf(group).map(({ recoveryMs }) => recoveryMs);
      const sinceHeal = group.map(({ afterHealMs }) => afterHealMs);
      const metrics: RecoveryMetrics = {
        count: group.length,
        sinceFaultP50Ms: percentile(sinceFault, 0.5),
        sinceFaultP99Ms: percentile(sinceFault, 0.99),
        sinceHealP50Ms: percentile(sinceHeal, 0.5),
        sinceHealP99Ms: percentile(sinceHeal, 0.99),
      };
      return [label, metrics];
    }),
  );
}

function falseFailovers({ calmChanges }: RunOutcome): readonly CalmChange[] {
  return calmChanges.filter(({ isFailover }) => isFailover);
}

/** Returns the violations of the run itself, as opposed to those in its history. */
function violationsOfRun(outcome: RunOutcome): string[] {
  const { episodes, convergence } = outcome;
  const violations: string[] = [];
  violations.push(...episodes.flatMap(violationsOfEpisode));
  violations.push(...(convergence?.differences ?? []).map((text) => `Convergence: ${text}`));
  // A leader change between episodes may be a delayed effect of a fault, so it counts as a
  // violation only in a run without any faults.
  if (episodes.length > 0) return violations;
  return [...violations, ...falseFailovers(outcome).map(({ what }) => `false failover: ${what}`)];
}

/** Formats the report for the terminal. */
export function describeReport(report: RunReport): string {
  const { comparedBytes, comparedPartitions } = report;
  const compared = `${comparedBytes} bytes equal, ${comparedPartitions} partitions`;
  return describeRun(report, [
    ...report.workloads.flatMap(({ rows }) => rows),
    ...report.skipped.map(({ fault, reason }): Row => ["SKIPPED", `${fault}: ${reason}`]),
    // A scenario with its own steps has no calm phases and no episodes.
    ...(report.calmMs === 0 ? [] : rowsOfFaults(report)),
    ["reader restarts", String(report.tailRestarts)],
    ["replicas", comparedPartitions === 0 ? "not compared" : compared],
    ["history", report.historyPath],
    ["report", report.reportPath],
  ]);
}

function rowsOfFaults(report: RunReport): readonly Row[] {
  const { leaderChanges, leaderChangesWhileCalm, pauseMsMax, progressMsMax } = report;
  const faults = Object.entries(report.faults).map(([name, count]) => `${count} ${name}`);
  const calm = `${report.falseFailovers} false failovers in ${Math.round(report.calmMs / 1000)} s`;
  const slowest = `writes ${pauseMsMax} ms since fault, workload ${progressMsMax} ms since healing`;
  return [
    ["faults", faults.length === 0 ? "none" : faults.join(", ")],
    ["leader changes", `${leaderChanges} (${leaderChangesWhileCalm} without a fault)`],
    ["without faults", calm],
    ["slowest", pauseMsMax === null ? "-" : slowest],
    ...Object.entries(report.recovery).map(
      ([label, metrics]): Row => ["recovery", describeRecovery(label, metrics)],
    ),
  ];
}

function describeRecovery(label: string, metrics: RecoveryMetrics): string {
  const { count, sinceFaultP50Ms, sinceFaultP99Ms, sinceHealP50Ms, sinceHealP99Ms } = metrics;
  return (
    `${label} (${count}): since fault p50 ${sinceFaultP50Ms} ms, p99 ${sinceFaultP99Ms} ms; ` +
    `since healing p50 ${sinceHealP50Ms} ms, p99 ${sinceHealP99Ms} ms`
  );
}
