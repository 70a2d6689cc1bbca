import {
  anonymousPrincipal,
  Budget,
  type Clock,
  type Failure,
  failure,
  FairScheduler,
  type Millis,
  type Timers,
} from "@sordini/base";
import type { Schema, SchemaChecker } from "@sordini/model/schemas";
import { jsonBytesOf } from "@sordini/coordinators/schemas";
import type { Call } from "../admission/caller.ts";
import { clientFraction, schemaCheckBytesMax, schemaCheckOverheadBytes } from "../limits.ts";

export interface SharedCheckerOptions {
  readonly checker: SchemaChecker;
  readonly clock: Clock;
  readonly timers: Timers;
}

/** The checker as one request uses it. Its calls fail once the request has timed out. */
export interface RequestChecker extends SchemaChecker {
  remainingMs(): Millis;
}

/**
 * Shares one `SchemaChecker` between all clients. It runs one call at a time, round robin between
 * users, so a user with many or slow schemas delays each call of another by at most one. A check
 * can take seconds, so opening more connections must not enlarge a user's portion. Only anonymous
 * clients are told apart by their connections.
 */
export class SharedChecker {
  readonly #options: SharedCheckerOptions;
  readonly #scheduler: FairScheduler;
  /** The schemas of the requests that are in progress. */
  readonly #bytes = new Budget({
    total: schemaCheckBytesMax,
    perClient: schemaCheckBytesMax * clientFraction,
  });

  constructor(options: SharedCheckerOptions) {
    this.#options = options;
    this.#scheduler = new FairScheduler({ timers: options.timers, concurrency: 1 });
  }

  /** Runs the handler of a request that carries `schema`, unless too many are in progress. */
  async admit<T>(
    schema: Schema,
    { caller: { principal, address }, timeoutMs }: Call,
    handle: (checker: RequestChecker) => Promise<T>,
  ): Promise<T | Failure> {
    const { checker, clock } = this.#options;
    const user = principal === anonymousPrincipal ? address : principal;
    if (!this.#bytes.hasCapacity(user)) {
      const message = "Too many schemas are waiting to be checked. Send fewer at a time.";
      return failure("THROTTLING_QUOTA_EXCEEDED", message);
    }
    const deadlineMs = clock.monotonicMs() + timeoutMs;
    const bytes =
      schema.schema.length +
      jsonBytesOf(schema.metadata) +
      (1 + schema.references.length) * schemaCheckOverheadBytes;
    this.#bytes.acquire(user, bytes);
    try {
      return await handle({
        parse: (resolved, options) =>
          this.#run(user, deadlineMs, () => checker.parse(resolved, options)),
        compare: (pair) => this.#run(user, deadlineMs, () => checker.compare(pair)),
        remainingMs: () => Math.max(0, deadlineMs - clock.monotonicMs()),
      });
    } finally {
      this.#bytes.release(user, bytes);
    }
  }

  async #run<T>(
    user: string,
    deadlineMs: Millis,
    check: () => PromiseLike<T>,
  ): Promise<T | Failure> {
    await new Promise<void>((resolve) => this.#scheduler.enqueue(user, resolve));
    try {
      if (this.#options.clock.monotonicMs() < deadlineMs) return await check();
      return failure("REQUEST_TIMED_OUT", "The schema could not be checked in time; retry");
    } finally {
      this.#scheduler.finish(user);
    }
  }
}
