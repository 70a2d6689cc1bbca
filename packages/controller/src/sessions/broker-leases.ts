import {
  type BrokerEpoch,
  type Clock,
  livenessCheckMs,
  type Millis,
  type NodeId,
  stallToleratedMs,
  type Timer,
  type Timers,
} from "@sordini/base";

export interface BrokerLeasesOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly sessionTimeoutMs: Millis;
  readonly disconnectGraceMs: Millis;
  /** Called when a broker's lease has expired and the broker must be fenced. */
  readonly onExpired: (brokerId: NodeId, expired: ExpiredLease) => void;
}

export interface ExpiredLease {
  readonly brokerEpoch: BrokerEpoch;
  readonly reason: "disconnected" | "silent" | "refused";
}

interface Lease {
  readonly brokerEpoch: BrokerEpoch;
  /** The time of the heartbeat or disconnect that last set the deadline. */
  setAt: Millis;
  deadline: Millis;
  connected: boolean;
}

/**
 * Tracks how long each broker is considered alive. If the timer fires late, this process was
 * stalled and may have unread heartbeats. All leases are then extended, so that an overloaded
 * controller does not fence the whole cluster (B40).
 */
export class BrokerLeases {
  readonly #options: BrokerLeasesOptions;
  readonly #leases = new Map<NodeId, Lease>();
  #wake: { readonly at: Millis; readonly timer: Timer } | null = null;
  #stopped = false;

  constructor(options: BrokerLeasesOptions) {
    this.#options = options;
  }

  /** Renews the lease after a registration or a heartbeat. */
  renew(brokerId: NodeId, brokerEpoch: BrokerEpoch): void {
    const setAt = this.#options.clock.monotonicMs();
    const deadline = setAt + this.#options.sessionTimeoutMs;
    this.#leases.set(brokerId, { brokerEpoch, setAt, deadline, connected: true });
    this.#checkBy(deadline);
  }

  /** Shortens the lease to the grace period after the broker's stream broke. */
  disconnected(brokerId: NodeId): void {
    const lease = this.#leases.get(brokerId);
    if (lease === undefined) return;
    lease.setAt = this.#options.clock.monotonicMs();
    lease.deadline = Math.min(lease.deadline, lease.setAt + this.#options.disconnectGraceMs);
    lease.connected = false;
    this.#checkBy(lease.deadline);
  }

  /** Removes the lease without calling `onExpired`. */
  drop(brokerId: NodeId): void {
    this.#leases.delete(brokerId);
  }

  stop(): void {
    this.#stopped = true;
    this.#wake?.timer.cancel();
    this.#leases.clear();
  }

  /**
   * Ensures that the leases are checked no later than `deadline`. Every heartbeat calls this
   * method, so it must not iterate over the leases.
   */
  #checkBy(deadline: Millis): void {
    if (this.#stopped) return;
    const now = this.#options.clock.monotonicMs();
    const at = Math.min(deadline, now + livenessCheckMs);
    if (this.#wake !== null && this.#wake.at <= at) return;
    this.#wake?.timer.cancel();
    const timer = this.#options.timers.after(Math.max(0, at - now), () =>
      this.#check({ setAt: now, at }),
    );
    this.#wake = { at, timer };
  }

  #check({ setAt, at }: { readonly setAt: Millis; readonly at: Millis }): void {
    this.#wake = null;
    const now = this.#options.clock.monotonicMs();
    if (now - at > stallToleratedMs) {
      // The stall may have started at any time since the timer was set, so the leases from before
      // the stall are extended by that whole interval.
      const before = [...this.#leases.values()].filter((lease) => lease.setAt <= at);
      for (const lease of before) lease.deadline += now - setAt;
    }
    const expired = [...this.#leases].filter(([, lease]) => lease.deadline <= now);
    for (const [brokerId, { brokerEpoch, connected }] of expired.sort((a, b) => a[0] - b[0])) {
      this.#leases.delete(brokerId);
      const reason = connected ? "silent" : "disconnected";
      this.#options.onExpired(brokerId, { brokerEpoch, reason });
    }
    if (this.#leases.size === 0) return;
    this.#checkBy(Math.min(...Array.from(this.#leases.values(), (lease) => lease.deadline)));
  }
}
