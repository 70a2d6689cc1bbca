import {
  checkTransactions,
  type TransactionHistory,
  type TransactionOutcome,
} from "@sordini/toolkit/history";
import type { Row } from "../../runner/report-text.ts";

export interface TransactionsVerdict extends Readonly<Record<TransactionOutcome, number>> {
  /** The number of transactions of unknown outcome that turned out to be committed. */
  readonly unknownButVisible: number;
  /** The number of records of committed transactions that readers missed. */
  readonly lostWrites: number;
  readonly abortedReads: number;
  readonly duplicates: number;
  /** The number of records that readers missed in visible transactions of unknown outcome. */
  readonly tornWrites: number;
  /** One message per violation. Empty if all checks passed. */
  readonly violations: readonly string[];
}

/** Checks a history for atomic visibility. A history that proves nothing fails too. */
export function verdictOf(history: TransactionHistory): TransactionsVerdict {
  const { visible, violationCounts, violations: found } = checkTransactions(history);
  const count = (outcome: TransactionOutcome): number =>
    history.transactions.filter((transaction) => transaction.outcome === outcome).length;
  const hasStoredAbort = history.transactions.some(({ outcome, writes }) => {
    return outcome === "aborted" && writes.some(({ offset }) => offset !== null);
  });
  const violations = found.map(({ checker, text }) => `${checker}: ${text}`);
  if (count("committed") === 0) violations.push("no transaction was committed");
  if (!hasStoredAbort) violations.push("no transaction was aborted after storing a record");
  if (!history.reads.some(({ to }) => to === "end")) {
    violations.push("the transactions were not read to their end");
  }
  return {
    committed: count("committed"),
    aborted: count("aborted"),
    unknown: count("unknown"),
    unknownButVisible: visible - count("committed"),
    lostWrites: violationCounts.NoLostWrite ?? 0,
    abortedReads: violationCounts.NoAbortedRead ?? 0,
    duplicates: violationCounts.NeverTwice ?? 0,
    tornWrites: violationCounts.NoTornTransaction ?? 0,
    violations,
  };
}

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
