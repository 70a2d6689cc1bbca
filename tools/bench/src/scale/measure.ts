import { setTimeout as sleep } from "node:timers/promises";
import { Prng } from "@sordini/base";
import { run } from "@sordini/compat/install";
import { placeReplicas } from "@sordini/metadata";
import type { ClientReport } from "../versus-kafka/load-client.ts";
import type { Broker, RunningBrokers } from "./brokers.ts";
import { ControlGroup } from "./control-group.ts";
import { type Experiment, partitionsPerBroker, type ScaledLoad } from "./experiments.ts";
import type { Sample } from "../scale-results.ts";

export interface Measurement {
  /** The result of `buildClient`. */
  readonly program: string;
  readonly load: ScaledLoad;
  readonly size: number;
  /** The cores that each broker may use, or null for no limit. */
  readonly limit: number | null;
  readonly seconds: number;
}

/** The load runs for this long after all producers have connected, before it is measured. */
const leadInSeconds = 0.8;
/** The producers connect faster before the limit starts. This is shorter than the lead-in. */
const unlimitedMs = 600;
/** Retention bounds the use of the disk. */
const config = { "segment.bytes": `${32 << 20}`, "retention.bytes": `${32 << 20}` };

/**
 * Creates a topic for each size N on the last N brokers, placed as the controller of a cluster of
 * only those brokers would. The controllers' work therefore counts against the largest size.
 */
export async function createTopics(running: RunningBrokers, experiment: Experiment): Promise<void> {
  const { sizes, replicationFactor } = experiment;
  const brokers = running.brokers.map(({ nodeId }) => ({
    brokerId: nodeId,
    rack: null,
    live: true,
  }));
  const topics = sizes.map((size) => {
    const request = { partitions: size * partitionsPerBroker, replicationFactor, rng: new Prng(1) };
    const placement = placeReplicas(brokers.slice(-size), request);
    const assignments = placement.map((replicas, partition) => ({ partition, replicas }));
    return { name: topicOf(size), assignments, config };
  });
  await running.client.admin().createTopics(topics);
}

/** Runs a load on the topic that `createTopics` made for its size. Rejects if the client fails. */
export async function measure(running: RunningBrokers, options: Measurement): Promise<Sample> {
  const { program, load, size, limit, seconds } = options;
  const brokers = running.brokers.slice(-size);
  const topic = topicOf(size);
  const job = {
    bootstrap: running.bootstrap.split(","),
    topic,
    pids: brokers.map(({ pid }) => pid),
    mode: "pinned",
    partitions: size * partitionsPerBroker,
    recordBytes: load.recordBytes,
    batchBytes: load.batchBytes,
    producers: load.producersPerBroker * size,
    leadInSeconds,
    measureSeconds: seconds,
    bytesMax: Number.MAX_SAFE_INTEGER,
  };
  // The client has its own deadline.
  const output = run(program, [], { input: JSON.stringify(job), timeoutMs: 0 });
  await Promise.race([output, sleep(unlimitedMs)]);
  if (limit !== null) await limitUntil(output, brokers, limit);
  const report = JSON.parse(await output) as ClientReport;
  const described = await running.client.admin().describeTopics([topic]);
  const disturbed = described
    .flatMap(({ partitions }) => partitions)
    .filter(({ leader, replicas, isr }) => leader !== replicas[0] || isr.length < replicas.length);
  const perSecond = (total: number): number => Number((total / report.seconds).toPrecision(4));
  return {
    load: load.label,
    limit,
    size,
    recordsPerS: perSecond(report.records),
    brokerCores: perSecond(report.brokerCpuSeconds),
    mainThreadCores: perSecond(report.mainThreadCpuSeconds),
    clientCores: perSecond(report.clientCpuSeconds),
    machineCores: perSecond(report.machineCpuSeconds),
    disturbedPartitions: disturbed.length,
  };
}

function topicOf(size: number): string {
  return `scale-${size}`;
}

async function limitUntil(end: Promise<unknown>, brokers: readonly Broker[], cores: number) {
  using groups = new DisposableStack();
  const remove = (): void => groups.dispose();
  process.once("exit", remove); // An interrupted command exits without disposing of anything.
  groups.defer(() => void process.off("exit", remove));
  for (const { pid } of brokers) groups.use(new ControlGroup({ cores })).add(pid);
  await end;
}
