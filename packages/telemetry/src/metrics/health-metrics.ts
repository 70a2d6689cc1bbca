import type { Clock, Timer, Timers } from "@sordini/base";
import { type Finding, scopeOf, severities } from "@sordini/model/health";
import { collectedAgeMsMax, healthPauseMs, scrapeIntervalMsMax } from "./limits.ts";
import { family, labelsOf, type Lines } from "./text.ts";

export interface HealthMetricsOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly check: () => Promise<readonly Finding[]>;
}

const rows = Object.entries(severities).map(([code, severity]) => {
  return { code, labels: labelsOf({ code, severity, scope: scopeOf(code) }) };
});

/**
 * Exports one series for each kind of health finding. A check can take seconds during an outage, so
 * the checks run in the background, for as long as this broker is being scraped.
 */
export class HealthMetrics {
  readonly #options: HealthMetricsOptions;
  #findings: readonly Finding[] = [];
  #checkedMs = Number.NEGATIVE_INFINITY;
  #scrapedMs = Number.NEGATIVE_INFINITY;
  /** It is null while the checks are stopped. */
  #timer: Timer | null = null;
  #isClosed = false;

  constructor(options: HealthMetricsOptions) {
    this.#options = options;
  }

  /** Writes the latest findings. Without a recent check, it leaves the series out. */
  lines(): Lines {
    const { clock, timers } = this.#options;
    this.#scrapedMs = clock.monotonicMs();
    if (!this.#isClosed) this.#timer ??= timers.after(0, () => void this.#check());
    const isKnown = this.#scrapedMs - this.#checkedMs <= collectedAgeMsMax;
    const counts = new Map<string, number>(this.#findings.map(({ code, count }) => [code, count]));
    return family(
      "sordini_health_finding",
      isKnown ? rows : [],
      ({ code }) => counts.get(code) ?? 0,
    );
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  async #check(): Promise<void> {
    const { clock, timers, check } = this.#options;
    this.#findings = await check();
    this.#checkedMs = clock.monotonicMs();
    const isScraped = this.#checkedMs + healthPauseMs - this.#scrapedMs < scrapeIntervalMsMax;
    this.#timer = null;
    if (!isScraped || this.#isClosed) return;
    this.#timer = timers.after(healthPauseMs, () => void this.#check());
  }
}
