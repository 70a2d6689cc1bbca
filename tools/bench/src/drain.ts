// `npm run task bench:drain`: compares a producer's latency before and during the drain of a
// broker.

import "./tune-client.ts";
import { setTimeout as sleep } from "node:timers/promises";
import type { Admin, Client } from "@sordini/client";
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
const phaseMsAtScale1 = { warmUp: 3_000, before: 12_000, drain: 15_000 };
/** Starting a load delays its own first records. */
const loadStartMs = 300;
const ratioMax = 1.5;

const help = `Drains one of four brokers under a steady load, and compares the producer's p99 with
its p99 before the drain. The target is at most ${ratioMax} times as high.

Usage: npm run task bench:drain [-- options]

Options:
  --rate R        Records per second (default: 200). They must leave CPU time unused.
  --throttle MIB  The MiB per second that each broker may copy (default: 8). The data grows with
                  it, and takes about 200 times as many MiB on disk.
  --warm          Rehearse the drain with little data first, so that its code is compiled
  --scale FACTOR  Multiply the duration of each phase by FACTOR, at most 10 (default: 1)
  -h, --help      Show this text
`;

interface DrainOptions {
  readonly recordsPerSecond: number;
  readonly throttleBytesPerSecond: number;
  readonly isWarm: boolean;
  readonly scale: number;
}

interface Drain {
  readonly moves: number;
  readonly durationMs: number;
}

interface Measurement {
  readonly before: Latency;
  readonly during: Latency;
  readonly drain: Drain;
}

try {
  const values = parseFlags(process.argv.slice(2), {
    rate: { type: "string", default: "200" },
    throttle: { type: "string", default: "8" },
    warm: { type: "boolean", default: false },
    scale: { type: "string" },
    help: { type: "boolean", short: "h" },
  });
  const options = {
    recordsPerSecond: wholeNumberOf(values, "rate"),
    throttleBytesPerSecond: wholeNumberOf(values, "throttle") * mebibyte,
    isWarm: values.warm,
    scale: scaleOf(values.scale, false),
  };
  process.stdout.write(values.help === true ? help : describe(await measure(options), options));
} catch (error) {
  process.stderr.write(`bench:drain: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

function wholeNumberOf<Name extends string>(
  values: Record<NoInfer<Name>, string>,
  name: Name,
): number {
  if (/^[1-9]\d{0,3}$/.test(values[name])) return Number(values[name]);
  throw new UsageError(`--${name} ${values[name]}: expected a whole number from 1 to 9999`);
}

function measure(options: DrainOptions): Promise<Measurement> {
  const { recordsPerSecond, throttleBytesPerSecond, isWarm, scale } = options;
  const run = async ({ cluster, client }: BenchCluster): Promise<Measurement> => {
    const admin = client.admin();
    const { nodeId } = await cluster.addBroker();
    const shape = { partitions, replicationFactor: 3, durability: "fsync" } as const;
    const topic = { name: await createTopic(client, shape), partitions };
    await using producer = client.producer();
    const underLoad = async <Result>(work: () => Promise<Result>) => {
      await using load = new SteadyLoad(producer, topic, recordsPerSecond);
      load.excludeNext(loadStartMs);
      await sleep(loadStartMs);
      const result = await work();
      await load.end();
      return { latency: load.latency, result };
    };

    if (isWarm) {
      await fill(client, topic, mebibyte);
      await underLoad(() => rehearse(admin, nodeId));
    }
    await fill(client, topic, partitionBytesOf(options));
    await underLoad(() => sleep(phaseMsAtScale1.warmUp * scale));
    const before = await underLoad(() => sleep(phaseMsAtScale1.before * scale));
    const during = await underLoad(() => drainBroker(admin, nodeId));
    return { before: before.latency, during: during.latency, drain: during.result };
  };
  const settings = { "sordini.reassignment.throttled.rate": String(throttleBytesPerSecond) };
  return withCluster(run, { settings });
}

/** Returns the size at which the throttle makes the drain last at least its planned time. */
function partitionBytesOf({ throttleBytesPerSecond, scale }: DrainOptions): number {
  const drainSeconds = (phaseMsAtScale1.drain * scale) / 1000;
  return Math.ceil((throttleBytesPerSecond * drainSeconds) / movesPerBroker / mebibyte) * mebibyte;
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

async function drainBroker(admin: Admin, nodeId: number): Promise<Drain> {
  const startedMs = performance.now();
  const { moves } = await admin.drainBroker(nodeId);
  await admin.waitForDrain(nodeId);
  return { moves: moves.length, durationMs: performance.now() - startedMs };
}

/** Drains the broker, and gives it its share of the replicas again. */
async function rehearse(admin: Admin, nodeId: number): Promise<void> {
  await drainBroker(admin, nodeId);
  await admin.cancelDrain(nodeId);
  await admin.startBalancing();
  await admin.waitForBalancing();
}

function describe({ before, during, drain }: Measurement, options: DrainOptions): string {
  const moves = `${drain.moves} moves of ${partitionBytesOf(options) / mebibyte} MiB`;
  const throttle = `${options.throttleBytesPerSecond / mebibyte} MiB/s per broker`;
  const ratio = percentileOf(during, 99) / percentileOf(before, 99);
  const verdict = `${ratio <= ratioMax ? "meets" : "misses"} the target of ${ratioMax}`;
  return `drain:  ${moves} in ${rounded(drain.durationMs / 1000)} s, throttled to ${throttle}
before: ${describeLatency(before)}
during: ${describeLatency(during)}
The p99 is ${ratio.toFixed(2)} times as high during the drain, which ${verdict}.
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
