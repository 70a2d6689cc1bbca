import type { BatchHeader, LocatedBatch, RecordsFailure } from "@sordini/records";
import type { CallerId } from "../admission/caller.ts";
import { Fifo } from "@sordini/base";

/** A run as it may be appended: mostly the very bytes that were sent. */
export interface RecordSet {
  readonly bytes: Uint8Array;
  readonly batches: readonly LocatedBatch[];
}

export type ValidationResult = RecordSet | RecordsFailure;

/**
 * The produced runs of one partition whose records are still looked into, and those that their
 * callers sent behind them. A look at a large batch takes a while elsewhere; what came after it on
 * the same connection waits here, so that a producer's runs are appended in the order in which they
 * were sent (I27). Others do not wait: no order is promised between them.
 */
export class ValidationQueue<Verdict> {
  /** Nobody is in here without a run. */
  readonly #callers = new Map<CallerId, Fifo<RunInCheck<Verdict>>>();

  has(caller: CallerId): boolean {
    return this.#callers.has(caller);
  }

  /** May a batch of an idempotent producer still be stored, as it came before, by whatever way? */
  hasCopyOf({ producerId, producerEpoch, baseSequence }: BatchHeader): boolean {
    const isCopy = ({ header }: LocatedBatch): boolean =>
      header.producerId === producerId &&
      header.producerEpoch === producerEpoch &&
      header.baseSequence === baseSequence;
    for (const runs of this.#callers.values()) {
      for (const { batches } of runs) if (batches.some(isCopy)) return true;
    }
    return false;
  }

  /**
   * `take` gets the verdict when it is there and the runs before this one were taken. If it
   * is there before they were, `keep` may make another one of it.
   */
  add(
    caller: CallerId,
    verdict: Verdict | Promise<Verdict>,
    { batches, keep, take }: NewRun<Verdict>,
  ): void {
    const runs = this.#callers.get(caller) ?? new Fifo<RunInCheck<Verdict>>();
    this.#callers.set(caller, runs);
    const run: RunInCheck<Verdict> = { verdict: null, batches, take };
    runs.push(run);
    const onChecked = (found: Verdict): void => {
      run.verdict = { found: runs.first === run ? found : keep(found) };
      this.#takeChecked(caller, runs);
    };
    if (verdict instanceof Promise) void verdict.then(onChecked);
    else onChecked(verdict);
  }

  #takeChecked(caller: CallerId, runs: Fifo<RunInCheck<Verdict>>): void {
    for (let head = runs.first; head?.verdict; head = runs.first) {
      runs.shift();
      if (runs.length === 0) this.#callers.delete(caller);
      head.take(head.verdict.found);
    }
  }
}

interface NewRun<Verdict> extends Omit<RunInCheck<Verdict>, "verdict"> {
  readonly keep: (verdict: Verdict) => Verdict;
}

interface RunInCheck<Verdict> {
  verdict: { readonly found: Verdict } | null;
  /** As they were sent. */
  readonly batches: readonly LocatedBatch[];
  readonly take: (verdict: Verdict) => void;
}
