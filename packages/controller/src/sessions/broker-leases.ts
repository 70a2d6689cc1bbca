import {
  type BrokerEpoch,
  type Clock,
  livenessCheckMs,
  type Millis,
  type NodeId,
  stallMs,
  type Timer,
  type Timers,
} from "@sordini/base";
import type { BrokerImage } from "@sordini/metadata";
import { forcedReconnectMsMax, leaseExtensionsMax } from "../limits.ts";

export interface BrokerLeasesOptions {
  /** The id of this controller, which a broker in the same process shares. */
  readonly nodeId: NodeId;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly sessionTimeoutMs: Millis;
  readonly disconnectGraceMs: Millis;
  /** Called when a broker's lease has expired and the broker must be fenced. */
  readonly onExpired: (brokerId: NodeId, expired: ExpiredLease) => void;
  /** Called when all brokers on other nodes are silent, although this process is not stalled. */
  readonly onIsolated: () => void;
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
  /** The time that was left when a pending registration began, or null if there is none. */
  suspendedMs: Millis | null;
  /** True from the acceptance of a session until a heartbeat shows that the broker knows of it. */
  awaitsHeartbeat: boolean;
  /** When the broker was last heard from. */
  contactAt: Millis;
  /** How often the lease was extended because most brokers were silent. */
  extensions: number;
}

/**
 * Tracks how long each broker is considered alive. If the timer fires late, this process was
 * stalled and may have unread heartbeats. All leases are then extended, so that an overloaded
 * controller does not fence the whole cluster (B40). Leases are also extended while most brokers
 * are silent, because overload or a fault of this node is then the more likely cause (I76).
 */
export class BrokerLeases {
  readonly #options: BrokerLeasesOptions;
  readonly #leases = new Map<NodeId, Lease>();
  #wake: { readonly at: Millis; readonly timer: Timer } | null = null;
  /** The end of the period after a long stall in which brokers may close their streams to retry. */
  #overloadedUntil = Number.NEGATIVE_INFINITY;
  /** How much longer than a session timeout a broker may take to establish a session. */
  #reconnectExtraMs: Millis = 0;
  /** No disconnect ends a lease before this time. See `expectReconnects`. */
  #reconnectsUntil = Number.NEGATIVE_INFINITY;
  #stopped = false;

  constructor(options: BrokerLeasesOptions) {
    this.#options = options;
  }

  /** Renews the lease after a heartbeat. */
  renew(brokerId: NodeId, brokerEpoch: BrokerEpoch): void {
    const setAt = this.#options.clock.monotonicMs();
    const deadline = setAt + this.#options.sessionTimeoutMs;
    this.#leases.set(brokerId, {
      brokerEpoch,
      setAt,
      deadline,
      connected: true,
      suspendedMs: null,
      awaitsHeartbeat: false,
      contactAt: setAt,
      extensions: 0,
    });
    this.#checkBy(deadline);
  }

  /** Starts a lease after a failover, with `extraMs` more than a session timeout to reconnect. */
  inherit(
    { brokerId, brokerEpoch }: Pick<BrokerImage, "brokerId" | "brokerEpoch">,
    extraMs: Millis,
  ): void {
    this.#reconnectExtraMs = extraMs;
    this.#resume(brokerId, brokerEpoch);
  }

  /** Suspends the lease, because a broker sends no heartbeats while it waits to be accepted. */
  onRegistering(brokerId: NodeId): void {
    const lease = this.#leases.get(brokerId);
    if (lease === undefined) return;
    lease.suspendedMs ??= lease.deadline - this.#options.clock.monotonicMs();
    lease.deadline = Number.POSITIVE_INFINITY;
  }

  /** Resumes the lease after a registration, or starts it. */
  onAccepted(brokerId: NodeId, brokerEpoch: BrokerEpoch): void {
    this.#resume(brokerId, brokerEpoch);
    (this.#leases.get(brokerId) as Lease).awaitsHeartbeat = true;
  }

  /** A broker that keeps registering but never receives the response must expire eventually. */
  #resume(brokerId: NodeId, brokerEpoch: BrokerEpoch): void {
    const lease = this.#leases.get(brokerId);
    if (lease?.brokerEpoch !== brokerEpoch || !lease.awaitsHeartbeat) {
      this.renew(brokerId, brokerEpoch);
      (this.#leases.get(brokerId) as Lease).deadline += this.#reconnectExtraMs;
    } else if (lease.suspendedMs !== null) {
      lease.deadline = this.#options.clock.monotonicMs() + lease.suspendedMs;
      lease.suspendedMs = null;
    }
  }

  /**
   * Shortens the lease to the grace period after the broker's stream broke. That does not apply if
   * this controller was slow, because the broker has then probably closed the stream to try again.
   */
  disconnected(brokerId: NodeId): void {
    const lease = this.#leases.get(brokerId);
    if (lease === undefined) return;
    if (lease.suspendedMs !== null) return this.#resume(brokerId, lease.brokerEpoch);
    if (lease.awaitsHeartbeat || this.#isOverloaded()) return;
    lease.setAt = this.#options.clock.monotonicMs();
    const graceEnd = Math.max(lease.setAt + this.#options.disconnectGraceMs, this.#reconnectsUntil);
    lease.deadline = Math.min(lease.deadline, graceEnd);
    lease.connected = false;
    this.#checkBy(lease.deadline);
  }

  /**
   * Lengthens the grace period briefly, because this node is closing connections itself. For
   * example, all sessions end together when the certificates from before a renewal expire.
   */
  expectReconnects(): void {
    this.#reconnectsUntil = this.#options.clock.monotonicMs() + forcedReconnectMsMax;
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

  /** Returns true if this process has recently stalled for a large part of a session timeout. */
  #isOverloaded(): boolean {
    const { clock, sessionTimeoutMs } = this.#options;
    const now = clock.monotonicMs();
    const lateMs = stallMs({ now, dueAt: this.#wake?.at });
    if (lateMs > sessionTimeoutMs / 10) this.#overloadedUntil = now + sessionTimeoutMs;
    return now < this.#overloadedUntil;
  }

  #extendIfMostAreSilent(now: Millis, { isOverloaded }: { readonly isOverloaded: boolean }): void {
    const { nodeId, sessionTimeoutMs, onIsolated } = this.#options;
    const isSilent = ({ contactAt, suspendedMs }: Lease) =>
      suspendedMs === null && now - contactAt >= sessionTimeoutMs / 2;
    const silent = [...this.#leases.values()].filter(isSilent);
    if (silent.length < 2 || 2 * silent.length <= this.#leases.size) return;
    const extensible = silent.filter(({ extensions }) => extensions < leaseExtensionsMax);
    if (extensible.every(({ deadline }) => deadline > now)) return;
    for (const lease of extensible) {
      if (lease.deadline <= now) lease.extensions += 1;
      lease.deadline = Math.max(lease.deadline, now + sessionTimeoutMs / 3);
    }
    const isIsolated = [...this.#leases].every(([id, lease]) => id === nodeId || isSilent(lease));
    if (isIsolated && !isOverloaded) onIsolated();
  }

  #check({ setAt, at }: { readonly setAt: Millis; readonly at: Millis }): void {
    const isOverloaded = this.#isOverloaded();
    this.#wake = null;
    const now = this.#options.clock.monotonicMs();
    if (stallMs({ now, dueAt: at }) > 0) {
      // The stall may have started at any time since the timer was set, so the leases from before
      // the stall are extended by that whole interval.
      const before = [...this.#leases.values()].filter((lease) => lease.setAt <= at);
      for (const lease of before) lease.deadline += now - setAt;
    }
    this.#extendIfMostAreSilent(now, { isOverloaded });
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
