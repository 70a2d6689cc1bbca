import { unreachable } from "@sordini/base";
import type { HistoryEvent } from "./history.ts";
import {
  type HistoryChecker,
  historyCheckers,
  noAcknowledgedLoss,
  orderKept,
  readsAscend,
} from "./log-checkers.ts";
import { RunIndex } from "./run-index.ts";

/** A violation, with the name of the checker that found it and the evidence. */
export interface Violation {
  readonly checker: string;
  readonly text: string;
}

export interface Verdict {
  readonly acknowledged: number;
  /** The number of distinct records that were read. */
  readonly read: number;
  readonly lost: number;
  readonly reordered: number;
  /** The number of additional copies of records, caused by retries after lost responses. */
  readonly duplicated: number;
  /** The total number of violations. */
  readonly violationCount: number;
  /** The first `violationsMax` violations of each checker. */
  readonly violations: readonly Violation[];
}

/** The number of violations listed per checker. A broken run can have one for every record. */
export const violationsMax = 20;

const readCheckers = historyCheckers.filter(({ onRead }) => onRead !== undefined);

/** Runs every checker over a complete history. */
export function checkHistory(events: Iterable<HistoryEvent>): Verdict {
  const verifier = new HistoryVerifier();
  for (const event of events) verifier.add(event);
  return verifier.verdict();
}

/** Checks a history that does not fit in memory. Add each event, then call `verdict` once. */
export class HistoryVerifier {
  readonly #run = new RunIndex();
  readonly #violations: Violation[] = [];
  readonly #counts = new Map<HistoryChecker, number>();

  add(event: HistoryEvent): void {
    const run = this.#run;
    switch (event.kind) {
      case "sent":
        return run.addSent(event);
      case "acknowledged":
        return run.addAcknowledged(event);
      case "failed":
        return run.addFailed(event);
      case "refused":
        return run.addRefused(event);
      case "read":
        for (const checker of readCheckers) this.#add(checker, checker.onRead?.(event, run));
        return run.addRead(event);
      case "listed":
        for (const checker of historyCheckers) this.#add(checker, checker.onListed?.(event, run));
        return run.addListed(event);
      case "expired":
        return run.addExpired(event);
      case "readToEnd":
        return run.addReadToEnd(event);
      case "fault":
        return;
      default:
        return unreachable(event);
    }
  }

  verdict(): Verdict {
    for (const checker of historyCheckers) {
      for (const found of checker.atEnd?.(this.#run) ?? []) this.#add(checker, found);
    }
    const { acknowledged, read, duplicated } = this.#run;
    return {
      acknowledged,
      read,
      duplicated,
      lost: this.#countOf(noAcknowledgedLoss),
      reordered: this.#countOf(orderKept) + this.#countOf(readsAscend),
      violationCount: [...this.#counts.values()].reduce((sum, count) => sum + count, 0),
      violations: this.#violations,
    };
  }

  #add(checker: HistoryChecker, found: string | undefined): void {
    if (found === undefined) return;
    const count = this.#countOf(checker);
    this.#counts.set(checker, count + 1);
    if (count < violationsMax) this.#violations.push({ checker: checker.name, text: found });
  }

  #countOf(checker: HistoryChecker): number {
    return this.#counts.get(checker) ?? 0;
  }
}
