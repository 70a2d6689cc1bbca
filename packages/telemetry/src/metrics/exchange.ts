import type { Millis, Timer } from "@sordini/base";
import type { Image } from "@sordini/metadata";
import {
  ByPartition,
  collect,
  type Collected,
  type RoundOptions,
  type Scope,
} from "./exchange-round.ts";
import {
  collectedAgeMsMax,
  roundPauseMsMax,
  roundPauseMsMin,
  scrapeIntervalMsMax,
} from "./limits.ts";

export interface ExchangeOptions extends RoundOptions {
  /** Returns null while the broker has no current metadata. */
  readonly image: () => Image | null;
}

const nothing: Collected = {
  reports: new Map(),
  lags: new Map(),
  queues: new Map(),
  offsets: new ByPartition(),
};
const never = Number.NEGATIVE_INFINITY;

/**
 * Collects offsets from other brokers in the background, so that a scrape never waits for them. It
 * runs one round at a time, and only while this broker is being scraped.
 */
export class OffsetExchange {
  readonly #options: ExchangeOptions;
  readonly #scrapedMs: Record<Scope, Millis> = { node: never, cluster: never };
  #latest = { collected: nothing, startedMs: never, endedMs: never };
  #isRunning = false;
  #isClosed = false;
  #timer: Timer | null = null;

  constructor(options: ExchangeOptions) {
    this.#options = options;
  }

  /** Returns the latest values unless they have expired, and schedules the next round. */
  onScrape(scope: Scope): Collected {
    const nowMs = this.#nowMs;
    const { collected, startedMs, endedMs } = this.#latest;
    this.#scrapedMs[scope] = nowMs;
    if (!this.#isRunning) this.#schedule(Math.max(0, endedMs + roundPauseMsMin - nowMs));
    return nowMs - startedMs > collectedAgeMsMax ? nothing : collected;
  }

  /** Starts no further round. */
  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  get #nowMs(): Millis {
    return this.#options.clock.monotonicMs();
  }

  #schedule(delayMs: Millis): void {
    if (this.#isClosed) return;
    this.#timer?.cancel();
    this.#timer = this.#options.timers.after(delayMs, () => void this.#runRound());
  }

  async #runRound(): Promise<void> {
    const startedMs = this.#nowMs;
    const isScraped = (scope: Scope) => startedMs - this.#scrapedMs[scope] <= scrapeIntervalMsMax;
    const scope = (["cluster", "node"] as const).find(isScraped);
    if (scope === undefined) {
      this.#latest = { ...this.#latest, collected: nothing };
      return;
    }
    const image = this.#options.image();
    this.#isRunning = true;
    const collected = image === null ? nothing : await collect(image, scope, this.#options);
    this.#isRunning = false;
    this.#latest = { collected, startedMs, endedMs: this.#nowMs };
    this.#schedule(roundPauseMsMax);
  }
}
