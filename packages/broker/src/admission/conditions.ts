import type { Millis } from "@sordini/base";
import { Deadline, type DeadlineWheel } from "./deadlines.ts";

/** Lets callers wait, with a timeout, until a predicate becomes true. */
export class Conditions {
  readonly #wheel: DeadlineWheel;
  readonly #waiters = new Set<Waiter>();

  constructor(wheel: DeadlineWheel) {
    this.#wheel = wheel;
  }

  /** Resolves when `isMet` returns true or the timeout expires. */
  until(isMet: () => boolean, timeoutMs: Millis): Promise<void> {
    if (isMet()) return Promise.resolve();
    return new Promise((resolve) => {
      const waiter = new Waiter(isMet, () => {
        this.#waiters.delete(waiter);
        this.#wheel.remove(waiter);
        resolve();
      });
      this.#waiters.add(waiter);
      this.#wheel.add(waiter, timeoutMs);
    });
  }

  /** Evaluates all predicates again. Call it after any change that could affect one. */
  recheck(): void {
    for (const waiter of this.#waiters) if (waiter.isMet()) waiter.onDue();
  }
}

class Waiter extends Deadline {
  readonly isMet: () => boolean;
  readonly #finish: () => void;

  constructor(isMet: () => boolean, finish: () => void) {
    super();
    this.isMet = isMet;
    this.#finish = finish;
  }

  override onDue(): void {
    this.#finish();
  }
}
