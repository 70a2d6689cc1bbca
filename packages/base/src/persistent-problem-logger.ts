import type { Clock, LogLine, LogSink } from "./ports.ts";
import type { Millis } from "./types.ts";

/** How long a problem must last before it is logged. */
const problemLogDelayMs = 2_000;
/** The interval between two warnings doubles until it reaches this value. */
const problemLogIntervalMsMax = 60_000;
/** How often a component should call `update`. */
export const problemCheckIntervalMs = 1_000;

/** The warning that describes a problem. */
export type Problem = LogLine;

/**
 * Logs a problem that persists, such as an unreachable controller. The first warning comes within
 * seconds, so that an operator can tell a waiting process from a hung one. Later warnings back off,
 * and one more line reports the recovery. A flapping problem is logged no more often than a steady
 * one.
 */
export class PersistentProblemLogger {
  readonly #log: LogSink;
  readonly #clock: Clock;
  readonly #resolvedMessage: string;
  #sinceMs: Millis | null = null;
  #isLogged = false;
  #loggedAtMs: Millis = Number.NEGATIVE_INFINITY;
  #intervalMs: Millis = problemLogDelayMs;

  constructor(options: { log: LogSink; clock: Clock; resolvedMessage: string }) {
    this.#log = options.log;
    this.#clock = options.clock;
    this.#resolvedMessage = options.resolvedMessage;
  }

  /** Records the current problem, or null if there is none, and logs it if a warning is due. */
  update(problem: Problem | null): void {
    const now = this.#clock.monotonicMs();
    if (problem === null) {
      this.#resolve(now);
      return;
    }
    this.#sinceMs ??= now;
    const durationMs = now - this.#sinceMs;
    if (durationMs < problemLogDelayMs || now - this.#loggedAtMs < this.#intervalMs) return;
    // A problem that appears long after the last warning restarts the backoff.
    const isNewProblem = now - this.#loggedAtMs > 2 * problemLogIntervalMsMax;
    const previousMs = isNewProblem ? problemLogDelayMs : this.#intervalMs;
    this.#intervalMs = Math.min(2 * previousMs, problemLogIntervalMsMax);
    this.#isLogged = true;
    this.#loggedAtMs = now;
    this.#log.warn(problem.logMessage, { ...problem.fields, forMs: Math.round(durationMs) });
  }

  #resolve(now: Millis): void {
    if (this.#sinceMs === null) return;
    const afterMs = Math.round(now - this.#sinceMs);
    if (this.#isLogged) this.#log.info(this.#resolvedMessage, { afterMs });
    this.#sinceMs = null;
    this.#isLogged = false;
  }
}
