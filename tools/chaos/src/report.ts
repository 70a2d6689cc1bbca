import type { Verdict } from "@sordini/toolkit/history";
import { percentile } from "./support/metrics.ts";
import type { LoadOutcome } from "./load-run.ts";
import type { Kill } from "./nemesis.ts";
import type { ChaosOptions } from "./options.ts";
import {
  type CommonReport,
  describeRun,
  violationsOfEnd,
  violationsOfHistory,
} from "./runner/report-text.ts";

export interface ChaosReport extends CommonReport {
  readonly target: ChaosOptions["target"];
  readonly seed: number;
  readonly durability: ChaosOptions["durability"];
  /** The time from restarting the killed nodes until all ISRs are full. */
  readonly rejoinP50Ms: number | null;
  readonly rejoinP99Ms: number | null;
  /** The number of times that the tail reader restarted after an error. */
  readonly tailRestarts: number;
  readonly durationMs: number;
  readonly historyPath: string;
}

export interface ChaosOutcome extends LoadOutcome {
  readonly options: ChaosOptions;
  readonly kills: readonly Kill[];
}

export function reportOf(outcome: ChaosOutcome, verdict: Verdict): ChaosReport {
  const { options, kills, startMs, durationMs, sent, failed, tailRestarts, historyPath } = outcome;
  const { acknowledged, read, lost, reordered, duplicated } = verdict;
  const failovers = kills.map(({ failoverMs }) => failoverMs);
  const rejoins = kills.map(({ rejoinMs }) => rejoinMs);
  return {
    acknowledged,
    read,
    lost,
    reordered,
    duplicated,
    kills: kills.length,
    startMs,
    failoverP50Ms: percentile(failovers, 0.5),
    failoverP99Ms: percentile(failovers, 0.99),
    rejoinP50Ms: percentile(rejoins, 0.5),
    rejoinP99Ms: percentile(rejoins, 0.99),
    target: options.target,
    seed: options.seed,
    durability: options.durability,
    sent,
    failed,
    tailRestarts,
    durationMs,
    historyPath,
    violations: [...violationsOfRun(outcome), ...violationsOfHistory(verdict)],
  };
}

/** Returns violations for a run that was incomplete or made no progress, and so proves nothing. */
function violationsOfRun(outcome: ChaosOutcome): string[] {
  const { options, kills, failed, lastFailure } = outcome;
  const violations = violationsOfEnd(outcome);
  if (kills.length < options.kills) {
    violations.push(`only ${kills.length} of ${options.kills} kills were completed`);
  }
  for (const [index, { acknowledgedBefore }] of kills.entries()) {
    if (acknowledgedBefore > 0) continue;
    violations.push(`no progress: nothing was acknowledged before kill ${index + 1}`);
  }
  if (options.target === "controller" && failed > 0) {
    violations.push(`${failed} sends failed although only controllers were killed: ${lastFailure}`);
  }
  return violations;
}

/** Formats the report for the terminal. */
export function describeReport(report: ChaosReport): string {
  const ms = (p50: number | null, p99: number | null): string =>
    p50 === null ? "-" : `p50 ${p50} ms, p99 ${p99} ms`;
  return describeRun(report, [
    ["kills", `${report.kills} (${report.target})`],
    ["start", `${report.startMs} ms`],
    ["failover", ms(report.failoverP50Ms, report.failoverP99Ms)],
    ["rejoin", ms(report.rejoinP50Ms, report.rejoinP99Ms)],
    ["history", report.historyPath],
  ]);
}
