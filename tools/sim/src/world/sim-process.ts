import type { Clock, Millis, NodeId, Timer, Timers } from "@sordini/base";
import type { World } from "./world.ts";

/** The skew of a process's clock. A `rate` of 1.01 runs one percent fast. */
export interface ClockFault {
  readonly rate: number;
  /** A jump, which only affects the wall clock. */
  readonly wallOffsetMs: Millis;
}

const exact: ClockFault = { rate: 1, wallOffsetMs: 0 };
const epochMs = 1_700_000_000_000;

/**
 * One simulated process, with its clock and timers. All of its callbacks go through `run`. A dead
 * process drops them, and a paused process runs them in order when it resumes.
 */
export class SimProcess implements Clock, Timers {
  readonly nodeId: NodeId;
  /** The virtual time at which the last pause ended. */
  resumedAtMs: Millis = 0;
  readonly #world: World;
  readonly #onRan: (process: SimProcess) => void;
  readonly #onThrown: (process: SimProcess, error: unknown) => void;
  #isDead = false;
  /** The callbacks that are waiting for the end of the current tick, in order. */
  readonly #soon: (() => void)[] = [];
  /** The deferred callbacks. It is null unless the process is paused or still catching up. */
  #missed: (() => void)[] | null = null;
  #isStopped = false;
  #clock = exact;
  /** The virtual time of the start, which is the base of the wall clock. */
  readonly #startedMs: Millis;
  /** The clock's own time and the true time at the last change of its rate. */
  #ownMs: Millis = 0;
  #trueMs: Millis;

  constructor(options: {
    readonly nodeId: NodeId;
    readonly world: World;
    /** Called after each callback of this process. */
    readonly onRan: (process: SimProcess) => void;
    /** Called when a callback throws, which would have ended a real process. */
    readonly onThrown: (process: SimProcess, error: unknown) => void;
  }) {
    this.nodeId = options.nodeId;
    this.#world = options.world;
    this.#onRan = options.onRan;
    this.#onThrown = options.onThrown;
    this.#trueMs = options.world.nowMs;
    this.#startedMs = options.world.nowMs;
  }

  get isDead(): boolean {
    return this.#isDead;
  }

  get isPaused(): boolean {
    return this.#isStopped;
  }

  monotonicMs(): Millis {
    return this.#ownMs + (this.#world.nowMs - this.#trueMs) * this.#clock.rate;
  }

  wallMs(): Millis {
    const ownMs = Math.floor(this.#startedMs + this.monotonicMs());
    return epochMs + ownMs + this.#clock.wallOffsetMs;
  }

  after(delayMs: Millis, callback: () => void): Timer {
    // A timer that fired during a pause can still be cancelled by an earlier deferred callback.
    let isCancelled = false;
    const due = this.#world.after(delayMs / this.#clock.rate, `n${this.nodeId} timer`, () => {
      this.run(() => {
        if (!isCancelled) callback();
      });
    });
    return {
      cancel: () => {
        isCancelled = true;
        due.cancel();
      },
    };
  }

  soon(callback: () => void): void {
    this.#soon.push(callback);
    this.#world.after(0, `n${this.nodeId} soon`, () => {
      const next = this.#soon.shift();
      if (next !== undefined) this.run(next);
    });
  }

  /** Resolves after `delayMs`, unless the process dies first. */
  sleep(delayMs: Millis): Promise<void> {
    return new Promise((resolve) => {
      this.after(delayMs, resolve);
    });
  }

  /** Runs the callback now, or when the process resumes. */
  run(callback: () => void): void {
    if (this.#isDead) return;
    if (this.#missed === null) this.#perform(callback);
    else this.#missed.push(callback);
  }

  /** Simulates SIGKILL. No further callback runs. */
  kill(): void {
    this.#isDead = true;
    this.#missed = null;
  }

  /** Simulates SIGSTOP. */
  pause(): void {
    this.#isStopped = true;
    this.#missed ??= [];
  }

  /** Simulates SIGCONT. The deferred callbacks run first, one per event. */
  resume(): void {
    if (!this.#isStopped) return;
    this.#isStopped = false;
    this.resumedAtMs = this.#world.nowMs;
    this.#catchUp();
  }

  #catchUp(): void {
    this.#world.after(0, `n${this.nodeId} catches up`, () => {
      if (this.#isDead || this.#isStopped || this.#missed === null) return;
      const next = this.#missed.shift();
      if (next === undefined) {
        this.#missed = null;
        return;
      }
      this.#perform(next);
      this.#catchUp();
    });
  }

  #perform(callback: () => void): void {
    try {
      callback();
    } catch (error) {
      this.#onThrown(this, error);
    }
    this.#onRan(this);
  }

  set clock(fault: ClockFault) {
    this.#ownMs = this.monotonicMs();
    this.#trueMs = this.#world.nowMs;
    this.#clock = fault;
    if (fault.rate !== 1 || fault.wallOffsetMs !== 0) this.#world.hasClockFaults = true;
  }
}
