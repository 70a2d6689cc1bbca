// This file builds and runs the Go client in tools/bench/load, whose main.go defines its input.

import { tmpdir } from "node:os";
import { join } from "node:path";
import { installDirectory, run } from "@sordini/compat/install";
import { createTemporaryTopic } from "../temporary-topic.ts";
import type { MeasuredCluster } from "./clusters.ts";
import type { Settings } from "./options.ts";
import type { Metrics } from "./results.ts";
import type { Runner } from "./take-turns.ts";
import { untilRemoved, untilWritable } from "./topics.ts";
import type { Load } from "./load.ts";

/** Builds the client and returns its path. Go downloads the client's modules on first use. */
export async function buildClient(): Promise<string> {
  const program = join(installDirectory("go"), "bench-load");
  const directory = join(import.meta.dirname, "..", "..", "load");
  await run("go", ["build", "-buildvcs=false", "-o", program, "."], { directory });
  return program;
}

export interface LoadRun {
  /** The result of `buildClient`. */
  readonly program: string;
  readonly cluster: MeasuredCluster;
  readonly topicConfig: Readonly<Record<string, string>>;
  readonly settings: Settings;
}

/** The client's totals for the measured time. `Report` in meter.go describes the fields. */
export interface ClientReport {
  readonly seconds: number;
  readonly records: number;
  readonly requests: number;
  readonly brokerCpuSeconds: number;
  readonly mainThreadCpuSeconds: number;
  readonly clientCpuSeconds: number;
  readonly machineCpuSeconds: number;
  readonly diskReadBytes: number;
  readonly p50Ms?: number;
  readonly p99Ms?: number;
  readonly maxMs?: number;
}

/** Returns a runner that prepares a topic for each run, or only once if the load keeps it. */
export function loadRunner(fullLoad: Load, options: LoadRun): Runner {
  const load = scaled(fullLoad, options.settings.scale);
  let kept: Topics | undefined;
  return {
    async run() {
      if (load.keepsTopic !== true) {
        await using topics = await prepareTopics(load, options);
        return metricsOf(load, await runClient(load, topics, options));
      }
      // The kernel would otherwise write back a kept topic during a run, even of another system.
      const sync = () => run("sync", ["--file-system", options.cluster.nodes[0].dataDirectory]);
      if (kept === undefined) {
        kept = await prepareTopics(load, options);
        await sync();
      }
      const report = await runClient(load, kept, options);
      await sync();
      return metricsOf(load, report);
    },
    [Symbol.asyncDispose]: async () => kept?.[Symbol.asyncDispose](),
  };
}

/** Kafka refuses smaller segments. */
const segmentBytesMin = 1 << 20;

/** Reduces what takes long to prepare: the history, and partitions or clients beyond 100. */
function scaled(load: Load, scale: number): Load {
  const reduced = (count: number, min: number): number =>
    Math.min(count, Math.max(min, Math.round(count * scale)));
  const { partitions, clients = 0, fillRecords = 0, segmentBytes } = load;
  const topicConfig = { ...load.topicConfig };
  if (segmentBytes !== undefined) {
    topicConfig["segment.bytes"] = String(reduced(segmentBytes, segmentBytesMin));
  }
  return {
    ...load,
    partitions: reduced(partitions, 100),
    clients: reduced(clients, 100),
    fillRecords: reduced(fillRecords, 0),
    topicConfig,
  };
}

interface TopicNames {
  readonly topic: string;
  readonly bystanderTopic?: string | undefined;
}

type Topics = TopicNames & AsyncDisposable;

/**
 * Creates and fills the topics of a load. Disposing of them resolves only when the brokers have
 * removed their files, so that runs neither fill the disk nor disturb each other.
 */
async function prepareTopics(load: Load, options: LoadRun): Promise<Topics> {
  const { cluster } = options;
  const [{ address }] = cluster.nodes;
  await using stack = new AsyncDisposableStack();
  const prefixes: string[] = [];
  stack.defer(() => untilRemoved(cluster, prefixes));
  const create = async (layout: Pick<Load, "partitions" | "replicationFactor" | "topicConfig">) => {
    const topicConfig = { ...layout.topicConfig, ...options.topicConfig };
    const created = await createTemporaryTopic({ ...layout, address, topicConfig });
    stack.defer(async () => {
      await created[Symbol.asyncDispose]();
      prefixes.push(created.name, created.topicId);
    });
    await untilWritable(cluster, { name: created.name, partitions: layout.partitions });
    return created.name;
  };
  const topic = await create(load);
  const bystanderTopic =
    load.unit === undefined ? undefined : await create({ partitions: 3, replicationFactor: 3 });
  if ((load.fillRecords ?? 0) > 0) {
    await runClient({ ...load, mode: "fill" }, { topic }, options);
    // A last record with acks=all proves that the followers have the whole history.
    await untilWritable(cluster, { name: topic, partitions: load.partitions });
  }
  const kept = stack.move();
  return { topic, bystanderTopic, [Symbol.asyncDispose]: () => kept.disposeAsync() };
}

async function runClient(
  load: Omit<Load, "mode"> & { readonly mode: Load["mode"] | "fill" },
  { topic, bystanderTopic }: TopicNames,
  options: LoadRun,
): Promise<ClientReport> {
  const { program, cluster, settings } = options;
  const pidsOf = (): readonly number[] => cluster.nodes.map((node) => node.pid());
  const job = {
    bootstrap: cluster.nodes.map(({ address }) => `${address.host}:${address.port}`),
    tls: cluster.tls,
    ...(load.usesTlsListener === true ? cluster.tlsListener : {}),
    topic,
    pids: pidsOf(),
    dataDirectories: cluster.nodes.map(({ dataDirectory }) => dataDirectory),
    mode: load.mode,
    partitions: load.partitions,
    recordBytes: load.recordBytes,
    batchBytes: load.batchBytes,
    codec: load.codec,
    producers: load.producers ?? 1,
    consumers: load.consumers ?? 1,
    recordsPerS: load.recordsPerS,
    fillRecords: load.fillRecords,
    bystanderTopic,
    clients: load.clients,
    readsCommitted: load.readsCommitted,
    bytesPerS: load.bytesPerS,
    leadInSeconds: settings.leadInSeconds,
    measureSeconds: settings.measureSeconds,
    bytesMax: Math.floor((settings.diskGb * 1e9) / load.replicationFactor),
  };
  try {
    // The client has its own deadline.
    const output = await run(program, [], { input: JSON.stringify(job), timeoutMs: 0 });
    return JSON.parse(output) as ClientReport;
  } finally {
    pidsOf(); // If a node has exited, this throws a more useful error that includes its log.
  }
}

/**
 * The minimum fraction of the backlog that must be read from disk. The rest may come from a
 * broker's own cache of its latest batches.
 */
const diskReadFractionMin = 0.8;

/** Derives rates and costs. Throws if `catch-up` did not read its backlog from the disk. */
export function metricsOf(load: Load, report: ClientReport): Metrics {
  const { seconds, records, brokerCpuSeconds, clientCpuSeconds, p50Ms, p99Ms } = report;
  const bytes = records * load.recordBytes;
  const otherCpuSeconds = report.machineCpuSeconds - brokerCpuSeconds - clientCpuSeconds;
  const cores = {
    brokerCores: brokerCpuSeconds / seconds,
    clientCores: clientCpuSeconds / seconds,
    otherCores: Math.max(0, Math.round((otherCpuSeconds / seconds) * 100) / 100),
  };
  if (load.unit !== undefined) {
    const units = load.unit === "MB" ? records / 1e6 : records;
    const rates = { unitsPerS: units / seconds, cpuUsPerUnit: (brokerCpuSeconds * 1e6) / units };
    const bystander = { bystanderP50Ms: p50Ms as number, bystanderMaxMs: report.maxMs as number };
    return { ...(load.mode === "idle-consumers" ? {} : rates), ...bystander, ...cores };
  }
  const metrics = {
    recordsPerS: records / seconds,
    mbPerS: bytes / 1e6 / seconds,
    ...(p50Ms === undefined || p99Ms === undefined ? {} : { p50Ms, p99Ms }),
    cpuSPerGb: brokerCpuSeconds / (bytes / 1e9),
    cpuUsPerRequest: (brokerCpuSeconds * 1e6) / report.requests,
    mainThreadFraction: brokerCpuSeconds > 0 ? report.mainThreadCpuSeconds / brokerCpuSeconds : 0,
    ...cores,
  };
  if (load.mode !== "catch-up") return metrics;
  const diskReadFraction = report.diskReadBytes / bytes;
  if (diskReadFraction >= diskReadFractionMin) return { ...metrics, diskReadFraction };
  throw new Error(
    `The brokers read only ${Math.round(diskReadFraction * 100)} % of the backlog from the disk. ` +
      `Raise --scale, or set TMPDIR to a directory on a disk instead of ${tmpdir()}.`,
  );
}
