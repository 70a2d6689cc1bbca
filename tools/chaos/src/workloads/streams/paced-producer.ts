import { setTimeout as sleep } from "node:timers/promises";
import type { Producer, RecordFor, Topic } from "@sordini/client";

const tickMs = 20;

/** Sends records in order at a steady rate, without waiting for their acknowledgements. */
export class PacedProducer<const T extends Topic> {
  /** The rate, which may be changed at any time. */
  recordsPerSecond: number;
  acknowledged = 0;
  readonly #producer: Producer;
  readonly #topic: T;

  constructor(producer: Producer, topic: T, recordsPerSecond: number) {
    this.#producer = producer;
    this.#topic = topic;
    this.recordsPerSecond = recordsPerSecond;
  }

  /** Resolves once all records are acknowledged. Rejects if one could not be delivered. */
  async sendAll(records: Iterable<RecordFor<T>>): Promise<void> {
    const failures: Error[] = [];
    const onDelivery = (error: Error | null): void => {
      if (error === null) this.acknowledged++;
      else failures.push(error);
    };
    let due = 0;
    for (const record of records) {
      while (due < 1) {
        const fromMs = performance.now();
        await sleep(tickMs);
        due += ((performance.now() - fromMs) / 1000) * this.recordsPerSecond;
      }
      due--;
      while (!this.#producer.enqueue(this.#topic, record, onDelivery)) {
        await this.#producer.ready(this.#topic);
      }
      if (failures.length > 0) break;
    }
    await this.#producer.flush();
    if (failures[0] !== undefined) throw failures[0];
  }
}
