import type { Verdict } from "@sordini/toolkit/history";
import type { Metrics } from "../support/metrics.ts";

/** The fields that the reports of all runs share. */
export interface LoadReport extends Omit<Metrics, "kills" | "failoverP50Ms" | "failoverP99Ms"> {
  readonly sent: number;
  /** The number of records whose delivery failed. They may or may not have been stored. */
  readonly failed: number;
  /** One message per violation. Empty if all checks passed. */
  readonly violations: readonly string[];
}

/** The results of the plain load in a run that may have ended early. */
export interface LoadOutcome {
  readonly startMs: number;
  readonly sent: number;
  readonly failed: number;
  readonly lastFailure: string;
  /** The error that ended the faults early, or null. */
  readonly abortError: string | null;
  /** The error that prevented reading all records back, or null. */
  readonly readError: string | null;
}

/** Builds the report of the plain load. Every outage is brief, so a failed send is a violation. */
export function loadReportOf(outcome: LoadOutcome, verdict: Verdict): LoadReport {
  const { sent, failed, lastFailure, startMs } = outcome;
  const { acknowledged, read, lost, reordered, duplicated } = verdict;
  const violations = [...violationsOfEnd(outcome), ...violationsOfHistory(verdict)];
  if (failed > 0) violations.push(`${failed} sends failed: ${lastFailure}`);
  return { sent, failed, acknowledged, read, lost, reordered, duplicated, startMs, violations };
}

export type Row = readonly [name: string, value: string];

/** Formats a report for the terminal: the common rows, then `rows`, then the verdict. */
export function describeRun(report: LoadReport, rows: readonly Row[]): string {
  const { violations } = report;
  const failed = report.failed === 0 ? "" : `, ${report.failed} failed`;
  const common: Row[] = [
    ["acknowledged", `${report.acknowledged} of ${report.sent} sent${failed}`],
    ["read", String(report.read)],
    ["lost", String(report.lost)],
    ["reordered", String(report.reordered)],
    ["duplicated", String(report.duplicated)],
  ];
  return [
    "",
    ...[...common, ...rows].map(([name, value]) => `  ${name.padEnd(16)}${value}`),
    "",
    violations.length === 0 ? "All checks passed." : "Checks failed:",
    ...violations.map((text) => `  ${text}`),
  ].join("\n");
}

/** Returns violations for a run that did not finish, because such a run proves nothing. */
function violationsOfEnd({ abortError, readError }: LoadOutcome): string[] {
  const violations: string[] = [];
  if (abortError !== null) violations.push(`the run ended early: ${abortError}`);
  if (readError !== null) {
    violations.push(`the final read failed, so records reported as lost may exist: ${readError}`);
  }
  return violations;
}

function violationsOfHistory({ violations, violationCount, acknowledged }: Verdict): string[] {
  const texts = violations.map(({ checker, text }) => `${checker}: ${text}`);
  const more = violationCount - violations.length;
  if (more > 0) texts.push(`and ${more} more`);
  if (acknowledged === 0) texts.push("no record was acknowledged");
  return texts;
}
