// `npm run bench:drain`: compares a producer's latency before and during the drain of a broker.

import "./tune-client.ts";
import { setTimeout as sleep } from "node:timers/promises";
import type { Client, Producer } from "@sordini/client";
import { type BenchCluster, createTopic, withCluster } from "./bench-cluster.ts";
import { floodProducer } from "./flood.ts";
import { type Latency, rounded } from "./latency.ts";
import { parseFlags, scaleOf, UsageError } from "./options.ts";
import { type LoadedTopic, SteadyLoad } from "./steady-load.ts";

const mebibyte = 1 << 20;
const partitions = 12;
/** The drained broker has nine replicas, so each of the other three brokers receives three. */
const movesPerBroker = 3;
const recordBytes = 1024;
const defaultThrottle = "8";
const phaseMsAtScale1 = { warmUp: 5_000, before: 10_000, drain: 16_000 };
/** Starting a load delays its own first records. */
const loadStartMs = 300;
const ratioMax = 1.5;

const help = `Drains one of four brokers while a producer sends 1,000 records per second, and compares
the producer's p99 with its p99 before the drain. The target is at most ${ratioMax} times.

Usage: npm run bench:drain [-- options]

Options:
  --throttle MIB  The MiB per second that each broker may copy (default: ${defaultThrottle}). The amount of data
                  grows with it, and takes about 200 times as many MiB on disk.
  --scale FACTOR  Multiply the duration of each phase by FACTOR, at most 10 (default: 1)
  -h, --help      Show this text
`;

interface DrainOptions {
  readonly throttleBytesPerSecond: number;
  readonly scale: number;
}

interface Measurement {
  readonly before: Latency;
  readonly during: Latency;
  readonly copiedBytes: number;
  readonly drainMs: number;
}

try {
  const values = parseFlags(process.argv.slice(2), {
    throttle: { type: "string", default: defaultThrottle },
    scale: { type: "string" },
    help: { type: "boolean", short: "h" },
  });
  const options = {
    throttleBytesPerSecond: throttleOf(values.throttle),
    scale: scaleOf(values.scale, false),
  };
  process.stdout.write(values.help === true ? help : describe(await measure(options), options));
} catch (error) {
  process.stderr.write(`bench:drain: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

function throttleOf(text: string): number {
  if (/^[1-9]\d{0,2}$/.test(text)) return Number(text) * mebibyte;
  throw new UsageError(`--throttle ${text}: expected a whole number from 1 to 999`);
}

function measure({ throttleBytesPerSecond, scale }: DrainOptions): Promise<Measurement> {
  const run = async ({ cluster, client }: BenchCluster): Promise<Measurement> => {
    const { nodeId } = await cluster.addBroker();
    const shape = { partitions, replicationFactor: 3, durability: "fsync" } as const;
    const topic = { name: await createTopic(client, shape), partitions };
    const drainSeconds = (phaseMsAtScale1.drain * scale) / 1000;
    const partitionBytes = (throttleBytesPerSecond * drainSeconds) / movesPerBroker;
    await fill(client, topic, partitionBytes);

    await using producer = client.producer();
    await produceDuring(producer, topic, () => sleep(phaseMsAtScale1.warmUp * scale));
    const before = await produceDuring(producer, topic, () => sleep(phaseMsAtScale1.before * scale));
    let drain = { copiedBytes: 0, drainMs: 0 };
    const during = await produceDuring(producer, topic, async () => {
      const admin = client.admin();
      const startedMs = performance.now();
      const plan = await admin.drainBroker(nodeId);
      await admin.waitForDrain(nodeId);
      const copiedBytes = plan.moves.length * partitionBytes;
      drain = { copiedBytes, drainMs: performance.now() - startedMs };
    });
    return { before, during, ...drain };
  };
  const settings = { "sordini.reassignment.throttled.rate": String(throttleBytesPerSecond) };
  return withCluster(run, { settings });
}

async function fill(client: Client, topic: LoadedTopic, partitionBytes: number): Promise<void> {
  await using producer = floodProducer(client, { acks: "all" });
  const value = new Uint8Array(recordBytes).fill(7);
  const length = (partitions * mebibyte) / recordBytes;
  const records = Array.from({ length }, (_, index) => ({ partition: index % partitions, value }));
  for (let bytes = 0; bytes < partitionBytes; bytes += mebibyte) {
    await producer.sendMany(topic.name, records);
  }
}

async function produceDuring(
  producer: Producer,
  topic: LoadedTopic,
  work: () => Promise<unknown>,
): Promise<Latency> {
  await using load = new SteadyLoad(producer, topic);
  load.excludeNext(loadStartMs);
  await sleep(loadStartMs);
  await work();
  await load.end();
  return load.latency;
}

function describe(measurement: Measurement, { throttleBytesPerSecond }: DrainOptions): string {
  const { before, during, copiedBytes, drainMs } = measurement;
  const ratio = percentileOf(during, 99) / percentileOf(before, 99);
  const copied = `${rounded(copiedBytes / mebibyte)} MiB in ${rounded(drainMs / 1000)} s`;
  const verdict = ratio <= ratioMax ? "meets" : "misses";
  return `drain:  ${copied}, throttled to ${throttleBytesPerSecond / mebibyte} MiB/s per broker
before: ${describeLatency(before)}
during: ${describeLatency(during)}
The p99 is ${ratio.toFixed(2)} times as high during the drain, which ${verdict} the target of ${ratioMax}.
`;
}

function describeLatency(latency: Latency): string {
  const figures = [50, 90, 99, 99.9].map((p) => `p${p} ${rounded(percentileOf(latency, p))} ms`);
  return `${figures.join(", ")} (${latency.count} records)`;
}

function percentileOf(latency: Latency, percent: number): number {
  const ms = latency.percentileMs(percent);
  if (ms === null) throw new Error("No record was acknowledged during one of the phases");
  return ms;
}
