import { type Clock, quickRetryMs, type Rng, type Timers } from "@sordini/base";
import type { ClientLogger } from "@sordini/client";
import { commitBackoffMsMax } from "./limits.ts";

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

type Waiter = Pick<InstanceContext, "timers" | "signal">;

/** Resolves after `delayMs`, or as soon as the signal is aborted. */
export function sleep({ timers, signal }: Waiter, delayMs: number): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const finish = (): void => {
      timer.cancel();
      signal.removeEventListener("abort", finish);
      resolve();
    };
    const timer = timers.after(delayMs, finish);
    signal.addEventListener("abort", finish);
  });
}

/** Sleeps before retry number `attempt`, counted from 1. The delay doubles, and has jitter. */
export function backOff(context: Waiter & { readonly rng: Rng }, attempt: number): Promise<void> {
  const delayMs = Math.min(quickRetryMs * 2 ** (attempt - 1), commitBackoffMsMax);
  return sleep(context, delayMs * (0.75 + context.rng.uint32() / 2 ** 34));
}

/** Resolves to true once `promise` resolves, or to false after `timeoutMs`. */
export async function within(
  timers: Timers,
  promise: Promise<unknown>,
  timeoutMs: number,
): Promise<boolean> {
  const timeout = Promise.withResolvers<boolean>();
  const timer = timers.after(timeoutMs, () => timeout.resolve(false));
  try {
    return await Promise.race([promise.then(() => true), timeout.promise]);
  } finally {
    timer.cancel();
  }
}

/** Calls `action` with a pause of `intervalMs` before each call. An error stops the instance. */
export function repeat(context: InstanceContext, intervalMs: number, action: () => unknown): void {
  const run = async (): Promise<void> => {
    for (;;) {
      await sleep(context, intervalMs);
      if (context.signal.aborted) return;
      await action();
    }
  };
  run().catch(context.fail);
}
