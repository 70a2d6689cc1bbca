import { describeRun, type LoadReport, type Row } from "../../runner/report-text.ts";
import type { GroupHistory } from "./events.ts";
import { type GroupVerdict, checkGroup } from "./checkers.ts";
import { consumerProtocolTimes, memberTimes } from "./members/options.ts";
import { type Timings, timingsOf } from "./timings.ts";

export interface GroupsReport extends LoadReport, GroupVerdict {
  /** The number of steps of each kind. */
  readonly steps: Readonly<Record<string, number>>;
  readonly timings: readonly Timings[];
}

/** Checks a group's history, and merges the result into the report for its topic. */
export function groupsReportOf(load: LoadReport, history: GroupHistory): GroupsReport {
  const verdict = checkGroup(history);
  const byKind = [...Map.groupBy(history.steps, ({ kind }) => kind)];
  return {
    ...load,
    ...verdict,
    steps: Object.fromEntries(byKind.map(([kind, { length }]) => [kind, length])),
    timings: timingsOf(history),
    violations: [...load.violations, ...verdict.violations],
  };
}

/** Formats the report for the terminal. */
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

/** Returns the report rows that every run with a consumer group prints. */
export function rowsOfVerdict(verdict: GroupVerdict): readonly Row[] {
  const { processed, skipped, repeated, commits, regressions } = verdict;
  return [
    [
      "processed",
      `${processed} by the consumer group (${skipped} skipped, ${repeated} redelivered)`,
    ],
    ["commits", `${commits} (${regressions} moved an offset backwards)`],
  ];
}

function rowsOfTimings(timings: Timings): readonly Row[] {
  const { lineup, crashes, takeoverP50Ms: p50, takeoverP99Ms: p99 } = timings;
  const ms = (value: number | null): string => (value === null ? "-" : `${value} ms`);
  const gaps = `longest gap ${ms(timings.gapMsMax)} (${ms(timings.calmGapMsMax)} without faults)`;
  return [
    ["members", lineup],
    ["  takeover", `p50 ${ms(p50)}, p99 ${ms(p99)}, crashes: ${crashes}`],
    ["  other members", `stopped for at most ${ms(timings.stoppedMsMax)}, ${gaps}`],
  ];
}
