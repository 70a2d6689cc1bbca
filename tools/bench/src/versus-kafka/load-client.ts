// This file builds and runs the Go client in tools/bench/load, whose main.go defines its input.

import { readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { installDirectory, run } from "@sordini/compat/install";
import { createTemporaryTopic } from "../temporary-topic.ts";
import { until } from "../until.ts";
import type { MeasuredCluster } from "./clusters.ts";
import type { Settings } from "./options.ts";
import type { Metrics } from "./results.ts";
import { untilWritable } from "./topics.ts";
import type { Load } from "./workloads.ts";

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
}

/**
 * Runs a load on a new topic. It resolves only when the brokers have removed the topic's files, so
 * that runs neither fill the disk nor disturb each other. Rejects if the client fails.
 */
export async function measureLoad(load: Load, options: LoadRun): Promise<Metrics> {
  const { cluster, topicConfig } = options;
  const { partitions, replicationFactor } = load;
  const earlier = new Set(logDirectoriesOf(cluster));
  const [{ address }] = cluster.nodes;
  // After a failure the cluster may be unable to delete the topic, so it is left for the teardown.
  const topic = await createTemporaryTopic({ address, partitions, replicationFactor, topicConfig });
  await untilWritable(cluster, { name: topic.name, partitions });
  const report = await runClient(load, topic.name, options);
  await topic[Symbol.asyncDispose]();
  await until(`the brokers have removed the files of ${topic.name}`, () =>
    logDirectoriesOf(cluster).every((directory) => earlier.has(directory)),
  );
  return metricsOf(load, report);
}

/**
 * Lists the directories of all partition logs. In both systems, their names end in the partition
 * number, or in `-delete` once the log is marked for deletion.
 */
function logDirectoriesOf({ nodes }: MeasuredCluster): readonly string[] {
  return nodes.flatMap(({ dataDirectory }) =>
    readdirSync(dataDirectory, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && /-(\d+|delete)$/.test(entry.name))
      .map(({ name }) => join(dataDirectory, name)),
  );
}

async function runClient(load: Load, topic: string, options: LoadRun): Promise<ClientReport> {
  const { program, cluster, settings } = options;
  const pidsOf = (): readonly number[] => cluster.nodes.map((node) => node.pid());
  const job = {
    bootstrap: cluster.nodes.map(({ address }) => `${address.host}:${address.port}`),
    tls: cluster.tls,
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
    backlogBytes: settings.backlogMb * 1e6,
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
 * The minimum share of the backlog that must be read from disk. The rest may come from a broker's
 * own cache of its latest batches.
 */
const diskReadShareMin = 0.8;

/** Derives rates and costs. Throws if `catch-up` did not read its backlog from the disk. */
export function metricsOf(load: Load, report: ClientReport): Metrics {
  const { seconds, records, brokerCpuSeconds, clientCpuSeconds, p50Ms, p99Ms } = report;
  const bytes = records * load.recordBytes;
  const otherCpuSeconds = report.machineCpuSeconds - brokerCpuSeconds - clientCpuSeconds;
  const metrics = {
    recordsPerS: records / seconds,
    mbPerS: bytes / 1e6 / seconds,
    ...(p50Ms === undefined || p99Ms === undefined ? {} : { p50Ms, p99Ms }),
    cpuSPerGb: brokerCpuSeconds / (bytes / 1e9),
    cpuUsPerRequest: (brokerCpuSeconds * 1e6) / report.requests,
    mainThreadShare: brokerCpuSeconds > 0 ? report.mainThreadCpuSeconds / brokerCpuSeconds : 0,
    clientCores: clientCpuSeconds / seconds,
    otherCores: Math.max(0, Math.round((otherCpuSeconds / seconds) * 100) / 100),
  };
  if (load.mode !== "catch-up") return metrics;
  const diskReadShare = report.diskReadBytes / bytes;
  if (diskReadShare >= diskReadShareMin) return { ...metrics, diskReadShare };
  throw new Error(
    `The brokers read only ${Math.round(diskReadShare * 100)} % of the backlog from the disk. ` +
      `Raise --backlog-mb, or set TMPDIR to a directory on a disk instead of ${tmpdir()}.`,
  );
}
