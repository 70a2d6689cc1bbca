import type { Producer, SordiniError } from "@sordini/client";
import { Latency } from "./latency.ts";
import { nowMs, Pacer } from "./pacer.ts";

const periodMs = 1;
const value = new Uint8Array(100).fill(7);

export interface LoadedTopic {
  readonly name: string;
  readonly partitions: number;
  /** Of every record; a compacted topic takes none without. */
  readonly key?: string;
}

/** 1,000 records a second, each to the next partition of a topic, from the making until `end`. */
export class SteadyLoad implements AsyncDisposable {
  /** From the moment for which a record was meant to its acknowledgement. */
  readonly latency = new Latency();
  readonly #producer: Producer;
  readonly #pacer: Pacer;
  #sent = 0;
  #forgivenUntilMs = 0;
  #failure: SordiniError | null = null;

  constructor(producer: Producer, topic: LoadedTopic) {
    this.#producer = producer;
    this.#pacer = new Pacer(periodMs, (dueMs) => {
      const partition = this.#sent++ % topic.partitions;
      const isForgiven = dueMs < this.#forgivenUntilMs;
      // Not by `enqueue`, which takes nothing while the topic is unknown or the buffer is full.
      producer.send(topic.name, { partition, value, key: topic.key ?? null }).then(
        () => {
          if (!isForgiven) this.latency.record(nowMs() - dueMs);
        },
        (error: unknown) => {
          this.#failure ??= error as SordiniError;
        },
      );
    });
  }

  /** Records that are meant for the next `ms` do not count. */
  forgive(ms: number): void {
    this.#forgivenUntilMs = nowMs() + ms;
  }

  /** Resolves when all records are acknowledged, rejects when one was not. */
  async end(): Promise<void> {
    await this[Symbol.asyncDispose]();
    await this.#producer.flush();
    if (this.#failure !== null) throw this.#failure;
  }

  /** Sends no more. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#pacer[Symbol.asyncDispose]();
  }
}
