import type { Timers } from "@sordini/base";
import { SordiniError } from "../errors.ts";

/**
 * Wraps every callback that enters the SDK from a timer, the network or the thread pool. An
 * exception there has no caller and would crash the application. The guard reports it to its owner
 * (a producer or an iteration) instead. The owner's state may be inconsistent by then, so it
 * rejects all pending promises and shuts down.
 */
export class Guard {
  readonly #onFault: (error: SordiniError) => void;

  constructor(onFault: (error: SordiniError) => void) {
    this.#onFault = onFault;
  }

  /** Returns a version of `callback` that reports exceptions to the owner. */
  wrap<A extends unknown[]>(callback: (...args: A) => void): (...args: A) => void {
    return (...args) => {
      try {
        callback(...args);
      } catch (cause) {
        this.#report(cause);
      }
    };
  }

  timers(timers: Timers): Timers {
    return {
      after: (delayMs, callback) => timers.after(delayMs, this.wrap(callback)),
      soon: (callback) => timers.soon(this.wrap(callback)),
    };
  }

  #report(cause: unknown): void {
    try {
      this.#onFault(faultOf(cause));
    } catch {
      // The fault handler also threw, and there is nowhere left to report it.
    }
  }
}

/** Wraps an unexpected exception in CLIENT_FAULT. A SordiniError is returned unchanged. */
export function faultOf(cause: unknown): SordiniError {
  if (cause instanceof SordiniError) return cause;
  const detail = cause instanceof Error ? cause.message : String(cause);
  const message = `Unexpected error in the SDK: ${detail}`;
  return new SordiniError("CLIENT_FAULT", message, { cause });
}
