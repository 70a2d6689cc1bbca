// The input of the benchmark, and the check of an application's output.

import { setTimeout as sleep } from "node:timers/promises";
import { Prng, randomBelow } from "@sordini/base";
import { type Client, json, type Producer, type SordiniError, string } from "@sordini/client";

export type Order = { id: number; item: string; quantity: number; cents: number };
export type Totals = { count: number; sumCents: number; maxCents: number; lastItem: string };

export const partitions = 4;
const pollMs = 10;

export interface OrderShape {
  readonly keyCount: number;
  /** Returns the number of an order's key, which is below `keyCount`. */
  readonly keyOf: (rng: Prng, id: number) => number;
  /** Returns the timestamp of an order. Default: the time at which it is sent. */
  readonly timeOf?: (id: number) => number;
}

export function uniform(keyCount: number): OrderShape {
  return { keyCount, keyOf: (rng) => randomBelow(rng, keyCount) };
}

/** Chooses the key of rank r with a probability proportional to 1 / r. */
export function zipf(keyCount: number): OrderShape {
  let total = 0;
  const bounds = Float64Array.from({ length: keyCount }, (_, key) => {
    total += 1 / (key + 1);
    return total;
  });
  const keyOf = (rng: Prng): number => {
    const point = (rng.uint32() / 2 ** 32) * total;
    let [low, high] = [0, keyCount - 1];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((bounds[middle] as number) > point) high = middle;
      else low = middle + 1;
    }
    return low;
  };
  return { keyCount, keyOf };
}

/** Writes orders to a topic, and remembers the totals that an application must compute. */
export class Orders {
  readonly topic: string;
  readonly #client: Client;
  readonly #producer: Producer;
  readonly #shape: OrderShape;
  readonly #rng = new Prng(1);
  readonly #expected: Sums;
  #count = 0;
  #error: SordiniError | null = null;

  static async create(client: Client, topic: string, shape: OrderShape): Promise<Orders> {
    await client.admin().createTopics([{ name: topic, partitions }]);
    return new Orders(client, topic, shape);
  }

  private constructor(client: Client, topic: string, shape: OrderShape) {
    this.topic = topic;
    this.#client = client;
    this.#producer = client.producer();
    this.#shape = shape;
    this.#expected = noSums(shape.keyCount);
  }

  /** Resolves once `count` more orders are acknowledged. */
  async send(count: number): Promise<void> {
    const onDelivery = (error: SordiniError | null): void => {
      this.#error ??= error;
    };
    for (let sent = 0; sent < count; sent++) {
      const record = this.#next();
      while (!this.#producer.enqueue(this.topic, record, onDelivery)) {
        await this.#producer.ready(this.topic);
      }
    }
    await this.#producer.flush();
    if (this.#error !== null) throw this.#error;
  }

  /** Throws unless the last committed record of every key in `topic` has the right totals. */
  async verify(topic: string): Promise<void> {
    await this.#transactionsEnded(topic);
    const found = noSums(this.#shape.keyCount);
    await using consumer = this.#client.consumer({ from: "earliest", stopAtEnd: true });
    const source = { name: topic, key: string, value: json<Totals>() };
    for await (const batch of consumer.batches(source)) {
      for (const { key, value } of batch) {
        const number = numberOf(key as string);
        for (const field of sumFields) found[field][number] = (value as Totals)[field];
      }
    }
    for (const field of sumFields) {
      const expected = this.#expected[field];
      const wrong = expected.findIndex((value, number) => value !== found[field][number]);
      if (wrong === -1) continue;
      const values = `${found[field][wrong]} instead of ${expected[wrong]}`;
      throw new Error(`The ${field} of ${nameOf(wrong)} in topic "${topic}" is ${values}`);
    }
  }

  /**
   * A commit's marker can reach the group's offsets before it reaches the output. A consumer would
   * then stop before the last results, so this waits until all current records are stable.
   */
  async #transactionsEnded(topic: string): Promise<void> {
    const admin = this.#client.admin();
    const ends = await admin.listOffsets([topic], "latest", { isolation: "read_uncommitted" });
    const deadlineMs = performance.now() + 60_000;
    while (performance.now() < deadlineMs) {
      const stable = await admin.listOffsets([topic], "latest", { isolation: "read_committed" });
      if (ends.every(({ offset }, i) => (stable[i]?.offset ?? 0) >= (offset ?? 0))) return;
      await sleep(pollMs);
    }
    throw new Error(`A transaction in topic "${topic}" is still open after a minute`);
  }

  #next(): { key: string; value: string; timestampMs: number | undefined } {
    const rng = this.#rng;
    const id = this.#count++;
    const key = this.#shape.keyOf(rng, id);
    const item = `item-${randomBelow(rng, 1000)}`;
    const cents = 1 + randomBelow(rng, 50_000);
    const { count, sumCents, maxCents } = this.#expected;
    count[key] = (count[key] as number) + 1;
    sumCents[key] = (sumCents[key] as number) + cents;
    maxCents[key] = Math.max(maxCents[key] as number, cents);
    const order: Order = { id, item, quantity: 1 + (id % 5), cents };
    return {
      key: nameOf(key),
      value: JSON.stringify(order),
      timestampMs: this.#shape.timeOf?.(id),
    };
  }
}

const sumFields = ["count", "sumCents", "maxCents"] as const;

/** Each array is indexed by the number of a key. */
type Sums = Readonly<Record<(typeof sumFields)[number], Float64Array>>;

function noSums(keyCount: number): Sums {
  const zeros = () => new Float64Array(keyCount);
  return { count: zeros(), sumCents: zeros(), maxCents: zeros() };
}

/**
 * Returns a key that begins with a hash. Otherwise hot or new keys would be next to each other,
 * which would make the stores unrealistically fast.
 */
function nameOf(key: number): string {
  return `${(Math.imul(key + 1, 0x9e3779b1) >>> 0).toString(36)}-${key}`;
}

function numberOf(name: string): number {
  return Number(name.slice(name.indexOf("-") + 1));
}
