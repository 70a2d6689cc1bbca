import type { Clock, Millis, Timer } from "@sordini/base";
import type { SordiniError } from "../errors.ts";
import { waitingAfterMs, waitingAgainMs } from "../limits.ts";
import type { Runtime, Waiting } from "../runtime/runtime.ts";
import { inSeconds } from "./waiting.ts";

/** What is awaited: a partition, a topic (`partition` is null) or any broker (both are null). */
export interface WaitTarget {
  readonly topic: string | null;
  readonly partition: number | null;
}

/** An operation that is making no progress. */
export interface Stuck {
  readonly target: WaitTarget;
  readonly sinceMs: Millis;
  readonly attempts: number;
  readonly error: SordiniError | null;
}

/** Records what one call is waiting for, and its failed attempts. */
export class Wait {
  /** Initially any broker. */
  targets: readonly WaitTarget[] = [{ topic: null, partition: null }];
  readonly sinceMs: Millis;
  #attempts = 0;
  #error: SordiniError | null = null;

  constructor(clock: Clock) {
    this.sinceMs = clock.monotonicMs();
  }

  failed(error: SordiniError): void {
    this.#attempts++;
    this.#error = error;
  }

  get stuck(): readonly Stuck[] {
    const { sinceMs } = this;
    const state = { sinceMs, attempts: this.#attempts, error: this.#error };
    return this.targets.map((target) => ({ target, ...state }));
  }
}

/**
 * Periodically reports blocked operations to the logger. Retries are otherwise silent, so a user
 * could not tell a retrying client from a hung one.
 */
export class WaitReporter {
  readonly #runtime: Pick<Runtime, "clock" | "timers" | "reportWait">;
  readonly #server: string;
  readonly #open = new Set<Wait>();
  #ticking: Timer | null = null;
  #notBeforeMs = Number.NEGATIVE_INFINITY;

  /** `server` names the target of a wait without a topic. */
  constructor(runtime: Pick<Runtime, "clock" | "timers" | "reportWait">, server = "a broker") {
    this.#server = server;
    this.#runtime = runtime;
  }

  /** Awaits `action`, and includes `wait` in reports until it settles. */
  async during<T>(wait: Wait, action: Promise<T>): Promise<T> {
    if (this.#runtime.reportWait === undefined) return action;
    this.#open.add(wait);
    this.#ticking ??= this.#tickLater();
    try {
      return await action;
    } finally {
      this.#open.delete(wait);
      if (this.#open.size === 0) {
        this.#ticking?.cancel();
        this.#ticking = null;
      }
    }
  }

  /** Reports the longest wait, if a report is due. Call it often with everything that is stuck. */
  report(stuck: Iterable<Stuck>): void {
    const { reportWait } = this.#runtime;
    const now = this.#runtime.clock.monotonicMs();
    if (reportWait === undefined || now < this.#notBeforeMs) return;
    let longest: Stuck | null = null;
    // Several calls may be waiting for the same partition.
    const partitions = new Set<string>();
    for (const one of this.#all(stuck)) {
      if (now - one.sinceMs < waitingAfterMs) continue;
      if (one.target.partition !== null) partitions.add(nameOf(one.target, this.#server));
      if (longest === null || one.sinceMs < longest.sinceMs) longest = one;
    }
    if (longest === null) return;
    this.#notBeforeMs = now + waitingAgainMs;
    reportWait(describe(longest, { now, partitions: partitions.size, server: this.#server }));
  }

  *#all(stuck: Iterable<Stuck>): Generator<Stuck> {
    for (const wait of this.#open) yield* wait.stuck;
    yield* stuck;
  }

  #tickLater(): Timer {
    return this.#runtime.timers.after(waitingAfterMs / 4, () => {
      this.#ticking = this.#tickLater();
      this.report([]);
    });
  }
}

interface ReportContext {
  readonly now: Millis;
  /** How many partitions are stuck. */
  readonly partitions: number;
  readonly server: string;
}

function describe(
  { target, sinceMs, attempts, error }: Stuck,
  { now, partitions, server }: ReportContext,
): Waiting {
  const { topic, partition } = target;
  const waitedMs = Math.round(now - sinceMs);
  const others = partition === null ? partitions : partitions - 1;
  const more = others === 0 ? "" : ` and ${others} more`;
  const detail = error === null ? "no response yet" : error.message;
  const name = nameOf(target, server);
  const reason = `waiting for ${name}${more} for ${inSeconds(waitedMs)}: ${detail}`;
  return { topic, partition, partitions, waitedMs, attempts, code: error?.code ?? null, reason };
}

function nameOf({ topic, partition }: WaitTarget, server: string): string {
  if (topic === null) return server;
  return partition === null ? `topic "${topic}"` : `${topic}-${partition}`;
}
