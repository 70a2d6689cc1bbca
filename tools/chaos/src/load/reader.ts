import { setTimeout as sleep } from "node:timers/promises";
import { Client, type ConsumedBatch, type ConsumedRecord, type Consumer } from "@sordini/client";
import { string } from "@sordini/client";
import { type RecordName, unknownRecord } from "@sordini/toolkit/history";
import type { Credentials } from "../cluster/credentials.ts";
import { rotations } from "../cluster/rotations.ts";
import type { RunClock } from "../support/run-clock.ts";
import type { HistoryFile } from "./history-file.ts";

export interface ReaderOptions {
  readonly name: string;
  readonly bootstrap: string;
  readonly credentials?: Credentials | undefined;
  readonly topic: string;
  readonly partitions: number;
  readonly history: HistoryFile;
  readonly clock: RunClock;
}

type Batch = ConsumedBatch<ConsumedRecord<Uint8Array, string>>;

/** Reads all partitions from their start to their current end, and records what it reads. */
export async function readEverything(options: ReaderOptions): Promise<void> {
  const { name: reader, bootstrap, credentials, history, clock } = options;
  await using client = new Client({ bootstrap, ...credentials, clientId: reader });
  const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const topic = { name: options.topic, value: string } as const;
  for await (const batch of consumer.batches([topic])) recordReads(batch, options);
  history.write({ kind: "readToEnd", atMs: clock.now(), reader });
}

/** Reads the whole topic three times, starting from different bootstrap brokers. */
export async function readThroughEach(options: Omit<ReaderOptions, "name">): Promise<void> {
  for (const [index, bootstrap] of rotations(options.bootstrap, 3).entries()) {
    await readEverything({ ...options, bootstrap, name: `reader-${index + 1}` });
  }
}

const pauseAfterErrorMs = 200;

/**
 * Consumes the topic while faults are injected. The final readers must find every record that this
 * reader saw, at the same offset (I24). After an error it resumes from the same position.
 */
export class TailReader {
  readonly #options: ReaderOptions;
  readonly #next: number[];
  #consumer: Consumer | undefined;
  #isStopped = false;
  #restarts = 0;
  #finished: Promise<void> = Promise.resolve();

  constructor(options: ReaderOptions) {
    this.#options = options;
    this.#next = Array.from({ length: options.partitions }, () => 0);
  }

  /** The number of times that the reader restarted after an error. */
  get restarts(): number {
    return this.#restarts;
  }

  start(): void {
    this.#finished = this.#readUntilStopped();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#consumer?.close();
    await this.#finished;
  }

  async #readUntilStopped(): Promise<void> {
    const { bootstrap, credentials, name, history, clock } = this.#options;
    while (!this.#isStopped) {
      await using client = new Client({ bootstrap, ...credentials, clientId: name });
      this.#consumer = client.consumer();
      try {
        await this.#read(this.#consumer);
      } catch (error) {
        this.#restarts++;
        const what = `${name} restarts: ${(error as Error).message}`;
        history.write({ kind: "fault", atMs: clock.now(), what });
        await sleep(pauseAfterErrorMs);
      }
    }
  }

  async #read(consumer: Consumer): Promise<void> {
    const topic = { name: this.#options.topic, value: string } as const;
    const sources = this.#next.map((from, partition) => ({ topic, partition, from }));
    for await (const batch of consumer.batches(sources)) {
      recordReads(batch, this.#options);
      this.#next[batch.partition] = batch.nextOffset;
    }
  }
}

function recordReads(batch: Batch, { name: reader, history, clock }: ReaderOptions): void {
  const atMs = clock.now();
  for (const { partition, offset, value } of batch) {
    history.write({ kind: "read", atMs, reader, partition, offset, name: nameOf(value) });
  }
}

function nameOf(value: string | null): RecordName {
  return value !== null && /^\d{1,15}$/.test(value) ? Number(value) : unknownRecord;
}
