import { BoundedMap, type Millis } from "@sordini/base";
import { idleProducersMax, producerOptionSetsMax } from "../limits.ts";
import type { ProducerSettings } from "../options/options.ts";
import { Accumulator, type ClusterContext, producerClosed } from "./accumulator.ts";

/** An accumulator or a transactional producer, which holds connections while it is in the pool. */
export interface Pooled {
  readonly isIdle: boolean;
  /** Closes the connections. The next use calls `ProducerPool.use` and opens them again. */
  suspend(): void;
  close(options: { readonly timeoutMs: Millis }): Promise<void>;
}

/** Shares a client's accumulators, and bounds what producers hold if they are never closed. */
export class ProducerPool {
  readonly #context: ClusterContext;
  /** A busy accumulator stays, because the records of its successor could overtake its own. */
  readonly #byOptions = new BoundedMap<string, Accumulator>(
    producerOptionSetsMax,
    ({ isIdle }) => isIdle,
  );
  /** In the order of their latest `use`. */
  readonly #members = new Set<Pooled>();
  readonly #everUsed = new WeakSet<Pooled>();
  #isClosed = false;

  constructor(context: ClusterContext) {
    this.#context = context;
  }

  /** Returns the accumulator for producers with these settings, apart from their functions. */
  accumulatorFor(given: ProducerSettings): Accumulator {
    const settings = { ...given, partitioner: undefined };
    const key = Object.values(settings).join();
    const known = this.#byOptions.get(key);
    if (known !== undefined) return known;
    const accumulator: Accumulator = new Accumulator({
      ...this.#context,
      settings,
      onResume: () => this.use(accumulator),
      onEnded: () => {
        this.delete(accumulator);
        if (this.#byOptions.get(key) === accumulator) this.#byOptions.delete(key);
      },
    });
    this.#byOptions.set(key, accumulator);
    return accumulator;
  }

  /**
   * Registers a member that is about to connect. Only a new member suspends idle ones, so that an
   * application that rotates through a fixed set of producers keeps its connections. Throws
   * CLIENT_CLOSED after `close`.
   */
  use(member: Pooled): void {
    if (this.#isClosed) throw producerClosed();
    if (!this.#everUsed.has(member)) {
      this.#everUsed.add(member);
      const idle = [...this.#members].filter(({ isIdle }) => isIdle);
      for (const oldest of idle.slice(0, -idleProducersMax)) {
        this.delete(oldest);
        oldest.suspend();
      }
    }
    this.#members.delete(member);
    this.#members.add(member);
  }

  delete(member: Pooled): void {
    this.#members.delete(member);
  }

  /** Closes all members, even if some of them fail. */
  async close(options: { readonly timeoutMs: Millis }): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled([...this.#members].map((member) => member.close(options)));
  }
}
