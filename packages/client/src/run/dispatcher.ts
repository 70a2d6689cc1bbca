import type { Notifier } from "../retries/notifier.ts";
import { processChannel } from "../runtime/channels.ts";
import type { TimeSlice } from "../runtime/time-slice.ts";
import type { ProcessEvent } from "../types/diagnostics.ts";

export interface DispatcherOptions<Task> {
  readonly concurrency: number;
  readonly slice: TimeSlice;
  /** Must be notified when a task may have become ready, and when `isOver` becomes true. */
  readonly changes: Notifier;
  readonly isOver: () => boolean;
  /** Returns the task to start now, or null if none is ready. */
  readonly take: () => Task | null;
  /** Starts a task, which occupies a slot until `freeSlot` is called. */
  readonly start: (task: Task) => void;
}

/**
 * Starts the handlers of a consumer or a queue worker while a slot is free and the time slice lasts
 * (docs/design/sdk.md#consumer).
 */
export class Dispatcher<Task> {
  readonly #options: DispatcherOptions<Task>;
  #running = 0;

  constructor(options: DispatcherOptions<Task>) {
    this.#options = options;
  }

  /** The number of occupied slots. */
  get running(): number {
    return this.#running;
  }

  /** Resolves once `isOver` is true, without waiting for tasks. Rejects if `take` throws. */
  async run(): Promise<void> {
    const { concurrency, slice, changes, isOver, take, start } = this.#options;
    while (!isOver()) {
      const hasSlot = this.#running < concurrency;
      if (hasSlot && !slice.hasTime()) {
        await slice.ended;
        continue;
      }
      const task = hasSlot ? take() : null;
      if (task === null) {
        // `take` may have ended the work, or have used up the slice without finding a task.
        if (!isOver()) await (hasSlot && slice.isUsedUp ? slice.ended : changes.next());
        continue;
      }
      this.#running += 1;
      start(task);
      // A handler that awaits a cached value before it computes must also use up the slice.
      await Promise.resolve();
    }
  }

  freeSlot(): void {
    this.#running -= 1;
    this.#options.changes.notify();
  }
}

/** Calls a handler, and publishes the call on the diagnostics channel if that has subscribers. */
export function traced<T>(event: ProcessEvent, handler: () => T | Promise<T>): T | Promise<T> {
  if (!processChannel.hasSubscribers) return handler();
  // The function is async so that `asyncEnd` is published even if the handler throws at once.
  const handle = async (): Promise<T> => handler();
  return processChannel.tracePromise(() => event.wrapHandler?.(handle) ?? handle(), event);
}
