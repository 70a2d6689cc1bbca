import type { Millis } from "@sordini/base";
import type { FetchedRecord } from "../consumer/record.ts";
import type { HandlerContext } from "../types/group.ts";
import type { Lock } from "./locks.ts";

/** One delivery of a job to this worker. */
export class Attempt {
  readonly lock: Lock;
  readonly record: FetchedRecord;
  state: "waiting" | "running" | "failing" | "ended" = "waiting";
  /** When the attempt began to wait for a slot, or to run. */
  sinceMs: Millis;
  #controller: AbortController | null = null;

  constructor(lock: Lock, record: FetchedRecord) {
    this.lock = lock;
    this.record = record;
    this.sinceMs = lock.sinceMs;
  }

  /** Returns the job's controller, which is created lazily because it costs more than the job. */
  get controller(): AbortController {
    return (this.#controller ??= new AbortController());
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
      return this.#owner.controller.signal;
    },
  };

  constructor(owner: Attempt) {
    this.#owner = owner;
    this.attempt = owner.lock.attempt;
    Object.defineProperty(this, "signal", JobContext.#lazySignal);
  }
}
