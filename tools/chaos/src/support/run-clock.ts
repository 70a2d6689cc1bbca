/** Measures the time since the start of a run, in milliseconds rounded to one decimal. */
export class RunClock {
  readonly #beganMs = performance.now();

  now(): number {
    return Math.round((performance.now() - this.#beganMs) * 10) / 10;
  }
}
