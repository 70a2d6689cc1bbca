import type { Clock, Millis, NodeId } from "@sordini/base";
import { type BrokerImage, isLive } from "@sordini/metadata";

/**
 * Tracks how long each broker has been down. A new active controller starts counting from zero,
 * so after a failover a broker may count as lost later than configured, but never earlier.
 */
export class BrokerOutages {
  readonly #clock: Clock;
  #sinceMs = new Map<NodeId, Millis>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Notes which brokers are down. */
  observe(brokers: readonly BrokerImage[]): void {
    const nowMs = this.#clock.monotonicMs();
    const down = brokers.filter((broker) => !isLive(broker));
    this.#sinceMs = new Map(down.map(({ brokerId: id }) => [id, this.#sinceMs.get(id) ?? nowMs]));
  }

  /** Returns the brokers that have been down for at least this long. */
  downFor(durationMs: Millis): ReadonlySet<NodeId> {
    const nowMs = this.#clock.monotonicMs();
    const down = [...this.#sinceMs].filter(([, sinceMs]) => sinceMs + durationMs <= nowMs);
    return new Set(down.map(([brokerId]) => brokerId));
  }

  /** Returns when `downFor` will next gain a broker, or Infinity. */
  nextChangeMs(durationMs: Millis): Millis {
    const nowMs = this.#clock.monotonicMs();
    const dueMs = Array.from(this.#sinceMs.values(), (sinceMs) => sinceMs + durationMs);
    return Math.min(...dueMs.filter((each) => each > nowMs));
  }
}
