import { backoffMs, type Clock, type Rng, sleep, type Timers, withJitter } from "@sordini/base";
import { type ClientLogger, isFatal } from "@sordini/client";
import type { Waiter } from "../waiting.ts";
import { retryDelays } from "./limits.ts";

/** What all parts of one instance share. */
export interface InstanceContext {
  /** The topology's name, which is also the id of its group. */
  readonly app: string;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly rng: Rng;
  readonly logger: ClientLogger | undefined;
  /** Aborted when the instance stops committing. */
  readonly signal: AbortSignal;
  /** Stops the instance, and closes its tasks before it returns. The first error is reported. */
  readonly fail: (error: unknown) => void;
}

/** Sleeps before retry number `attempt`, counted from 1. The delay grows, and has jitter. */
export function backOff(context: Waiter & { readonly rng: Rng }, attempt: number): Promise<void> {
  const delayMs = backoffMs(attempt, retryDelays);
  return sleep(context.timers, withJitter(context.rng, delayMs), context.signal);
}

/** Throws an error that must stop the instance, and logs any other. */
export function throwIfFatal({ app, logger }: InstanceContext, error: unknown): void {
  if (isFatal(error)) throw error;
  logger?.warn({ app, err: error }, "Retrying a request of a streams app");
}

/** Calls `action` with a pause of `intervalMs` before each call. An error stops the instance. */
export function repeat(context: InstanceContext, intervalMs: number, action: () => unknown): void {
  const run = async (): Promise<void> => {
    for (;;) {
      await sleep(context.timers, intervalMs, context.signal);
      if (context.signal.aborted) return;
      await action();
    }
  };
  run().catch(context.fail);
}
