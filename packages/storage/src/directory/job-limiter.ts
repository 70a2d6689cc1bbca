import { Fifo } from "@sordini/base";

/** Runs asynchronous jobs in the order of their arrival, a limited number at a time. */
export class JobLimiter {
  readonly #waiting = new Fifo<() => void>();
  #freeSlots: number;

  constructor(runningMax: number) {
    this.#freeSlots = runningMax;
  }

  /** Starts `job` when a slot is free, and settles as the job does. */
  async run<T>(job: () => Promise<T>): Promise<T> {
    if (this.#freeSlots > 0) this.#freeSlots -= 1;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await job();
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#freeSlots += 1;
      else next();
    }
  }
}
