import { setTimeout as sleep } from "node:timers/promises";
import {
  type Client,
  type NewTopic,
  SordiniError,
  type Transaction,
  TransactionAbortedError,
  TransactionOutcomeUnknownError,
} from "@sordini/client";
import { untilWithRetries } from "@sordini/toolkit/until";
import { compactedTopic, type DrillRecord } from "./verdict.ts";

export const ordinaryTopic = "orders";
export const tieredTopic = "clicks";
export const group = "billing";
export const groupTopics = [ordinaryTopic, tieredTopic];
export const waitMsMax = 120_000;

const tiered = { "remote.storage.enable": "true", "local.retention.ms": "1000" };
const compacted = { "cleanup.policy": "compact", "min.cleanable.dirty.ratio": "0.01" };
export const topics = [
  { name: ordinaryTopic, partitions: 2 },
  { name: tieredTopic, partitions: 1, config: { ...tiered, "segment.ms": "1000" } },
  { name: compactedTopic, partitions: 1, config: { ...compacted, "segment.ms": "1000" } },
] satisfies NewTopic[];

const producerCount = 2;
const recordsPerTopic = 6;
const pauseMs = 200;

/** Runs interleaved transactions on all topics, and records what the producers were told. */
export class Load implements AsyncDisposable {
  readonly committed: DrillRecord[] = [];
  abortedCount = 0;
  readonly #finished: Promise<unknown>;
  #failure: Error | null = null;
  #isStopped = false;
  #begun = 0;

  constructor(client: Client) {
    const runs = Array.from({ length: producerCount }, (_, id) => this.#run(client, `drill-${id}`));
    this.#finished = Promise.all(runs).catch((error: Error) => (this.#failure = error));
  }

  /** Resolves after ten more commits. */
  async progress(): Promise<void> {
    const target = this.committed.length + 10 * topics.length * recordsPerTopic;
    await untilWithRetries(
      { what: "more transactions have committed", maxMs: waitMsMax },
      async () => {
        if (this.#failure !== null) throw this.#failure;
        return this.committed.length >= target;
      },
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isStopped = true;
    await this.#finished;
    if (this.#failure !== null) throw this.#failure;
  }

  async #run(client: Client, transactionalId: string): Promise<void> {
    await using producer = client.producer({ transactionalId });
    for (; !this.#isStopped; await sleep(pauseMs)) {
      const tx = await begin(producer);
      if (tx === null) continue;
      const number = ++this.#begun;
      const sends = topics.flatMap((topic) => send(tx, topic, number));
      await Promise.allSettled(sends); // A failed send makes the commit fail.
      const isCommitted = number % 4 === 0 ? await tx.abort().then(() => false) : await commit(tx);
      if (isCommitted) this.committed.push(...(await Promise.all(sends)));
      else this.abortedCount += 1;
    }
  }
}

/**
 * Sends one transaction's records to a topic. A few consecutive transactions write each key, so its
 * last write is often aborted.
 */
function send(tx: Transaction, { name, partitions }: (typeof topics)[number], number: number) {
  return Array.from({ length: recordsPerTopic }, async (_, index): Promise<DrillRecord> => {
    const key = `key-${number + index}`;
    const value = index === 0 && number % 3 === 0 ? null : `${number}/${index};`.repeat(10);
    const [partition, timestampMs] = [index % partitions, Date.now()];
    const { offset } = await tx.send(name, { key, value, partition, timestampMs });
    const content = `${timestampMs} ${value}`;
    return { partition: `${name}-${partition}`, offset, key, content };
  });
}

/** Begins a transaction, or returns null after a retriable error such as that of a failover. */
export function begin(producer: { transaction(): Promise<Transaction> }) {
  return producer.transaction().catch((error: unknown) => {
    if (error instanceof SordiniError && error.retriable) return null;
    throw error;
  });
}

/** Returns whether the transaction has committed. It asks again while the outcome is unknown. */
export async function commit(tx: Transaction, retries = 3): Promise<boolean> {
  try {
    await tx.commit();
    return true;
  } catch (error) {
    if (error instanceof TransactionAbortedError) return false;
    if (!(error instanceof TransactionOutcomeUnknownError) || retries === 0) throw error;
    return commit(tx, retries - 1);
  }
}
