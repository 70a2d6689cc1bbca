import type { TimeoutClock } from "../contracts/task.ts";

interface Waiter {
  readonly atMs: number;
  readonly signal: AbortSignal;
  readonly wake: () => void;
}

/** The clock of the driver's timeouts. It stands still unless the app moves it. */
export class MemoryClock {
  nowMs = 0;
  #waiters: Waiter[] = [];

  /** Returns a task's view. Its ends are read once no task has work, so none is upstream. */
  of(task: { ends(): Map<string, number>; onWoken(): void }): TimeoutClock {
    const sleepUntil = async (atMs: number, signal: AbortSignal): Promise<void> => {
      await new Promise<void>((wake) => this.#waiters.push({ atMs, signal, wake }));
      task.onWoken();
    };
    return {
      nowMs: () => this.nowMs,
      sleepUntil,
      readEnds: (signal) => sleepUntil(this.nowMs, signal).then(() => task.ends()),
    };
  }

  /** When the first task wants to run. */
  get nextMs(): number {
    this.#waiters = this.#waiters
      .filter(({ signal }) => !signal.aborted)
      .sort((a, b) => a.atMs - b.atMs);
    return this.#waiters[0]?.atMs ?? Infinity;
  }

  /** Wakes the first task whose time has come, and resolves once that has reacted. */
  async wakeNext(): Promise<void> {
    this.#waiters.shift()?.wake();
    // A few promises lie between a waiter and its task. Fake timers must not stop the driver.
    for (let hop = 0; hop < 8; hop++) await Promise.resolve();
  }
}
