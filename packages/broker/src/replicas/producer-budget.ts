import {
  anonymousPrincipal,
  type Budget,
  type Clock,
  type Failure,
  failure,
  type LogSink,
  type Millis,
} from "@sordini/base";
import type { ClusterView } from "../controller/cluster-view.ts";
import { limitLogIntervalMs, producersExpiredPerTickMax, slowRetryMs } from "../limits.ts";

/** The producer state of one partition, as far as the budget needs it. */
export interface BudgetedProducers {
  expire(options: { readonly idleMs: Millis; readonly countMax: number }): number;
}

export interface ProducerBudgetOptions {
  readonly budget: Budget;
  readonly settings: Pick<ClusterView, "setting">;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly log: LogSink;
}

/**
 * Counts the (producer, partition) pairs of a broker against `sordini.producer.state.max.entries`.
 * At the bound, producers that have been idle for `sordini.producer.id.early.expiration.ms` expire,
 * and if there are none, leaders refuse new producers. No other producer is ever dropped, and
 * followers may exceed the bound because they must accept every replicated batch.
 *
 * A pair is charged to the principal that added it on this leader. Batches name no principal, so
 * replicated and recovered pairs count as anonymous, and reduce the portions of all principals.
 */
export class ProducerBudget {
  readonly #options: ProducerBudgetOptions;
  /** Holds only the partitions that have any producers. */
  readonly #partitions = new Map<BudgetedProducers, Charges>();
  /** The principal whose batch is being appended. */
  #principal: string = anonymousPrincipal;
  /** The principals for which nothing is left to expire, until `#nextReclaimMs`. */
  readonly #exhausted = new Set<string | undefined>();
  #nextReclaimMs = 0;
  readonly #refusals = new LogThrottle();
  readonly #earlyExpiries = new LogThrottle();

  constructor(options: ProducerBudgetOptions) {
    this.#options = options;
  }

  /** The number of pairs in all partitions. */
  get count(): number {
    return this.#options.budget.used;
  }

  /** Records that a partition now has `size` producers. */
  update(partition: BudgetedProducers, size: number): void {
    const charges = this.#partitions.get(partition) ?? {
      size: 0,
      byPrincipal: new Map<string, number>(),
    };
    const growth = size - charges.size;
    if (size > 0) this.#partitions.set(partition, charges);
    else this.#partitions.delete(partition);
    if (growth <= 0) return this.#release(charges, -growth);
    const principal = this.#principal;
    charges.size = size;
    charges.byPrincipal.set(principal, (charges.byPrincipal.get(principal) ?? 0) + growth);
    this.#options.budget.acquire(principal, growth);
    if (this.count > this.#countMax) this.#expireEarly();
  }

  /** Runs a synchronous append, and charges the producers that it adds to the principal. */
  chargeTo<T>(principal: string, append: () => T): T {
    this.#principal = principal;
    try {
      return append();
    } finally {
      this.#principal = anonymousPrincipal;
    }
  }

  /**
   * Returns null if a leader may add a producer to the partition, and otherwise the error for it.
   * That is NOT_ENOUGH_REPLICAS because every client retries it and knows that nothing was stored.
   * librdkafka and kafkajs treat the more fitting THROTTLING_QUOTA_EXCEEDED as fatal.
   */
  checkCapacity(partition: string, principal: string): Failure | null {
    const { budget } = this.#options;
    const countMax = this.#countMax;
    if (!budget.isWithinPortion(principal)) this.#expireEarly(principal);
    const { used, limit } = budget.portionOf(principal);
    if (used < limit) return null;
    const refused = this.#refusals.add(1, this.#options.clock.monotonicMs());
    if (refused !== null) {
      const advice = "Raise sordini.producer.state.max.entries, or reuse producers";
      const fields = {
        partition,
        principal,
        refused,
        entries: this.count,
        maxEntries: countMax,
        advice,
      };
      this.#options.log.warn(
        "Refusing new idempotent producers: the producer state is full",
        fields,
      );
    }
    return failure(
      "NOT_ENOUGH_REPLICAS",
      `Cannot add an idempotent producer to ${partition}: the broker holds ${this.count} ` +
        `(producer, partition) pairs, and sordini.producer.state.max.entries is ${countMax}. ` +
        `This principal has ${used} of its ${limit}. ` +
        "Nothing was stored. Retry, or raise the setting.",
    );
  }

  /** The table does not know whose producers have expired, so all charges shrink in proportion. */
  #release(charges: Charges, count: number): void {
    let [toRelease, remaining] = [count, charges.size];
    charges.size -= count;
    for (const [principal, charged] of charges.byPrincipal) {
      const released = Math.round((toRelease * charged) / remaining);
      toRelease -= released;
      remaining -= charged;
      this.#options.budget.release(principal, released);
      if (released === charged) charges.byPrincipal.delete(principal);
      else charges.byPrincipal.set(principal, charged - released);
    }
  }

  get #countMax(): number {
    return this.#options.budget.total;
  }

  /** Frees 1 % of the bound beyond what is needed, so that the next producers find capacity. */
  #expireEarly(principal?: string): void {
    const { budget, settings, clock, log } = this.#options;
    const nowMs = clock.monotonicMs();
    if (nowMs >= this.#nextReclaimMs) this.#exhausted.clear();
    if (this.#exhausted.has(principal)) return;
    const idleMs = settings.setting("sordini.producer.id.early.expiration.ms");
    const whole = { used: budget.used, limit: budget.total };
    const { used, limit } = principal === undefined ? whole : budget.portionOf(principal);
    const excess = Math.max(1, used - Math.floor(limit * 0.99));
    const wanted = Math.min(excess, producersExpiredPerTickMax);
    let count = 0;
    for (const [partition, { byPrincipal }] of this.#partitions) {
      // A principal that reaches its portion leaves the partitions of other principals alone.
      const isOwn = principal === undefined || byPrincipal.has(principal);
      if (!isOwn && !byPrincipal.has(anonymousPrincipal) && whole.used < whole.limit) continue;
      if (count < wanted) count += partition.expire({ idleMs, countMax: wanted - count });
    }
    if (this.#exhausted.size === 0) this.#nextReclaimMs = nowMs + slowRetryMs;
    if (count < wanted) this.#exhausted.add(principal);
    const expired = count === 0 ? null : this.#earlyExpiries.add(count, nowMs);
    if (expired === null) return;
    const fields = { expired, idleMs, entries: this.count, maxEntries: this.#countMax };
    log.warn("Expired idle producers early: the producer state is full", fields);
  }
}

/** The number of producers in one partition. */
interface Charges {
  size: number;
  readonly byPrincipal: Map<string, number>;
}

/** Adds up events between two log lines. */
class LogThrottle {
  #count = 0;
  #nextLineMs = 0;

  /** Returns the number of events since the last line if the next line is due, otherwise null. */
  add(count: number, nowMs: Millis): number | null {
    this.#count += count;
    if (nowMs < this.#nextLineMs) return null;
    this.#nextLineMs = nowMs + limitLogIntervalMs;
    const total = this.#count;
    this.#count = 0;
    return total;
  }
}
