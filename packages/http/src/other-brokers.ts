import type { Clock, Millis, NodeId } from "@sordini/base";
import type { Image } from "@sordini/metadata";

// With `--brokers`, the first broker has the configured HTTP port, so its readiness stands for the
// whole server. The other brokers report theirs to it through the supervisor.

export const reportIntervalMs = 1_000;
/** This equals the default timeout of `sordini health`. */
const silenceMsMax = 3_000;

export interface ReadinessReport {
  readonly nodeId: NodeId;
  /** Why the broker is not ready, or null. */
  readonly reason: string | null;
}

interface BrokerState {
  readonly reason: string | null;
  readonly reportedAtMs: Millis;
  readonly wasReady: boolean;
}

/** What the first broker of a server knows about the readiness of the others. */
export class OtherBrokers {
  readonly #states: Map<NodeId, BrokerState | null>;
  readonly #clock: Pick<Clock, "monotonicMs">;

  constructor(nodeIds: readonly NodeId[], clock: Pick<Clock, "monotonicMs">) {
    this.#states = new Map(nodeIds.map((nodeId) => [nodeId, null]));
    this.#clock = clock;
  }

  /** Replaces a broker's previous report. */
  onReport({ nodeId, reason }: ReadinessReport): void {
    const wasReady = reason === null || this.#states.get(nodeId)?.wasReady === true;
    this.#states.set(nodeId, { reason, wasReady, reportedAtMs: this.#clock.monotonicMs() });
  }

  /**
   * Returns why one of the brokers is not ready, or null. A drained or decommissioned broker does
   * not count. For example, draining a broker whose disk has died makes its server ready again.
   */
  check(image: Image): string | null {
    for (const [nodeId, state] of this.#states) {
      const broker = image.brokers.get(nodeId);
      // A new broker is not registered either, but it has never been ready.
      const isLeaving = broker === undefined ? state?.wasReady : broker.mode === "draining";
      if (isLeaving === true && !image.replicasByBroker.has(nodeId)) continue;
      const reason = this.#reasonOf(state);
      if (reason !== null) return `Broker ${nodeId} of this server is not ready. ${reason}`;
    }
    return null;
  }

  #reasonOf(state: BrokerState | null): string | null {
    if (state === null) return "Its process has not responded yet";
    const isSilent = this.#clock.monotonicMs() - state.reportedAtMs > silenceMsMax;
    return state.reason ?? (isSilent ? "Its process does not respond" : null);
  }
}
