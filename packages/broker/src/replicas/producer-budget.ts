import { type Clock, type Failure, failure, type LogSink, type Millis } from "@sordini/base";
import type { ClusterView } from "../controller/cluster-view.ts";
import { limitLogIntervalMs, producersExpiredPerTickMax, slowRetryMs } from "../limits.ts";

/** The producer state of one partition, as far as the budget needs it. */
export interface BudgetedProducers {
  expire(options: { readonly idleMs: Millis; readonly countMax: number }): number;
}

export interface ProducerBudgetOptions {
  readonly settings: Pick<ClusterView, "setting">;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly log: LogSink;
}

/**
 * Counts the (producer, partition) pairs of a broker against `sordini.producer.state.max.entries`.
 * At the bound, producers that have been idle for `sordini.producer.id.early.expiration.ms` expire,
 * and if there are none, leaders refuse new producers. No other producer is ever dropped, and
 * followers may exceed the bound because they must accept every replicated batch.
 */
export class ProducerBudget {
  readonly #options: ProducerBudgetOptions;
  /** Holds only the partitions that have any producers. */
  readonly #sizes = new Map<BudgetedProducers, number>();
  #count = 0;
  #nextReclaimMs = 0;
  readonly #refusals = new LogThrottle();
  readonly #earlyExpiries = new LogThrottle();

  constructor(options: ProducerBudgetOptions) {
    this.#options = options;
  }

  /** The number of pairs in all partitions. */
  get count(): number {
    return this.#count;
  }

  /** Records that a partition now has `size` producers. */
  update(partition: BudgetedProducers, size: number): void {
    const growth = size - (this.#sizes.get(partition) ?? 0);
    this.#count += growth;
    if (size > 0) this.#sizes.set(partition, size);
    else this.#sizes.delete(partition);
    if (growth > 0 && this.#count > this.#countMax) this.#expireEarly();
  }

  /**
   * Returns null if a leader may add a producer to the partition, and otherwise the error for it.
   * That is NOT_ENOUGH_REPLICAS because every client retries it and knows that nothing was stored.
   * librdkafka and kafkajs treat the more fitting THROTTLING_QUOTA_EXCEEDED as fatal.
   */
  checkCapacity(partition: string): Failure | null {
    const countMax = this.#countMax;
    if (this.#count >= countMax) this.#expireEarly();
    if (this.#count < countMax) return null;
    const refused = this.#refusals.add(1, this.#options.clock.monotonicMs());
    if (refused !== null) {
      const advice = "Raise sordini.producer.state.max.entries, or reuse producers";
      const fields = { partition, refused, entries: this.#count, maxEntries: countMax, advice };
      this.#options.log.warn(
        "Refusing new idempotent producers: the producer state is full",
        fields,
      );
    }
    return failure(
      "NOT_ENOUGH_REPLICAS",
      `Cannot add an idempotent producer to ${partition}: the broker holds ${this.#count} ` +
        `(producer, partition) pairs, and sordini.producer.state.max.entries is ${countMax}. ` +
        "Nothing was stored. Retry, or raise the setting.",
    );
  }

  get #countMax(): number {
    return this.#options.settings.setting("sordini.producer.state.max.entries");
  }

  /** Frees 1 % of the bound beyond what is needed, so that the next producers find capacity. */
  #expireEarly(): void {
    const { settings, clock, log } = this.#options;
    const nowMs = clock.monotonicMs();
    if (nowMs < this.#nextReclaimMs) return;
    const idleMs = settings.setting("sordini.producer.id.early.expiration.ms");
    const excess = this.#count - Math.floor(this.#countMax * 0.99);
    const wanted = Math.min(excess, producersExpiredPerTickMax);
    let count = 0;
    for (const partition of this.#sizes.keys()) {
      if (count < wanted) count += partition.expire({ idleMs, countMax: wanted - count });
    }
    if (count < wanted) this.#nextReclaimMs = nowMs + slowRetryMs;
    const expired = count === 0 ? null : this.#earlyExpiries.add(count, nowMs);
    if (expired === null) return;
    const fields = { expired, idleMs, entries: this.#count, maxEntries: this.#countMax };
    log.warn("Expired idle producers early: the producer state is full", fields);
  }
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
