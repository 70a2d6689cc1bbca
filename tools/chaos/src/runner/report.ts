import type { Verdict } from "@sordini/toolkit/history";
import { percentile } from "../support/metrics.ts";
import type { LoadOutcome } from "../load-run.ts";
import type { TimedOptions } from "../options.ts";
import {
  type CommonReport,
  describeRun,
  type Row,
  violationsOfEnd,
  violationsOfHistory,
} from "./report-text.ts";
import type { Convergence } from "./convergence.ts";
import type { RateSecond } from "./delivery-rate.ts";
import type { EpisodeOutcome, FaultSpan } from "./episodes.ts";
import type { CalmChange, LeaderTerm } from "./leader-watch.ts";
import type { Skipped } from "./requirements.ts";

/** The results of a timed run, which may have ended early. */
export interface TimedOutcome extends LoadOutcome {
  readonly options: TimedOptions;
  readonly skipped: readonly Skipped[];
  readonly episodes: readonly EpisodeOutcome[];
  /** The number of calm phases in which no record was acknowledged. */
  readonly idlePhases: number;
  readonly calmMs: number;
  readonly calmChanges: readonly CalmChange[];
  readonly leaders: ReadonlyMap<number, readonly LeaderTerm[]>;
  readonly controllers: readonly LeaderTerm[];
  readonly seconds: readonly RateSecond[];
  /** The comparison of the replicas, or null if the run ended before it. */
  readonly convergence: Convergence | null;
  /** The violations of the additional workload, if the run had one. */
  readonly workloadViolations: readonly string[];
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

export interface TimedReport extends CommonReport {
  readonly seed: number;
  readonly minutes: number;
  readonly durability: TimedOptions["durability"];
  /** How often each fault happened. */
  readonly faults: Readonly<Record<string, number>>;
  readonly skipped: readonly Skipped[];
  readonly episodes: number;
  readonly recovery: Readonly<Record<string, RecoveryMetrics>>;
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

export function timedReportOf(outcome: TimedOutcome, verdict: Verdict): TimedReport {
  const { options, episodes, calmChanges, convergence } = outcome;
  const { acknowledged, read, lost, reordered, duplicated } = verdict;
  const happened = spansOf(episodes).filter((span) => span.happened);
  const recovery = recoveryMetrics(episodes);
  return {
    acknowledged,
    read,
    lost,
    reordered,
    duplicated,
    startMs: outcome.startMs,
    kills: happened.filter(({ kind }) => killing.includes(kind)).length,
    failoverP50Ms: recovery["kill"]?.sinceFaultP50Ms ?? null,
    failoverP99Ms: recovery["kill"]?.sinceFaultP99Ms ?? null,
    seed: options.seed,
    minutes: options.minutes,
    durability: options.durability,
    faults: countBy(happened.map(({ kind }) => kind)),
    skipped: outcome.skipped,
    episodes: episodes.length,
    recovery,
    leaderChanges: [...outcome.leaders.values()].reduce((sum, { length }) => sum + length - 1, 0),
    leaderChangesWhileCalm: calmChanges.length,
    falseFailovers: falseFailovers(outcome).length,
    calmMs: Math.round(outcome.calmMs),
    sent: outcome.sent,
    failed: outcome.failed,
    tailRestarts: outcome.tailRestarts,
    comparedPartitions: convergence?.partitions ?? 0,
    comparedBytes: convergence?.bytes ?? 0,
    durationMs: outcome.durationMs,
    historyPath: outcome.historyPath,
    reportPath: outcome.reportPath,
    violations: [
      ...violationsOfRun(outcome),
      ...violationsOfHistory(verdict),
      ...outcome.workloadViolations,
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

function falseFailovers({ calmChanges }: TimedOutcome): readonly CalmChange[] {
  return calmChanges.filter(({ isFailover }) => isFailover);
}

/** Returns the violations of the run itself, as opposed to those in its history. */
function violationsOfRun(outcome: TimedOutcome): string[] {
  const { options, episodes, abortError, convergence, idlePhases } = outcome;
  const violations = violationsOfEnd(outcome);
  if (outcome.failed > 0) {
    const reason = `last error: ${outcome.lastFailure}`;
    violations.push(`${outcome.failed} sends failed although every outage was brief; ${reason}`);
  }
  for (const { text, proof, happened } of spansOf(episodes)) {
    if (!happened) violations.push(`a fault had no effect: ${text}: ${proof}`);
  }
  if (options.faults.length > 0 && episodes.length === 0 && abortError === null) {
    violations.push("the run was too short for a single episode");
  }
  if (idlePhases > 0) violations.push(`no progress in ${idlePhases} fault-free phases`);
  violations.push(...(convergence?.differences ?? []).map((text) => `Convergence: ${text}`));
  // A leader change between episodes may be a delayed effect of a fault, so it counts as a
  // violation only in a run without any faults.
  if (options.faults.length > 0) return violations;
  return [...violations, ...falseFailovers(outcome).map(({ what }) => `false failover: ${what}`)];
}

/** Formats the report for the terminal. */
export function describeTimedReport(report: TimedReport): string {
  return describeRun(report, rowsOfTimedReport(report));
}

/** Returns the report rows that every timed run prints. */
export function rowsOfTimedReport(report: TimedReport): readonly Row[] {
  const faults = Object.entries(report.faults).map(([name, count]) => `${count} ${name}`);
  const calm = `${report.falseFailovers} false failovers in ${Math.round(report.calmMs / 1000)} s`;
  return [
    ["faults", faults.length === 0 ? "none" : faults.join(", ")],
    ...report.skipped.map(({ fault, reason }): Row => ["SKIPPED", `${fault}: ${reason}`]),
    [
      "leader changes",
      `${report.leaderChanges} (${report.leaderChangesWhileCalm} without a fault)`,
    ],
    ["without faults", calm],
    ["replicas", `${report.comparedBytes} bytes equal, ${report.comparedPartitions} partitions`],
    ...Object.entries(report.recovery).map(
      ([label, metrics]): Row => ["recovery", describeRecovery(label, metrics)],
    ),
    ["history", report.historyPath],
    ["report", report.reportPath],
  ];
}

function describeRecovery(label: string, metrics: RecoveryMetrics): string {
  const { count, sinceFaultP50Ms, sinceFaultP99Ms, sinceHealP50Ms, sinceHealP99Ms } = metrics;
  return (
    `${label} (${count}): since fault p50 ${sinceFaultP50Ms} ms, p99 ${sinceFaultP99Ms} ms; ` +
    `since healing p50 ${sinceHealP50Ms} ms, p99 ${sinceHealP99Ms} ms`
  );
}
