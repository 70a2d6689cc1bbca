import type { CommittedRead, ReadRecord } from "@sordini/toolkit/history";
import type { Credentials } from "../../cluster/credentials.ts";
import type { Sdk } from "../../cluster/sdk.ts";
import type { RunClock } from "../../support/run-clock.ts";

export interface CommittedReaderOptions {
  readonly sdk: Sdk;
  readonly name: string;
  readonly bootstrap: string;
  readonly credentials?: Credentials | undefined;
  readonly topic: string;
  readonly partitions: number;
  readonly clock: RunClock;
  readonly onRead: (read: CommittedRead) => void;
}

/** A `read_committed` consumer that follows the topic from its start while faults are injected. */
export class CommittedReader {
  readonly #options: CommittedReaderOptions;
  readonly #stopping = new AbortController();
  readonly #finished: Promise<void>;
  /** For each partition, the offset after the last batch that was read. */
  readonly positions: number[];
  /** The error that ended the reader. A consumer must survive every fault. */
  failure: Error | null = null;

  constructor(options: CommittedReaderOptions) {
    this.#options = options;
    this.positions = Array.from({ length: options.partitions }, () => 0);
    this.#finished = this.#read().catch((error: Error) => {
      if (error === this.#stopping.signal.reason) return;
      this.failure = new Error(`${options.name} failed: ${error.message}`, { cause: error });
    });
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#finished;
  }

  async #read(): Promise<void> {
    const { sdk, name: reader, bootstrap, credentials, topic, clock, onRead } = this.#options;
    await using client = new sdk.Client({ bootstrap, ...credentials, clientId: reader });
    const consumer = client.consumer({ from: "earliest", isolation: "read_committed" });
    const { signal } = this.#stopping;
    for await (const batch of consumer.batches({ name: topic, value: sdk.string }, { signal })) {
      onRead({
        reader,
        partition: `${topic}-${batch.partition}`,
        atMs: clock.now(),
        from: this.positions[batch.partition] ?? 0,
        to: batch.nextOffset,
        records: Array.from(batch, ({ offset, value }) => ({ offset, value: value ?? "" })),
      });
      this.positions[batch.partition] = batch.nextOffset;
    }
  }
}

const readMsMax = 120_000;

/** Reads every partition from its start to its end. Call it once all transactions have ended. */
export async function readAllCommitted(options: CommittedReaderOptions): Promise<void> {
  const { sdk, name: reader, bootstrap, credentials, topic, partitions, onRead } = options;
  await using client = new sdk.Client({ bootstrap, ...credentials, clientId: reader });
  const isolation = "read_committed";
  const consumer = client.consumer({ from: "earliest", isolation, stopAtEnd: true });
  const byPartition = Array.from({ length: partitions }, (): ReadRecord[] => []);
  const signal = AbortSignal.timeout(readMsMax);
  for await (const record of consumer.subscribe({ name: topic, value: sdk.string }, { signal })) {
    byPartition[record.partition]?.push({ offset: record.offset, value: record.value ?? "" });
  }
  for (const [partition, records] of byPartition.entries()) {
    onRead({ reader, partition: `${topic}-${partition}`, from: 0, to: "end", records });
  }
}
