import { type Clock, type Failure, Fifo, type Millis, type Timers } from "@sordini/base";
import { patternMatchesPerTickMax, patternMsPerTickMax } from "../limits.ts";

/**
 * Returns those of `names` that `pattern` (RE2 syntax) matches as a whole, or
 * INVALID_REGULAR_EXPRESSION. The time for one name must be bounded, whatever the pattern.
 */
export type MatchTopics = (
  pattern: string,
  names: readonly string[],
) => readonly string[] | Failure;

/** The matching of one pattern against topic names. */
export interface MatchJob {
  readonly isDone: boolean;
  /** Matches one name. */
  step(): void;
  /** Called when a job that did not finish within `run` is done. */
  onDoneLater(): void;
}

/**
 * Runs the pattern matching of all groups of a broker, for a bounded time per event-loop tick.
 * Jobs that need longer take turns, so that an expensive pattern delays only its own group.
 */
export class PatternScheduler {
  readonly #clock: Clock;
  readonly #timers: Pick<Timers, "soon">;
  readonly #queue = new Fifo<MatchJob>();
  /** What is left of the current tick's budget. Null: nothing was matched in this tick. */
  #budget: { matches: number; readonly endsAt: Millis } | null = null;

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Pick<Timers, "soon"> }) {
    this.#clock = clock;
    this.#timers = timers;
  }

  /** Runs the job now as far as the budget allows, and the rest in later ticks. */
  run(job: MatchJob): void {
    while (!job.isDone && this.#spend()) job.step();
    if (!job.isDone) this.#queue.push(job);
  }

  /** Runs one step of work within the budget. Returns null if that could be done at once. */
  runStep(work: () => void): Promise<void> | null {
    const { promise, resolve } = Promise.withResolvers<void>();
    const job = {
      isDone: false,
      step: () => {
        work();
        job.isDone = true;
      },
      onDoneLater: resolve,
    };
    this.run(job);
    return job.isDone ? null : promise;
  }

  #spend(): boolean {
    const now = this.#clock.monotonicMs();
    if (this.#budget === null) {
      this.#budget = { matches: patternMatchesPerTickMax, endsAt: now + patternMsPerTickMax };
      this.#timers.soon(() => this.#nextTick());
    }
    this.#budget.matches -= 1;
    return this.#budget.matches >= 0 && now < this.#budget.endsAt;
  }

  #nextTick(): void {
    this.#budget = null;
    for (let job = this.#queue.shift(); job !== undefined; job = this.#queue.shift()) {
      this.run(job);
      if (!job.isDone) return;
      job.onDoneLater();
    }
  }
}
