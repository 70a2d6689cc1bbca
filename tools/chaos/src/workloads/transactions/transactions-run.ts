import type { LiveView } from "../../support/live-view.ts";
import type { TimedOptions } from "../../options.ts";
import { describeRun, type Row } from "../../runner/report-text.ts";
import { rowsOfTimedReport, type TimedReport } from "../../runner/report.ts";
import { runTimed } from "../../runner/run.ts";
import type { TransactionsVerdict } from "./verdict.ts";
import { TransactionsWorkload } from "./workload.ts";

/** The `violations` of the report include those of its transactions. */
export interface TransactionsReport extends TimedReport {
  readonly transactions: TransactionsVerdict;
  /** The number of producers that were replaced by a successor. */
  readonly replacedProducers: number;
}

/** Performs a timed run with transactional producers and `read_committed` readers. */
export async function runTransactions(
  options: TimedOptions,
  view: LiveView,
): Promise<TransactionsReport> {
  const workload = new TransactionsWorkload(options.seed);
  const report = await runTimed(options, view, workload);
  return { ...report, transactions: workload.verdict(), replacedProducers: workload.replaced };
}

/** Formats the report for the terminal. */
export function describeTransactionsReport(report: TransactionsReport): string {
  return describeRun(report, [
    ...rowsOfTransactions(report.transactions),
    ["  successors", String(report.replacedProducers)],
    ...rowsOfTimedReport(report),
  ]);
}

/** Returns the report rows that every run with transactions prints. */
export function rowsOfTransactions(verdict: TransactionsVerdict): readonly Row[] {
  const { committed, aborted, unknown, unknownButVisible, ...found } = verdict;
  const unknowns = `${unknown} unknown (${unknownButVisible} of them visible)`;
  return [
    ["transactions", `${committed} committed, ${aborted} aborted, ${unknowns}`],
    ["  lost writes", String(found.lostWrites)],
    ["  aborted reads", String(found.abortedReads)],
    ["  duplicates", String(found.duplicates)],
    ["  torn writes", String(found.tornWrites)],
  ];
}
