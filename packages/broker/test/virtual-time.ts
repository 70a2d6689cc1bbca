import type { Clock, LogSink, Millis, Timer, Timers } from "@sordini/base";

interface Entry extends Timer {
  readonly dueMs: Millis;
  readonly callback: () => void;
  cancelled: boolean;
}

/**
 * A clock that advances only when a test moves it. Events run in order of time, then of creation.
 * All pending promises settle between two events, so runs are deterministic.
 */
export class VirtualTime implements Clock, Timers {
  #now: Millis = 1000;
  /** The timer that is due first is at the end. */
  readonly #timers: Entry[] = [];
  #soon: (() => void)[] = [];
  /** The number of callbacks run so far, a machine-independent measure of work. */
  events = 0;

  monotonicMs(): Millis {
    return this.#now;
  }

  wallMs(): Millis {
    return 1_700_000_000_000 + Math.floor(this.#now);
  }

  after(delayMs: Millis, callback: () => void): Timer {
    const entry: Entry = {
      dueMs: this.#now + delayMs,
      callback,
      cancelled: false,
      cancel: () => {
        entry.cancelled = true;
      },
    };
    const index = this.#timers.findLastIndex(({ dueMs }) => dueMs > entry.dueMs);
    this.#timers.splice(index + 1, 0, entry);
    return entry;
  }

  soon(callback: () => void): void {
    this.#soon.push(callback);
  }

  /** Runs everything that is due now, including what that triggers, without moving the clock. */
  async settle(): Promise<void> {
    for (;;) {
      await new Promise((resolve) => setImmediate(resolve));
      const soon = this.#soon;
      if (soon.length > 0) {
        this.#soon = [];
        for (const callback of soon) this.#run(callback);
        continue;
      }
      const due = this.#takeNext(this.#now);
      if (due === undefined) return;
      this.#run(due.callback);
    }
  }

  /** Moves the clock by `ms`, event by event. */
  async advance(ms: Millis): Promise<void> {
    const end = this.#now + ms;
    for (;;) {
      await this.settle();
      const next = this.#next();
      if (next === undefined || next.dueMs > end) break;
      this.#now = Math.max(this.#now, next.dueMs);
    }
    this.#now = end;
    await this.settle();
  }

  /** Simulates a stalled process: moves the clock by `ms` first, and then runs the due events. */
  async stall(ms: Millis): Promise<void> {
    await this.settle();
    this.#now += ms;
    await this.settle();
  }

  /** Moves the clock until `condition` holds. Throws if that takes longer than `msMax`. */
  async until(condition: () => boolean, msMax: Millis = 10_000): Promise<void> {
    const end = this.#now + msMax;
    for (;;) {
      await this.settle();
      if (condition()) return;
      const next = this.#next();
      if (next === undefined || next.dueMs > end) {
        throw new Error(`not true within ${msMax} virtual ms: ${condition.toString()}`);
      }
      this.#now = Math.max(this.#now, next.dueMs);
    }
  }

  #run(callback: () => void): void {
    this.events += 1;
    callback();
  }

  #next(): Entry | undefined {
    while (this.#timers.at(-1)?.cancelled === true) this.#timers.pop();
    return this.#timers.at(-1);
  }

  #takeNext(now: Millis): Entry | undefined {
    const next = this.#next();
    if (next === undefined || next.dueMs > now) return undefined;
    this.#timers.pop();
    return next;
  }
}

/** Records log lines for a test's assertions. */
export class MemoryLog implements LogSink {
  readonly lines: { level: string; message: string; fields: Readonly<Record<string, unknown>> }[] =
    [];

  debug(message: string, fields = {}): void {
    this.lines.push({ level: "debug", message, fields });
  }
  info(message: string, fields = {}): void {
    this.lines.push({ level: "info", message, fields });
  }
  warn(message: string, fields = {}): void {
    this.lines.push({ level: "warn", message, fields });
  }
  error(message: string, fields = {}): void {
    this.lines.push({ level: "error", message, fields });
  }
}
