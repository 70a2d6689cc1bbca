import { FairScheduler } from "@sordini/base";
import type { CallContext } from "../endpoint.ts";

const timers = { soon: (callback: () => void) => void setImmediate(callback) };

/**
 * Shares something scarce between users. Each user runs one task at a time, and users are served
 * round robin, so more requests do not give a user a larger portion. `Calls` bounds the queue.
 */
export class UserScheduler {
  readonly #scheduler: FairScheduler;

  /** `concurrency` is the number of users whose tasks may run at once. */
  constructor(concurrency: number) {
    this.#scheduler = new FairScheduler({ timers, concurrency });
  }

  /** Runs `task` when the user is next, unless the call has been aborted by then. */
  async run<T>(
    { owner, signal }: Pick<CallContext, "owner" | "signal">,
    task: () => Promise<T>,
  ): Promise<T> {
    await new Promise<void>((resolve) => this.#scheduler.enqueue(owner, resolve));
    try {
      signal.throwIfAborted();
      return await task();
    } finally {
      this.#scheduler.finish(owner);
    }
  }
}
