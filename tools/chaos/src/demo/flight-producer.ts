import { setTimeout as sleep } from "node:timers/promises";
import type { HistoryEvent } from "@sordini/toolkit/history";
import type { Generator } from "../load/generators/generator.ts";
import { Recovery } from "../load/recovery.ts";
import type { RunClock } from "../support/run-clock.ts";
import type { Flight } from "./flights.ts";

/** The header with the flight's index, which distinguishes a duplicate from an identical flight. */
export const indexHeader = "flight";

/** Flights [from, to) of the data set. */
export interface Portion {
  readonly from: number;
  readonly to: number;
}

export interface FlightProducerOptions {
  readonly generator: Generator;
  readonly flights: readonly Flight[];
  readonly portion: Portion;
  readonly flightsPerSecond: number;
  readonly clock: RunClock;
}

const tickMs = 10;
/**
 * The producer pauses after this fraction of its flights until the leader is killed, so that some
 * flights are always sent after the kill.
 */
const fractionBeforeFaultMax = 3 / 4;

/** Produces a range of the flights in order at a fixed rate, and records a history. */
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

  /** The number of flights that this producer has to send. */
  get total(): number {
    const { from, to } = this.#options.portion;
    return to - from;
  }

  /** The time of the first acknowledgement on the run's clock. */
  get firstAcknowledgedMs(): number | null {
    return this.#firstAcknowledgedMs;
  }

  /** One message for each flight that could not be delivered. */
  get failures(): readonly string[] {
    return this.#failures;
  }

  /** Sends all flights, and waits until each has been acknowledged or has failed. */
  async sendAll(): Promise<void> {
    const { generator, flightsPerSecond, clock } = this.#options;
    const { total } = this;
    await generator.ready();
    const beganMs = clock.now();
    while (this.#sent < total) {
      await generator.ready();
      const due = 1 + ((clock.now() - beganMs) / 1000) * flightsPerSecond;
      const allowed = this.#recovery === undefined ? total * fractionBeforeFaultMax : total;
      while (this.#sent < Math.min(due, allowed) && this.#sendNext());
      await sleep(tickMs);
    }
    await generator.flush();
  }

  /** Starts measuring how long `partition` takes to accept writes. Call it at the kill. */
  recoveryOf(partition: number): Recovery {
    this.#recovery = new Recovery([partition], this.#options.clock.now());
    return this.#recovery;
  }

  /** Enqueues the next flight. Returns false if the producer's buffer is full. */
  #sendNext(): boolean {
    const { generator, flights, portion, clock } = this.#options;
    const name = portion.from + this.#sent;
    const flight = flights[name] as Flight;
    const sentAtMs = clock.now();
    const headers = { [indexHeader]: String(name) };
    const record = { key: flight.origin, value: JSON.stringify(flight), headers };
    const isAccepted = generator.enqueue(record, (error, { partition, offset }) => {
      const atMs = clock.now();
      if (error !== null) {
        this.#failures.push(`flight ${name}: ${error.message}`);
        return;
      }
      this.#acknowledged++;
      this.#firstAcknowledgedMs ??= atMs;
      this.history.push({ kind: "acknowledged", atMs, name, partition, offset });
      this.#recovery?.observe({ partition, sentAtMs, acknowledgedAtMs: atMs });
    });
    if (!isAccepted) return false;
    this.#sent++;
    this.history.push({ kind: "sent", atMs: sentAtMs, name, producer: portion.from, once: true });
    return true;
  }
}
