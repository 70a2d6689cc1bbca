import type { LiveView } from "../live-view.ts";
import type { TimedOptions } from "../options.ts";
import { describeRun } from "../report-text.ts";
import { rowsOfTimedReport, type TimedReport } from "../timed/timed-report.ts";
import { runTimed } from "../timed/timed-run.ts";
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
  const { committed, aborted, unknown, unknownButVisible, ...found } = report.transactions;
  const unknowns = `${unknown} unknown (${unknownButVisible} of them visible)`;
  return describeRun(report, [
    ["transactions", `${committed} committed, ${aborted} aborted, ${unknowns}`],
    ["  successors", String(report.replacedProducers)],
    ["  lost writes", String(found.lostWrites)],
    ["  aborted reads", String(found.abortedReads)],
    ["  duplicates", String(found.duplicates)],
    ["  torn writes", String(found.tornWrites)],
    ...rowsOfTimedReport(report),
  ]);
}
