import type { Millis, Timer } from "@sordini/base";
import type { Runtime } from "../runtime/runtime.ts";
import type { RateLimit } from "../types/queue.ts";

/** The workers of a queue, as the coordinator has listed them for one of them. */
export interface MemberList {
  /** The group's epoch, which reveals a member that came and went between two lists. */
  readonly epoch: number;
  readonly count: number;
  /** This worker's index in the order of member ids, or -1 if it is not a member. */
  readonly index: number;
  /** The wall time at which the request was sent. */
  readonly requestedMs: Millis;
}

/** A worker's unused permits under one list: `next`, `next + list.count` and so on, below `end`. */
interface Lease {
  list: MemberList;
  next: number;
  end: number;
}

/** How often a worker with a `totalRateLimit` lists the members. */
export const memberListIntervalMs = 500;
/** How far ahead a list assigns permits. All workers must agree on it, across versions too. */
const leaseMs = 2_000;

/**
 * One worker's part of a `totalRateLimit` (docs/design/queues.md#rate-limits). Permit number `k`
 * allows one start, and becomes valid at `k * spacingMs` of wall time. The members own the permits
 * in turn. No permit has two owners, so the limit needs no memory of earlier workers.
 */
export class RateShare {
  readonly #runtime: Pick<Runtime, "clock" | "timers">;
  readonly #onAvailable: () => void;
  /** How long a permit stays valid. */
  readonly #validMs: Millis;
  /** By how much the workers' clocks may differ. */
  readonly #skewMs: Millis;
  readonly #spacingMs: Millis;
  /** Oldest first. Only the last one can be extended. */
  #leases: Lease[] = [];
  #timer: Timer | null = null;

  constructor(runtime: Runtime, { max, durationMs }: RateLimit, onAvailable: () => void) {
    this.#runtime = runtime;
    this.#onAvailable = onAvailable;
    this.#validMs = Math.max(durationMs / 20, 10);
    this.#skewMs = Math.min(durationMs / 50, 1_000);
    // Of any `max + 1` starts, the first and the last are then more than `durationMs` apart.
    this.#spacingMs = (durationMs + this.#validMs + this.#skewMs) / max;
  }

  /** Extends the lease or, if the members have changed, begins one after all older leases. */
  update(list: MemberList): void {
    const nowMs = this.#runtime.clock.wallMs();
    let lease = this.#leases.at(-1);
    // After a clock was set back, the worker would otherwise wait until it has caught up.
    if (lease !== undefined && nowMs < lease.list.requestedMs) this.#leases = [];
    if (list.index < 0) return;
    lease = this.#leases.at(-1);
    if (lease === undefined || !isSame(lease.list, list)) {
      const first = this.#firstPermitFrom(nowMs + leaseMs + this.#skewMs);
      lease = { list, next: list.index, end: 0 };
      skipTo(lease, first);
      this.#leases.push(lease);
    }
    lease.list = list;
    lease.end = this.#firstPermitFrom(list.requestedMs + leaseMs);
    this.#onAvailable();
  }

  /** Counts the worker's permits that are valid now, or become valid within `aheadMs`. */
  available(aheadMs: Millis): number {
    const nowMs = this.#runtime.clock.wallMs();
    const oldest = this.#firstPermitAfter(nowMs - this.#validMs);
    const limit = this.#firstPermitAfter(nowMs + aheadMs);
    const current = this.#leases.at(-1);
    let count = 0;
    for (const lease of this.#leases) {
      skipTo(lease, oldest);
      count += Math.max(0, Math.ceil((Math.min(lease.end, limit) - lease.next) / lease.list.count));
    }
    if (this.#leases.length > 1) {
      this.#leases = this.#leases.filter((lease) => lease === current || hasPermit(lease));
    }
    return count;
  }

  /** Uses the oldest permit. Requires that `available(0)` has just found one. */
  take(): void {
    const lease = this.#leases.find(hasPermit) as Lease;
    lease.next += lease.list.count;
  }

  /** Calls `onAvailable` when the next permit becomes valid, if a lease has one. */
  wakeAtNext(): void {
    const lease = this.#leases.find(hasPermit);
    if (lease === undefined || this.#timer !== null) return;
    const { clock, timers } = this.#runtime;
    const waitMs = Math.ceil(lease.next * this.#spacingMs - clock.wallMs());
    // The upper bound matters only if the clock was set back.
    this.#timer = timers.after(Math.min(Math.max(waitMs, 1), leaseMs), () => {
      this.#timer = null;
      this.#onAvailable();
    });
  }

  close(): void {
    this.#timer?.cancel();
  }

  #firstPermitFrom(wallMs: Millis): number {
    return Math.ceil(wallMs / this.#spacingMs);
  }

  #firstPermitAfter(wallMs: Millis): number {
    return Math.floor(wallMs / this.#spacingMs) + 1;
  }
}

function isSame(a: MemberList, b: MemberList): boolean {
  return a.epoch === b.epoch && a.count === b.count && a.index === b.index;
}

function hasPermit({ next, end }: Lease): boolean {
  return next < end;
}

/** Drops the lease's permits below `first`. */
function skipTo(lease: Lease, first: number): void {
  const { count } = lease.list;
  if (lease.next < first) lease.next += Math.ceil((first - lease.next) / count) * count;
}
