import { setTimeout } from "node:timers/promises";
import { Prng, randomBelow } from "@sordini/base";
import { BatchBuilder, nextOffsetAt, stampBatch } from "@sordini/records";
import { systemCrc32c } from "@sordini/server";
import type { PartitionLog } from "@sordini/storage";
import { Latency, rounded } from "./latency.ts";

/** Generates batches of equally sized records with random keys, for a compacted log. */
export class KeyedBatches {
  readonly #builder = new BatchBuilder({ bytesMax: 64 * 1024 });
  readonly #rng = new Prng(1);
  readonly #value: Uint8Array;
  readonly #keyCount: number;

  constructor({
    valueBytes,
    keyCount,
  }: { readonly valueBytes: number; readonly keyCount: number }) {
    this.#value = new Uint8Array(valueBytes).fill(7);
    this.#keyCount = keyCount;
  }

  /** Appends a batch of about `bytesWanted` bytes, and returns its exact size. */
  append(to: PartitionLog, bytesWanted: number): number {
    const builder = this.#builder;
    builder.reset();
    const timestamp = Date.now();
    while (builder.sizeBytes < bytesWanted) {
      const key = `key-${randomBelow(this.#rng, this.#keyCount)}`;
      if (!builder.append({ key, value: this.#value }, timestamp)) break;
    }
    const bytes = builder.build({ crc32c: systemCrc32c });
    const baseOffset = to.logEnd;
    stampBatch(bytes, 0, { baseOffset, leaderEpoch: 0 });
    to.append({ bytes, baseOffset, nextOffset: nextOffsetAt(bytes, 0) });
    return bytes.length;
  }
}

/** Appends 10 kB at a time to another log in the directory, and waits until each is durable. */
export class ConcurrentWriter {
  readonly #log: PartitionLog;
  readonly #batches: KeyedBatches;
  readonly #progress: () => Promise<void>;

  constructor(
    log: PartitionLog,
    dependencies: {
      readonly batches: KeyedBatches;
      /** Resolves when the directory has made more data durable. */
      readonly progress: () => Promise<void>;
    },
  ) {
    this.#log = log;
    this.#batches = dependencies.batches;
    this.#progress = dependencies.progress;
  }

  /** Keeps writing while `work` runs. Returns its result and the p99 latency of the writes. */
  async writeDuring<T>(
    work: () => Promise<T>,
  ): Promise<{ readonly result: T; readonly p99Ms: number }> {
    const latency = new Latency();
    const working = new AbortController();
    const writing = (async () => {
      for (; !working.signal.aborted; await setTimeout(1)) {
        const startedMs = performance.now();
        this.#batches.append(this.#log, 10_000);
        while (this.#log.durableEnd < this.#log.logEnd) await this.#progress();
        latency.record(performance.now() - startedMs);
      }
    })();
    const result = await work();
    working.abort();
    await writing;
    return { result, p99Ms: rounded(latency.percentileMs(99) ?? Number.NaN) };
  }
}
