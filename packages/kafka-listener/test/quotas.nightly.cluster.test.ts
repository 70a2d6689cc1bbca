import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { Kafka, logLevel } from "kafkajs";
import { afterAll, beforeAll, expect, test } from "vitest";

// The SDK and kafkajs produce and consume with quotas of 5 MB/s and from a cold start, next to
// a client without a quota.

const rate = 5_000_000;
const durationMs = 30_000;
const value = Buffer.alloc(100_000, "x");
const records = Array.from({ length: 5 }, () => ({ value }));

let cluster: Cluster;
const clients: Client[] = [];
const warnings: string[] = [];

function connect(clientId: string): Client {
  const ignore = () => undefined;
  const warn = (_: object, message: string) => void warnings.push(`${clientId}: ${message}`);
  const logger = { debug: ignore, info: ignore, warn, error: warn };
  const client = new Client({ bootstrap: cluster.bootstrap, clientId, logger });
  clients.push(client);
  return client;
}

function kafka(clientId: string): Kafka {
  return new Kafka({ clientId, brokers: [cluster.bootstrap], logLevel: logLevel.NOTHING });
}

beforeAll(async () => {
  // The quotas must be what limits the clients, and not the fsyncs of a slow disk.
  cluster = await startCluster({
    brokers: 1,
    settings: { "group.initial.rebalance.delay.ms": "0", "sordini.log.durability": "page-cache" },
  });
  const client = connect("setup");
  const admin = client.admin();
  await admin.createTopics(["filled", "sdk", "kafkajs", "neighbour"].map((name) => ({ name })));
  const count = (1.3 * rate * (durationMs / 1_000)) / value.length;
  await client.producer().sendMany(
    "filled",
    Array.from({ length: count }, () => ({ value })),
  );
  const limits = { producerByteRate: rate, consumerByteRate: rate };
  await admin.alterQuotas(["sdk", "kafkajs"].map((clientId) => ({ entity: { clientId }, limits })));
}, 120_000);

afterAll(async () => {
  await Promise.all(clients.map((client) => client.close()));
  await cluster.close();
});

/** Measures the bytes per second in the 30 seconds after the first transfer. */
class Meter {
  #endMs: number | null = null;
  #bytes = 0;

  /** Counts transferred records, and returns false once the time is up. */
  count(recordCount: number): boolean {
    this.#endMs ??= performance.now() + durationMs;
    if (performance.now() > this.#endMs) return false;
    this.#bytes += recordCount * value.length;
    return true;
  }

  get bytesPerSecond(): number {
    return Math.round(this.#bytes / (durationMs / 1_000));
  }
}

async function produceWithSdk(meter: Meter): Promise<void> {
  const producer = connect("sdk").producer();
  const sendUntilDone = async () => {
    do await producer.sendMany("sdk", records);
    while (meter.count(records.length));
  };
  await Promise.all(Array.from({ length: 20 }, sendUntilDone));
}

async function consumeWithSdk(meter: Meter): Promise<void> {
  for await (const _ of connect("sdk").consumer({ from: "earliest" }).subscribe("filled")) {
    if (!meter.count(1)) return;
  }
}

async function produceWithKafkajs(meter: Meter): Promise<void> {
  const producer = kafka("kafkajs").producer();
  await producer.connect();
  do await producer.send({ topic: "kafkajs", messages: records });
  while (meter.count(records.length));
  await producer.disconnect();
}

async function consumeWithKafkajs(meter: Meter): Promise<void> {
  const consumer = kafka("kafkajs").consumer({ groupId: "limited" });
  const { promise, resolve } = Promise.withResolvers<void>();
  await consumer.connect();
  await consumer.subscribe({ topic: "filled", fromBeginning: true });
  await consumer.run({
    eachBatch: async ({ batch }) => {
      if (!meter.count(batch.messages.length)) resolve();
    },
  });
  await promise;
  await consumer.disconnect();
}

/** Sends one record at a time, and returns the 99th percentile of the latency. */
async function produceAsNeighbour(): Promise<number> {
  const producer = connect("neighbour").producer();
  const latenciesMs: number[] = [];
  for (const endMs = performance.now() + durationMs; performance.now() < endMs;) {
    const startMs = performance.now();
    await producer.send("neighbour", { value: value.subarray(0, 1_000) });
    latenciesMs.push(performance.now() - startMs);
  }
  return latenciesMs.toSorted((a, b) => a - b)[Math.floor(0.99 * latenciesMs.length)] ?? 0;
}

// The two clients run in turn, because one event loop cannot keep up with both on a busy machine.
test.for([
  { name: "the SDK", workloads: [produceWithSdk, consumeWithSdk] },
  { name: "kafkajs", workloads: [produceWithKafkajs, consumeWithKafkajs] },
])(
  "$name gets its quota within 10 percent, and its neighbour is not throttled",
  { timeout: 120_000 },
  async ({ workloads }, { annotate }) => {
    const neighbour = produceAsNeighbour();
    const rates = await Promise.all(
      workloads.map(async (workload) => {
        const meter = new Meter();
        await workload(meter);
        return [workload.name, meter.bytesPerSecond] as const;
      }),
    );
    const neighbourP99Ms = Math.round(await neighbour);
    await annotate(JSON.stringify({ ...Object.fromEntries(rates), neighbourP99Ms }));
    expect(rates.filter(([, measured]) => Math.abs(measured - rate) > 0.1 * rate)).toEqual([]);
    expect(warnings.filter((warning) => warning.startsWith("neighbour"))).toEqual([]);
  },
);
