import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { type Client, type Producer, string } from "@sordini/client";
import { untilWithRetries } from "@sordini/toolkit/until";
import { begin, commit, waitMsMax } from "../../src/restore/load.ts";

/** Only `payments` has transactions, so `orders` keeps its offsets on the way back too. */
export const topics = ["orders", "payments"].map((name) => ({ name, key: string, value: string }));
export const partitions = 3;
const pauseMs = 40;

/** The producers and the group that move between the clusters. A value names its record. */
export class Applications {
  readonly acknowledged: string[] = [];
  readonly handled: string[] = [];
  #sent = 0;

  /** Runs a plain, an idempotent and two transactional producers until `stop` is aborted. */
  async produce(client: Client, stop: AbortSignal): Promise<void> {
    const write = async (name: "plain" | "idempotent") => {
      await using producer = client.producer({ idempotent: name === "idempotent" });
      for (; !stop.aborted; await sleep(pauseMs)) {
        const sends = topics.map((topic) => this.#send(producer, { name, topic: topic.name }));
        this.acknowledged.push(...(await Promise.all(sends)).flat());
      }
    };
    const transact = async (name: "lz4" | "gzip") => {
      await using producer = client.producer({ transactionalId: name, compression: name });
      for (let count = 1; !stop.aborted; count++, await sleep(pauseMs)) {
        const tx = await begin(producer);
        if (tx === null) continue;
        const sent = this.#send(tx, { name, topic: "payments" });
        await Promise.allSettled([sent]); // A failed send makes the commit fail.
        if (count % 3 === 0) await tx.abort();
        else if (await commit(tx)) this.acknowledged.push(...(await sent));
      }
    };
    await Promise.all([write("plain"), write("idempotent"), transact("lz4"), transact("gzip")]);
  }

  /** Resolves once the producers have written several more batches. */
  async progress(): Promise<void> {
    const count = this.acknowledged.length + 500;
    const wait = { what: "more records are acknowledged", maxMs: waitMsMax };
    await untilWithRetries(wait, async () => this.acknowledged.length >= count);
  }

  /** Runs the group during `work`, and then stops it cleanly. */
  async consume(client: Client, work: () => Promise<unknown>): Promise<void> {
    await using consumer = client.consumer({
      group: "billing",
      from: "earliest",
      autoCommitMs: 500,
    });
    const running = consumer.run(topics, ({ value }) => void this.handled.push(String(value)));
    await Promise.all([running, work().then(() => consumer.close())]);
  }

  async #send(
    sender: Pick<Producer, "sendMany">,
    { name, topic }: Record<"name" | "topic", string>,
  ) {
    const records = Array.from({ length: 4 * partitions }, () => {
      const number = this.#sent++;
      const key = number % 5 === 0 ? null : `key-${number}`;
      const headers = { number: String(number), empty: null };
      const [partition, timestampMs] = [number % partitions, Date.now() - (number % 7)];
      return { key, value: `${name}-${number}`, headers, partition, timestampMs };
    });
    await sender.sendMany(topic, records);
    return records.map(({ value }) => value);
  }

  /** Throws unless `values` has each acknowledged record once, and no aborted one. */
  checkStored(values: readonly string[]): void {
    // The plain producer itself may store a retried batch twice.
    const plain = new Set(values.filter((value) => value.startsWith("plain")));
    const stored = [...plain, ...values.filter((value) => !plain.has(value))];
    checkSame("The stored records", stored.sort(), this.acknowledged.toSorted());
  }
}

/** Returns what a `read_committed` consumer gets, ordered by topic, partition and offset. */
export async function readAll(client: Client) {
  const isolation = "read_committed";
  await using consumer = client.consumer({ from: "earliest", isolation, stopAtEnd: true });
  const records = [];
  for await (const each of consumer.subscribe(topics, { signal: AbortSignal.timeout(waitMsMax) })) {
    const { topic, partition, offset, timestampMs, key, value } = each;
    const headers = Array.from(each.headers, ([name]) => [name, each.headers.get(name)]);
    records.push({ topic, partition, offset, timestampMs, key, value: String(value), headers });
  }
  return records.sort((a, b) => a.topic.localeCompare(b.topic) || a.partition - b.partition);
}

/** Throws with the first difference, because a diff of two whole logs would be unreadable. */
export function checkSame(what: string, actual: readonly unknown[], expected: readonly unknown[]) {
  for (let index = 0; index < Math.max(actual.length, expected.length); index++) {
    const [found, wanted] = [actual[index], expected[index]].map((each) => JSON.stringify(each));
    assert(found === wanted, `${what} differ at index ${index}: expected ${wanted}, got ${found}`);
  }
}
