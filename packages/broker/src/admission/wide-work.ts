import type { CallerId } from "./caller.ts";
import {
  type Clock,
  type Failure,
  failure,
  Fifo,
  isFailure,
  type Millis,
  type Timer,
  type Timers,
} from "@sordini/base";
import { CallerBudget } from "./caller-budget.ts";
import { RoundRobin } from "./round-robin.ts";
import {
  wideAtOnceMax,
  wideEntriesPerCallerMax,
  wideEntriesMax,
  wideEntriesMin,
  wideStepsPerTurnMax,
  wideTurnMsMax,
} from "../limits.ts";

/** A request at work: looks at `isOver` between its steps, and pauses when its turn is over. */
export interface WideTurn {
  readonly isOver: boolean;
  /** How long the request had to wait before it began. */
  readonly waitedMs: Millis;
  /** Resolves in the next turn. */
  pause(): Promise<void>;
  /** The request is answered, or has failed. To be called once. */
  leave(): void;
}

/** Between two steps of a long answer: resolves when it may go on. */
export type Pause = () => Promise<void> | undefined;

export interface WideQuestion {
  readonly caller: CallerId;
  /** How many things are asked for, or how many the answer will have. */
  readonly entries: number;
  /** When it is too late to begin; never, unless it is said. */
  readonly withinMs?: Millis | undefined;
}

export interface WideWorkOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly atOnceMax?: number;
}

/**
 * Requests that name so many things that to answer one would hold the event loop for longer than a
 * heartbeat or somebody else's record may wait. They work in turns of a few milliseconds, one
 * request a turn, with all other events between two turns. Few are at work at once, one of each
 * caller; the others wait, and what may wait is bounded by what the requests name.
 */
export class WideWork {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #atOnceMax: number;
  readonly #entries = new CallerBudget({
    totalMax: wideEntriesMax,
    callerMax: wideEntriesPerCallerMax,
  });
  /** Requests that have not begun. */
  readonly #waiting = new RoundRobin<CallerId, Waiting>();
  readonly #atWork = new Set<CallerId>();
  /** Requests at work, in the order of their turns. */
  readonly #ready = new Fifo<() => void>();
  #turnEndMs = 0;
  #stepsLeft = 0;
  #isTurnDue = false;

  constructor({ clock, timers, atOnceMax = wideAtOnceMax }: WideWorkOptions) {
    this.#clock = clock;
    this.#timers = timers;
    this.#atOnceMax = atOnceMax;
  }

  /**
   * Waits for its turn. THROTTLING_QUOTA_EXCEEDED: as many requests as may wait do. A caller that
   * has none waiting is always taken. REQUEST_TIMED_OUT: it did not begin within `withinMs`, and
   * will not.
   */
  enter(caller: CallerId, entries: number, withinMs?: Millis): Promise<WideTurn | Failure> {
    if (!this.#entries.hasRoom(caller)) return Promise.resolve(this.#refusal(caller));
    this.#entries.take(caller, entries);
    return new Promise((resolve) => {
      const sinceMs = this.#clock.monotonicMs();
      const waiting: Waiting = { entries, sinceMs, begin: resolve };
      this.#waiting.push(caller, waiting);
      if (withinMs !== undefined) {
        waiting.timer = this.#timers.after(withinMs, () => {
          waiting.begin = null;
          resolve(tooLate(withinMs));
        });
      }
      this.#turnSoon();
    });
  }

  /**
   * Answers at once, or in turns where much is asked for; `waitedMs` is how long that took. Errors
   * as those of `enter`.
   */
  async run<T extends object>(
    { caller, entries, withinMs }: WideQuestion,
    answer: (pause: Pause, waitedMs: Millis) => Promise<T>,
  ): Promise<T | Failure> {
    if (entries <= wideEntriesMin) return answer(() => undefined, 0);
    const turn = await this.enter(caller, entries, withinMs);
    if (isFailure<WideTurn>(turn)) return turn;
    try {
      return await answer(() => (turn.isOver ? turn.pause() : undefined), turn.waitedMs);
    } finally {
      turn.leave();
    }
  }

  #refusal(caller: CallerId): Failure {
    const what =
      `requests for ${this.#entries.takenBy(caller)} things of this connection and for ` +
      `${this.#entries.taken} in all wait here; ask for less, or one after the other`;
    return failure("THROTTLING_QUOTA_EXCEEDED", what);
  }

  #turnSoon(): void {
    if (this.#isTurnDue) return;
    this.#isTurnDue = true;
    // A timer and not `soon`: as much time as the work takes is left to everybody else.
    this.#timers.after(wideTurnMsMax, () => this.#turn());
  }

  /** One request goes on, or begins. */
  #turn(): void {
    this.#isTurnDue = false;
    for (let next = this.#takeNext(); next !== undefined; next = this.#takeNext()) {
      this.#ready.push(next);
    }
    this.#turnEndMs = this.#clock.monotonicMs() + wideTurnMsMax;
    this.#stepsLeft = wideStepsPerTurnMax;
    this.#ready.shift()?.();
    if (this.#ready.length > 0) this.#turnSoon();
  }

  #takeNext(): (() => void) | undefined {
    while (this.#atWork.size < this.#atOnceMax) {
      const next = this.#waiting.shift((caller) => !this.#atWork.has(caller));
      if (next === undefined) return undefined;
      const { owner: caller, item } = next;
      const { begin } = item;
      item.timer?.cancel();
      if (begin === null) this.#entries.release(caller, item.entries);
      else {
        this.#atWork.add(caller);
        return () => begin(this.#turnOf(caller, item));
      }
    }
    return undefined;
  }

  #turnOf(caller: CallerId, { entries, sinceMs }: Waiting): WideTurn {
    const isOver = (): boolean => {
      this.#stepsLeft -= 1;
      return this.#stepsLeft < 0 || this.#clock.monotonicMs() >= this.#turnEndMs;
    };
    return {
      get isOver() {
        return isOver();
      },
      waitedMs: this.#clock.monotonicMs() - sinceMs,
      pause: () =>
        new Promise((resolve) => {
          this.#ready.push(resolve);
          this.#turnSoon();
        }),
      leave: () => {
        this.#atWork.delete(caller);
        this.#entries.release(caller, entries);
        if (!this.#waiting.isEmpty) this.#turnSoon();
      },
    };
  }
}

interface Waiting {
  readonly entries: number;
  readonly sinceMs: Millis;
  /** Null: it was told that it is too late. It counts until its turn comes. */
  begin: ((turn: WideTurn) => void) | null;
  timer?: Timer;
}

function tooLate(withinMs: Millis): Failure {
  const what = `others were before it for all of its ${withinMs} ms: it was not begun`;
  return failure("REQUEST_TIMED_OUT", what);
}
