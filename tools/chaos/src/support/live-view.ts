/** The subset of `process.stdout` that a run writes to. */
export interface Screen {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

const refreshMs = 100;

/**
 * Prints log lines and, on a terminal, a few status lines below them that are redrawn in place. If
 * the output is not a terminal, only the log lines are printed.
 */
export class LiveView {
  readonly #screen: Screen;
  #liveCount = 0;
  #nextMs = 0;

  constructor(screen: Screen) {
    this.#screen = screen;
  }

  /** Prints a permanent log line. */
  log(text: string): void {
    this.clear();
    this.#screen.write(`${text}\n`);
  }

  /** Redraws the status lines. Redraws are rate-limited, so this may be called often. */
  show(lines: () => readonly string[]): void {
    if (this.#screen.isTTY !== true || performance.now() < this.#nextMs) return;
    this.clear();
    const width = (this.#screen.columns || 80) - 1; // Some terminals report 0 columns.
    const drawn = lines().map((line) => `${line.slice(0, width)}\n`);
    this.#screen.write(drawn.join(""));
    this.#liveCount = drawn.length;
    this.#nextMs = performance.now() + refreshMs;
  }

  /** Erases the status lines. */
  clear(): void {
    if (this.#liveCount > 0) this.#screen.write(`\x1b[${this.#liveCount}A\x1b[J`);
    this.#liveCount = 0;
    this.#nextMs = 0;
  }
}

const barWidth = 30;

export function progressBar(done: number, total: number): string {
  const filled = Math.min(barWidth, Math.round((done / total) * barWidth));
  return "█".repeat(filled) + "░".repeat(barWidth - filled);
}
