import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Client, type ClientOptions, type Consumer, type Producer, string } from "@sordini/client";

const periodMs = 10;

export interface Latencies {
  readonly producedMs: readonly number[];
  readonly consumedMs: readonly number[];
}

/**
 * A well-behaved producer and consumer, each with its own connections. The producer sends one
 * record every 10 ms with acks=all. Latency is measured from the send to the acknowledgement, and
 * from the send to the read. A record that is still in flight counts with its age so far, so that a
 * stall shows up in the results.
 */
export class GoodClients {
  readonly #topic: string;
  /** The padding that follows the sequence number in each value. */
  readonly #padding: string;
  readonly #producing: Client;
  readonly #consuming: Client;
  readonly #producer: Producer;
  readonly #consumer: Consumer;
  readonly #sentMs: number[] = [];
  readonly #acknowledgedMs: (number | undefined)[] = [];
  readonly #readMs: (number | undefined)[] = [];
  #timer: NodeJS.Timeout | undefined;
  #from = 0;
  failures: string[] = [];

  constructor(options: ClientOptions, topic: string, valueBytes = 0) {
    this.#topic = topic;
    this.#padding = ` ${randomBytes(valueBytes / 2).toString("hex")}`;
    this.#producing = new Client({ ...options, clientId: "good-producer" });
    this.#consuming = new Client({ ...options, clientId: "good-consumer" });
    this.#producer = this.#producing.producer({
      deliveryTimeoutMs: 60_000,
      compression: valueBytes > 0 ? "zstd" : "none",
    });
    this.#consumer = this.#consuming.consumer({ from: "earliest" });
  }

  async start(): Promise<void> {
    await this.#producer.ready(this.#topic);
    this.#timer = setInterval(() => this.#sendOne(), periodMs);
    void this.#read().catch((error: Error) => this.failures.push(`consumer: ${error.message}`));
  }

  /** Returns the latencies of the records sent since the last call. */
  take(): Latencies {
    const nowMs = performance.now();
    const since = (ends: readonly (number | undefined)[]): number[] =>
      this.#sentMs
        .slice(this.#from)
        .map((sentMs, index) => (ends[this.#from + index] ?? nowMs) - sentMs);
    const taken = { producedMs: since(this.#acknowledgedMs), consumedMs: since(this.#readMs) };
    this.#from = this.#sentMs.length;
    return taken;
  }

  /** Stops both clients, reads the topic again, and counts the missing acknowledged records. */
  async stop(): Promise<{ readonly acknowledged: number; readonly missing: number }> {
    clearInterval(this.#timer);
    await Promise.race([this.#producer.flush(), sleep(20_000)]);
    await this.#consumer.close();
    const found = new Set<number>();
    const reader = this.#consuming.consumer({ from: "earliest", stopAtEnd: true });
    for await (const { value } of reader.subscribe([{ name: this.#topic, value: string }])) {
      found.add(nameOf(value));
    }
    const acknowledged = this.#acknowledgedMs.flatMap((ms, name) => (ms === undefined ? [] : name));
    const missing = acknowledged.filter((name) => !found.has(name)).length;
    return { acknowledged: acknowledged.length, missing };
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all([
      this.#producing.close({ timeoutMs: 500 }),
      this.#consuming.close({ timeoutMs: 500 }),
    ]);
  }

  #sendOne(): void {
    const name = this.#sentMs.length;
    this.#sentMs.push(performance.now());
    this.#producer.send(this.#topic, { value: `${name}${this.#padding}` }).then(
      () => (this.#acknowledgedMs[name] = performance.now()),
      (error: Error) => this.failures.push(`producer: ${error.message}`),
    );
  }

  async #read(): Promise<void> {
    const topic = { name: this.#topic, value: string } as const;
    for await (const { value } of this.#consumer.subscribe([topic])) {
      this.#readMs[nameOf(value)] = performance.now();
    }
  }
}

function nameOf(value: string | null): number {
  return Number.parseInt(value ?? "", 10);
}
