// This file turns the definition of a load into a row, which runs it on each shared cluster.

import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "@sordini/toolkit/install";
import type { Bench, Figures, Metric, Row, Samples, WarmUp } from "../../measuring/row.ts";
import { percentileOf } from "../../measuring/statistics.ts";
import { alternate, takeTurns, totalOf } from "../../measuring/turns.ts";
import { type Cluster, kafka } from "../../systems/clusters.ts";
import { createTopic, untilWritable } from "../../systems/topics.ts";
import { type Report, type RunningLoad, startLoad, type Work } from "./load.ts";

type Config = Readonly<Record<string, string>>;

export interface Load {
  readonly name: string;
  readonly title: string;
  readonly work: Work;
  /** What the rate counts, such as "MB", "records" or "commits". */
  readonly unit: string;
  /** Default: 3. */
  readonly replicas?: number;
  readonly config?: Config;
  /** Topic configs that only one of the two systems gets. */
  readonly kafkaConfig?: Config;
  readonly sordiniConfig?: Config;
  /** The topic's `segment.bytes`, which shrinks with `fillRecords`. */
  readonly segmentBytes?: number;
  /** True if the clients use TLS. Replication never does. */
  readonly usesTls?: boolean;
  /** True if a light producer writes to another topic meanwhile, and reports its latency. */
  readonly hasBystander?: boolean;
  /** A load with latencies or slow steps needs longer turns than the default. */
  readonly turnSeconds?: number;
  /** The project's target for the ratio to Kafka's rate, or to its latency at a steady rate. */
  readonly target?: number;
}

/** These modes count bytes, including the headers of batches. The others count records or steps. */
const modesOfBytes = ["replay", "replay-wide", "move", "large-records"];
/** These modes change their topic for good, so each sample needs a new one. */
const modesOfOneUse = ["move", "compaction"];
/** A sample of these modes is a fixed amount of work, which takes seconds. */
const modesOfFixedWork = [...modesOfOneUse, "catch-up"];
const fixedSamplesMax = 3;
/** The rest of a backlog may come from a broker's own cache of its latest batches. */
const diskReadFractionMin = 0.8;

/** `warmUps` must cover the code path of the load. */
export function loadRow(load: Load, groups: readonly string[], warmUps: readonly WarmUp[]): Row {
  const { name, title } = load;
  return {
    name,
    title,
    groups,
    needs: ["go"],
    metrics: metricsOf(load),
    warmUps,
    seconds: (bench) => bench.systems.length * expectedSeconds(load, bench),
    measure: (bench) => measure(load, bench),
  };
}

/** Returns a warm-up that runs the load at full speed. Loads with the same path share one. */
export function warmUpOf(load: Load): WarmUp {
  const { work, usesTls, kafkaConfig, sordiniConfig } = load;
  const configs = Object.keys({ ...kafkaConfig, ...sordiniConfig });
  const flags = [usesTls && "TLS", work.acksOne && "acks=1"];
  const parts = [work.mode, work.recordBytes, work.codec, ...flags, ...configs];
  const path = parts.filter(Boolean).join(" ");
  return { path, run: (bench) => measure({ ...load, work: { ...work, bytesPerS: 0 } }, bench) };
}

async function measure(full: Load, { clusters, settings }: Bench): Promise<Samples> {
  const load = scaled(full, settings.scale);
  const { mode } = load.work;
  const figuresOf = (reports: readonly Report[]): Figures => figuresOfLoad(load, reports);
  const fixedSamples = Math.min(fixedSamplesMax, settings.samples);
  if (modesOfOneUse.includes(mode)) {
    const useOnce = async (cluster: Cluster): Promise<Figures> => {
      await using running = await open(load, cluster);
      return figuresOf([await running.turn(0)]);
    };
    const contenders = clusters.map((each) => ({ side: each.side, turn: () => useOnce(each) }));
    return alternate(contenders, fixedSamples);
  }
  await using stack = new AsyncDisposableStack();
  const loads: RunningLoad[] = [];
  for (const cluster of clusters) loads.push(stack.use(await open(load, cluster)));
  if (mode !== "catch-up") {
    return await takeTurns(loads, { ...settings, turnSeconds: load.turnSeconds, figuresOf });
  }
  const passes = { seconds: 0, leadInSeconds: 0, samples: fixedSamples, figuresOf };
  const samples = await takeTurns(loads, passes);
  // A reduced backlog may fit into a broker's own cache.
  if (settings.scale >= 1) checkDiskReads(samples);
  return samples;
}

/** Reduces what takes long to prepare: the history, and partitions or clients beyond 100. */
function scaled(load: Load, scale: number): Load {
  const reduced = (count: number, min: number): number =>
    Math.min(count, Math.max(min, Math.round(count * scale)));
  const { partitions, clients = 1, fillRecords = 0 } = load.work;
  const work = {
    ...load.work,
    partitions: reduced(partitions, 100),
    clients: reduced(clients, 100),
    fillRecords: reduced(fillRecords, fillRecords / 20),
  };
  if (load.segmentBytes === undefined) return { ...load, work };
  // Kafka refuses segments below 1 MiB.
  const config = { ...load.config, "segment.bytes": `${reduced(load.segmentBytes, 1 << 20)}` };
  return { ...load, work, config };
}

/** Creates and fills the topics of a load, and connects its client. */
async function open(load: Load, cluster: Cluster): Promise<RunningLoad> {
  const { work, replicas = 3 } = load;
  const { side, nodes } = cluster;
  await using stack = new AsyncDisposableStack();
  // If a node has exited, this adds its log to the client's error.
  stack.defer(() => nodes.forEach((node) => node.pid()));
  const config = {
    ...load.config,
    ...(side === kafka.side ? load.kafkaConfig : load.sordiniConfig),
  };
  const topic = stack.use(await createTopic(cluster, { ...work, replicas, config }));
  const pids = nodes.map((node) => node.pid());
  const job = { ...work, bootstrap: cluster.bootstrap.split(","), topic: topic.name, pids };
  if ((work.fillRecords ?? 0) > 0) {
    await using filler = await startLoad(side, { ...job, mode: "fill" });
    await filler.turn(0);
    // A last record with acks=all proves that the followers have the whole history.
    await untilWritable(cluster, topic);
    await finishWriteback(cluster);
  }
  const bystander = load.hasBystander
    ? stack.use(await createTopic(cluster, { partitions: 3, replicas: 3 }))
    : undefined;
  // A broker whose segments fill its memory has no journal in the page cache, so neither has ours.
  const patterns = work.mode === "catch-up" ? ["journal-*", "*/*.log"] : ["journal-*"];
  const evicted = nodes.flatMap((node) => patterns.map((each) => join(node.dataDirectory, each)));
  const listener = load.usesTls === true ? cluster.tlsListener : null;
  const whole = { ...job, ...listener, bystanderTopic: bystander?.name, evicted };
  const running = stack.use(await startLoad(side, whole));
  const kept = stack.move();
  const turn = async (seconds: number): Promise<Report> => {
    const report = await running.turn(seconds);
    await finishWriteback(cluster);
    return report;
  };
  return { side, turn, [Symbol.asyncDispose]: () => kept.disposeAsync() };
}

/** The kernel would otherwise write unsynced records during a later turn, even of another side. */
async function finishWriteback({ nodes }: Cluster): Promise<void> {
  await run("sync", ["--file-system", nodes[0].dataDirectory]);
}

/** Derives the rate and the costs of one sample from its turns. */
export function figuresOfLoad({ work, unit }: Load, reports: readonly Report[]): Figures {
  const total = (field: Exclude<keyof Report, "latenciesMs">): number => totalOf(reports, field);
  const [seconds, count, cpuSeconds] = [
    total("seconds"),
    total("count"),
    total("brokerCpuSeconds"),
  ];
  const bytes = modesOfBytes.includes(work.mode) ? count : count * work.recordBytes;
  const units = unit === "MB" ? bytes / 1e6 : count;
  const latenciesMs = reports.flatMap((report) => report.latenciesMs);
  const otherSeconds = total("machineCpuSeconds") - cpuSeconds - total("clientCpuSeconds");
  return {
    rate: units / seconds,
    ...(latenciesMs.length > 0 && {
      p50Ms: percentileOf(latenciesMs, 0.5),
      p99Ms: percentileOf(latenciesMs, 0.99),
      maxMs: percentileOf(latenciesMs, 1),
    }),
    cpuUs: (cpuSeconds * 1e6) / units,
    cpuSPerGb: cpuSeconds / (bytes / 1e9),
    cpuUsPerRequest: (cpuSeconds * 1e6) / total("requests"),
    mainThreadFraction: total("mainThreadCpuSeconds") / cpuSeconds,
    brokerCores: cpuSeconds / seconds,
    otherCores: Math.max(0, otherSeconds / seconds),
    diskReadFraction: total("diskReadBytes") / bytes,
  };
}

function checkDiskReads(samples: Samples): void {
  const all = Object.values(samples).flat();
  const fraction = Math.min(...all.map((figures) => figures["diskReadFraction"] ?? 0));
  if (fraction >= diskReadFractionMin) return;
  throw new Error(
    `The brokers read only ${Math.round(fraction * 100)} % of the backlog from the disk. ` +
      `Set TMPDIR to a directory on a disk instead of ${tmpdir()}.`,
  );
}

function metricsOf({ work, unit, hasBystander, target }: Load): Record<string, Metric> {
  const targets = target === undefined ? {} : { [kafka.side]: target };
  const latency = { unit: "ms", better: "lower" } as const;
  const each = unit === "MB" ? unit : unit.slice(0, -1);
  const cpu = { label: "brokers' CPU", unit: `µs/${each}`, better: "lower" } as const;
  const cpuUs = { ...cpu, isDetail: true };
  if (work.mode === "idle-consumers") return { brokerCores: { ...cpu, unit: "cores" } };
  if (work.mode === "steady") {
    const p50Ms = { ...latency, label: "p50", targets };
    return { p50Ms, p99Ms: { ...latency, label: "p99" }, cpuUs };
  }
  const rate = { unit: `${unit}/s`, better: "higher", targets } as const;
  if (hasBystander !== true) return { rate, cpuUs };
  const p50Ms = { ...latency, label: "bystander's median" };
  const maxMs = { ...latency, label: "bystander's longest wait", isPeak: true };
  return { rate, p50Ms, maxMs, cpuUs };
}

function expectedSeconds({ work }: Load, { settings }: Omit<Bench, "clusters">): number {
  const { mode, partitions, fillRecords = 0, recordBytes, batchBytes } = work;
  const fillBytes = fillRecords * recordBytes * Math.min(1, settings.scale);
  const fillSeconds = fillBytes / (batchBytes > 1024 ? 100e6 : 20e6);
  const setUpSeconds = 1 + partitions / 100 + fillSeconds;
  if (!modesOfFixedWork.includes(mode)) {
    return setUpSeconds + 1.1 * (settings.leadInSeconds + settings.seconds);
  }
  const samples = Math.min(fixedSamplesMax, settings.samples);
  return setUpSeconds * (mode === "catch-up" ? 1 : samples) + 2 * samples;
}
