import type { Producer, SordiniError } from "@sordini/client";
import { Latency } from "./latency.ts";
import { nowMs, Pacer } from "./pacer.ts";

const value = new Uint8Array(100).fill(7);

export interface LoadedTopic {
  readonly name: string;
  readonly partitions: number;
  /** The key of every record. A compacted topic requires one. */
  readonly key?: string;
}

/** Produces records at a fixed rate, round-robin to a topic's partitions, until `end` is called. */
export class SteadyLoad implements AsyncDisposable {
  /** The time from when each record was due until it was acknowledged. */
  readonly latency = new Latency();
  readonly #producer: Producer;
  readonly #pacer: Pacer;
  #sent = 0;
  #excludedUntilMs = 0;
  #failure: SordiniError | null = null;

  constructor(producer: Producer, topic: LoadedTopic, recordsPerSecond = 1000) {
    this.#producer = producer;
    this.#pacer = new Pacer(1000 / recordsPerSecond, (dueMs) => {
      const partition = this.#sent++ % topic.partitions;
      const isExcluded = dueMs < this.#excludedUntilMs;
      // This uses `send`, because `enqueue` rejects records while the topic is unknown or the
      // buffer is full.
      producer.send(topic.name, { partition, value, key: topic.key ?? null }).then(
        () => {
          if (!isExcluded) this.latency.record(nowMs() - dueMs);
        },
        (error: unknown) => {
          this.#failure ??= error as SordiniError;
        },
      );
    });
  }

  /** Excludes the records that are due in the next `ms` milliseconds from the latency. */
  excludeNext(ms: number): void {
    this.#excludedUntilMs = nowMs() + ms;
  }

  /** Stops sending and waits for all acknowledgements. Rejects if any record failed. */
  async end(): Promise<void> {
    await this[Symbol.asyncDispose]();
    await this.#producer.flush();
    if (this.#failure !== null) throw this.#failure;
  }

  /** Stops sending. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#pacer[Symbol.asyncDispose]();
  }
}
