import type { Millis } from "@sordini/base";
import type { HandlerContext } from "../types/group.ts";
import type { FetchedJob } from "./job.ts";
import type { Lock } from "./locks.ts";

/** One delivery of a job to this worker. */
export class Attempt {
  readonly lock: Lock;
  readonly record: FetchedJob;
  state: "waiting" | "running" | "failing" | "ended" = "waiting";
  /** When the attempt began to wait for a slot, or to run. The latter is in running time. */
  sinceMs: Millis;
  /** It is created when the handler reads its signal, because it costs more than the job. */
  #controller: AbortController | null = null;
  #abortReason: Error | null = null;

  constructor(lock: Lock, record: FetchedJob, sinceMs: Millis) {
    this.lock = lock;
    this.record = record;
    this.sinceMs = sinceMs;
  }

  /** Whether the worker holds the job's lock, and no run has a result for it. */
  get isWanted(): boolean {
    return !this.lock.isLost && this.lock.outcome === null;
  }

  /**
   * Whether the handler may have stopped because of its signal. Its return then proves nothing: it
   * may come from `if (signal.aborted) return`, and to accept the job would lose it.
   */
  get isInterrupted(): boolean {
    return this.#abortReason !== null && this.#controller !== null;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#abortReason !== null) this.#controller.abort(this.#abortReason);
    return this.#controller.signal;
  }

  abort(reason: Error): void {
    this.#abortReason ??= reason;
    this.#controller?.abort(reason);
  }

  /** Returns the handler's second argument. Its `signal` is an own property, for spread syntax. */
  context(): HandlerContext {
    return new JobContext(this);
  }
}

class JobContext implements HandlerContext {
  readonly attempt: number;
  declare readonly signal: AbortSignal;
  readonly #owner: Attempt;

  // A getter in an object literal would be a new function for each job, which is slow in V8.
  static readonly #lazySignal: PropertyDescriptor = {
    enumerable: true,
    get(this: JobContext): AbortSignal {
      return this.#owner.signal;
    },
  };

  constructor(owner: Attempt) {
    this.#owner = owner;
    this.attempt = owner.lock.delivery.deliveryCount;
    Object.defineProperty(this, "signal", JobContext.#lazySignal);
  }
}
