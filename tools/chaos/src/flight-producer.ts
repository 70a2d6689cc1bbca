import { setTimeout as sleep } from "node:timers/promises";
import type { HistoryEvent } from "@sordini/sim";
import type { Flight } from "./flights.ts";
import type { Generator } from "./generators/generator.ts";
import { Recovery } from "./recovery.ts";
import type { RunClock } from "./run-clock.ts";

/** Names each record, so that a retry can be told from another flight with the same facts. */
export const indexHeader = "flight";

/** Flights [from, to) of the data set. */
export interface Share {
  readonly from: number;
  readonly to: number;
}

export interface FlightProducerOptions {
  readonly generator: Generator;
  readonly flights: readonly Flight[];
  readonly share: Share;
  readonly flightsPerSecond: number;
  readonly clock: RunClock;
}

const tickMs = 10;
/** The others wait for the fault: so some are left for it, however late it comes. */
const shareBeforeFaultMax = 3 / 4;

/** Sends its share of the flights in order at a steady pace, and keeps a history of it. */
export class FlightProducer {
  readonly history: HistoryEvent[] = [];
  readonly #options: FlightProducerOptions;
  readonly #failures: string[] = [];
  #recovery: Recovery | undefined;
  #sent = 0;
  #acknowledged = 0;
  #firstAcknowledgedMs: number | null = null;

  constructor(options: FlightProducerOptions) {
    this.#options = options;
  }

  get sent(): number {
    return this.#sent;
  }

  get acknowledged(): number {
    return this.#acknowledged;
  }

  /** Flights that it has to send. */
  get total(): number {
    const { from, to } = this.#options.share;
    return to - from;
  }

  /** By the run's clock. */
  get firstAcknowledgedMs(): number | null {
    return this.#firstAcknowledgedMs;
  }

  /** One sentence for each flight that was given up. */
  get failures(): readonly string[] {
    return this.#failures;
  }

  /** Resolves once all are handed over and acknowledged or failed. */
  async sendAll(): Promise<void> {
    const { generator, flightsPerSecond, clock } = this.#options;
    const { total } = this;
    await generator.ready();
    const beganMs = clock.now();
    while (this.#sent < total) {
      await generator.ready();
      const due = 1 + ((clock.now() - beganMs) / 1000) * flightsPerSecond;
      const allowed = this.#recovery === undefined ? total * shareBeforeFaultMax : total;
      while (this.#sent < Math.min(due, allowed) && this.#sendNext());
      await sleep(tickMs);
    }
    await generator.flush();
  }

  /** To be called at the moment of the fault: tells when `partition` takes flights again. */
  recoveryOf(partition: number): Recovery {
    this.#recovery = new Recovery([partition], this.#options.clock.now());
    return this.#recovery;
  }

  /** False when the producer has no space at the moment. */
  #sendNext(): boolean {
    const { generator, flights, share, clock } = this.#options;
    const name = share.from + this.#sent;
    const flight = flights[name] as Flight;
    const sentAtMs = clock.now();
    const headers = { [indexHeader]: String(name) };
    const record = { key: flight.origin, value: JSON.stringify(flight), headers };
    const isTaken = generator.enqueue(record, (error, { partition, offset }) => {
      const atMs = clock.now();
      if (error !== null) {
        this.#failures.push(`flight ${name}: ${error.message}`);
        return;
      }
      this.#acknowledged++;
      this.#firstAcknowledgedMs ??= atMs;
      this.history.push({ kind: "acknowledged", atMs, name, partition, offset });
      this.#recovery?.see({ partition, sentAtMs, acknowledgedAtMs: atMs });
    });
    if (!isTaken) return false;
    this.#sent++;
    this.history.push({ kind: "sent", atMs: sentAtMs, name, producer: share.from, once: true });
    return true;
  }
}
