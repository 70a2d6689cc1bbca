import { randomUUID } from "node:crypto";
import type { Client, SordiniError, Transaction } from "@sordini/client";
import { floodBatchBytes, makeRecords } from "../flood.ts";
import {
  bufferBytes,
  type Driver,
  recordBytes,
  type Streamed,
  type Timing,
  type Workload,
} from "./driver.ts";

const recordAt = makeRecords(recordBytes);
const streaming = { batchBytes: floodBatchBytes, lingerMs: 5, bufferBytes };

/** Runs the workloads through the SDK. `TransactionDriver.java` does the same in Java. */
export class SdkDriver implements Driver {
  readonly #client: Client;

  constructor(client: Client) {
    this.#client = client;
  }

  async commitSingles(workload: Workload, producers: number): Promise<readonly Timing[]> {
    const running = Array.from({ length: producers }, () => this.#commitSingles(workload));
    return (await Promise.all(running)).flat();
  }

  stream(workload: Workload, transactionMs: number | null): Promise<Streamed> {
    if (transactionMs === null) return this.#streamPlain(workload);
    return this.#streamTransactions(workload, transactionMs);
  }

  async #commitSingles({ topic, durationMs }: Workload): Promise<Timing[]> {
    await using producer = this.#client.producer({ transactionalId: randomUUID(), lingerMs: 0 });
    await connect(await producer.transaction(), topic);
    const timings: Timing[] = [];
    const endMs = performance.now() + durationMs;
    while (performance.now() < endMs) {
      const beganMs = performance.now();
      const tx = await producer.transaction();
      await tx.send(topic, { ...recordAt(0), partition: timings.length % 3 });
      const sentMs = performance.now();
      await tx.commit();
      const committedMs = performance.now();
      timings.push({ commitMs: committedMs - sentMs, wholeMs: committedMs - beganMs });
    }
    return timings;
  }

  async #streamPlain({ topic, durationMs }: Workload): Promise<Streamed> {
    await using producer = this.#client.producer(streaming);
    await producer.sendMany(topic, oneForEachPartition);
    let failure: SordiniError | null = null;
    const onDelivery = (error: SordiniError | null): void => {
      failure ??= error;
    };
    const startedMs = performance.now();
    let records = 0;
    while (performance.now() < startedMs + durationMs) {
      if (producer.enqueue(topic, recordAt(records), onDelivery)) records++;
      else await producer.ready(topic);
    }
    await producer.flush();
    if (failure !== null) throw failure as SordiniError;
    return { records, commits: 1, elapsedMs: performance.now() - startedMs };
  }

  async #streamTransactions({ topic, durationMs }: Workload, transactionMs: number) {
    await using producer = this.#client.producer({ ...streaming, transactionalId: randomUUID() });
    await connect(await producer.transaction(), topic);
    const startedMs = performance.now();
    let records = 0;
    let commits = 0;
    for (; performance.now() < startedMs + durationMs; commits++) {
      const tx = await producer.transaction();
      const commitAtMs = performance.now() + transactionMs;
      while (performance.now() < commitAtMs) {
        if (tx.enqueue(topic, recordAt(records))) records++;
        else await tx.ready(topic);
      }
      await tx.commit();
    }
    return { records, commits, elapsedMs: performance.now() - startedMs };
  }
}

const oneForEachPartition = [0, 1, 2].map((partition) => ({ ...recordAt(0), partition }));

/** Writes to every partition, so that no measurement includes a lookup or a new connection. */
async function connect(tx: Transaction, topic: string): Promise<void> {
  await tx.sendMany(topic, oneForEachPartition);
  await tx.commit();
}
