import {
  allowanceMs,
  type Clock,
  type Millis,
  stallMs,
  type Timer,
  type Timers,
} from "@sordini/base";

export interface AlarmOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  /** The maximum interval between clock checks, which limits how much of a stall goes unnoticed. */
  readonly intervalMs: Millis;
  readonly ring: () => void;
}

/**
 * The Raft node's clock and its only timer. The clock does not count time during which the process
 * was stalled, because no messages could be read then. Otherwise a stalled leader would conclude
 * that it had lost its quorum, and a stalled follower that its leader was down. Safety does not
 * depend on this clock, and the other nodes still time out on their own clocks.
 */
export class Alarm {
  readonly #options: AlarmOptions;
  /** The timer for the next clock check. */
  #pending: { readonly at: Millis; readonly timer: Timer } | null = null;
  #ringAt: Millis = Number.POSITIVE_INFINITY;
  #stalledMs: Millis = 0;
  /**
   * The last stall. `isRepeated` means that the previous stall lasted longer than the process then
   * ran before this one.
   */
  #stall = { at: Number.NEGATIVE_INFINITY, forMs: 0, isRepeated: false };

  constructor(options: AlarmOptions) {
    this.#options = options;
  }

  /** Returns the current time, excluding stalls. It never decreases. */
  now(): Millis {
    const now = this.#awakeMs();
    const late = stallMs({ now, dueAt: this.#pending?.at });
    if (late === 0) return now;
    this.#stalledMs += late;
    const at = now - late;
    this.#stall = { at, forMs: late, isRepeated: at < this.#stall.at + this.#stall.forMs };
    return at;
  }

  /** The extra time for peers while this process is stalled most of the time, and otherwise 0. */
  get overloadMs(): Millis {
    const now = this.now();
    const { at, forMs, isRepeated } = this.#stall;
    return isRepeated && now < at + forMs ? allowanceMs("starvedPeers", forMs) : 0;
  }

  /** Schedules one call of `ring` at `at`, replacing the previous schedule. */
  ringAt(at: Millis): void {
    this.#ringAt = at;
    this.#scheduleCheck();
  }

  /**
   * Each call postpones the check, so a node that receives regular heartbeats never wakes for it.
   */
  #scheduleCheck(): void {
    const { timers, intervalMs } = this.#options;
    const now = this.#awakeMs();
    const soonest = Math.max(now, Math.min(this.#ringAt, now + intervalMs));
    if (this.#pending?.at === soonest) return;
    this.#pending?.timer.cancel();
    const timer = timers.after(soonest - now, () => this.#check());
    this.#pending = { at: soonest, timer };
  }

  #check(): void {
    const now = this.now(); // This must run first, because it uses `#pending` to detect a stall.
    this.#pending = null;
    if (now < this.#ringAt) return this.#scheduleCheck();
    this.#ringAt = Number.POSITIVE_INFINITY;
    this.#options.ring();
  }

  cancel(): void {
    this.#pending?.timer.cancel();
    this.#pending = null;
  }

  #awakeMs(): Millis {
    return this.#options.clock.monotonicMs() - this.#stalledMs;
  }
}
