import type { CallerId } from "./caller.ts";
import { type Failure, failure, type Timers } from "@sordini/base";
import { CallerBudget, type CallerBudgetOptions } from "./caller-budget.ts";
import { RoundRobin } from "./round-robin.ts";

export interface CallerGateOptions extends CallerBudgetOptions {
  readonly timers: Timers;
  readonly atOnceMax: number;
  /** What passes here, in the plural. */
  readonly what: string;
}

/**
 * Lets so many in at once, one of each caller, callers in rotation; the others wait. How many may
 * be inside or wait is bounded, of all callers and of each one.
 */
export class CallerGate {
  readonly #timers: Timers;
  readonly #atOnceMax: number;
  readonly #what: string;
  readonly #budget: CallerBudget;
  readonly #waiting = new RoundRobin<CallerId, () => void>();
  readonly #inside = new Set<CallerId>();

  constructor({ timers, atOnceMax, what, totalMax, callerMax }: CallerGateOptions) {
    this.#timers = timers;
    this.#atOnceMax = atOnceMax;
    this.#what = what;
    this.#budget = new CallerBudget({ totalMax, callerMax });
  }

  /**
   * Waits for its turn. Long work calls `yieldPlace` now and then and goes on when it resolves:
   * whoever waits comes in before it. THROTTLING_QUOTA_EXCEEDED: as many as may wait do.
   */
  async pass<T>(
    caller: CallerId,
    work: (yieldPlace: () => Promise<void>) => Promise<T>,
  ): Promise<T | Failure> {
    if (!this.#budget.hasRoom(caller)) {
      const what = `too many ${this.#what} of this connection, or of all together, wait already`;
      return failure("THROTTLING_QUOTA_EXCEEDED", `${what}; ask again later`);
    }
    this.#budget.take(caller, 1);
    await this.#enter(caller);
    try {
      return await work(async () => {
        this.#leave(caller);
        await new Promise<void>((resolve) => this.#timers.soon(resolve));
        await this.#enter(caller);
      });
    } finally {
      this.#budget.release(caller, 1);
      this.#leave(caller);
    }
  }

  #leave(caller: CallerId): void {
    this.#inside.delete(caller);
    // In a turn of its own: thousands may wait for what is quickly done.
    if (!this.#waiting.isEmpty) this.#timers.soon(() => this.#letIn());
  }

  #enter(caller: CallerId): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(caller, resolve);
      this.#letIn();
    });
  }

  #letIn(): void {
    while (this.#inside.size < this.#atOnceMax) {
      const next = this.#waiting.shift((caller) => !this.#inside.has(caller));
      if (next === undefined) return;
      this.#inside.add(next.owner);
      next.item();
    }
  }
}
