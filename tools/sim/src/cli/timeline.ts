/** Matches the lines that mark faults, the end of the faults, and violations. */
const landmark = /^ *[\d.]+ {2}(FAULT|HEAL|VIOLATION)\b/;

/** Keeps the most recent lines of a run, and only the landmarks among the earlier ones. */
export class Timeline {
  readonly #linesMax: number;
  readonly #landmarks: string[] = [];
  /** Holds at most twice `linesMax` lines. */
  #last: string[] = [];
  #leftOut = 0;

  constructor(linesMax: number) {
    this.#linesMax = linesMax;
  }

  add(line: string): void {
    this.#last.push(line);
    if (this.#last.length >= 2 * this.#linesMax) this.#trim();
  }

  /** Returns the kept lines in order, with a note where lines were omitted. */
  lines(): readonly string[] {
    this.#trim();
    if (this.#leftOut === 0) return [...this.#landmarks, ...this.#last];
    const gap = `... ${this.#leftOut} earlier lines omitted (--trace shows them) ...`;
    return [...this.#landmarks, gap, ...this.#last];
  }

  #trim(): void {
    const count = Math.max(0, this.#last.length - this.#linesMax);
    const old = this.#last.slice(0, count);
    this.#last = this.#last.slice(count);
    const landmarks = old.filter((line) => landmark.test(line));
    this.#landmarks.push(...landmarks);
    this.#leftOut += old.length - landmarks.length;
  }
}
