import { describeRun, type LoadReport, type Row } from "../report-text.ts";
import type { GroupHistory } from "./events.ts";
import { type GroupVerdict, judgeGroup } from "./judges.ts";
import { consumerProtocolTimes, memberTimes } from "./members/options.ts";
import { type Timings, timingsOf } from "./timings.ts";

export interface GroupsReport extends LoadReport, GroupVerdict {
  /** How many there were of each kind. */
  readonly steps: Readonly<Record<string, number>>;
  readonly timings: readonly Timings[];
}

/** Judges a group's history, and adds that to the report on its topic. */
export function groupsReportOf(load: LoadReport, history: GroupHistory): GroupsReport {
  const verdict = judgeGroup(history);
  const byKind = [...Map.groupBy(history.steps, ({ kind }) => kind)];
  return {
    ...load,
    ...verdict,
    steps: Object.fromEntries(byKind.map(([kind, { length }]) => [kind, length])),
    timings: timingsOf(history),
    violations: [...load.violations, ...verdict.violations],
  };
}

/** The report for people. */
export function describeGroupsReport(report: GroupsReport): string {
  const [classic, consumer] = [memberTimes, consumerProtocolTimes].map(
    (times) => `${times.sessionTimeoutMs} ms (heartbeat ${times.heartbeatIntervalMs} ms)`,
  );
  const steps = Object.entries(report.steps).map(([kind, count]) => `${count} ${kind}`);
  return describeRun(report, [
    ...rowsOfVerdict(report),
    ["steps", steps.join(", ")],
    ["sessions", `classic ${classic}, KIP-848 ${consumer}`],
    ...report.timings.flatMap(rowsOfTimings),
  ]);
}

/** What every run with a group prints of it. */
export function rowsOfVerdict(verdict: GroupVerdict): readonly Row[] {
  const { processed, skipped, repeated, commits, regressions } = verdict;
  return [
    ["processed", `${processed} by the group: ${skipped} skipped, ${repeated} twice`],
    ["commits", `${commits}, of which ${regressions} went back`],
  ];
}

function rowsOfTimings(timings: Timings): readonly Row[] {
  const { lineup, crashes, takeoverP50Ms: p50, takeoverP99Ms: p99 } = timings;
  const ms = (value: number | null): string => (value === null ? "-" : `${value} ms`);
  const gaps = `longest gap ${ms(timings.gapMsMax)} (when calm ${ms(timings.calmGapMsMax)})`;
  return [
    ["members", lineup],
    ["  takeover", `p50 ${ms(p50)}, p99 ${ms(p99)}, crashes: ${crashes}`],
    ["  undisturbed", `stopped for ${ms(timings.stoppedMsMax)} at most, ${gaps}`],
  ];
}
