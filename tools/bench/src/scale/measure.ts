import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Prng } from "@sordini/base";
import { run } from "@sordini/compat/install";
import { placeReplicas } from "@sordini/metadata";
import type { ClientReport } from "../versus-kafka/load-client.ts";
import type { Broker, RunningBrokers } from "./brokers.ts";
import { ControlGroup } from "./control-group.ts";
import { partitionsPerBroker, type ScaledLoad } from "./experiments.ts";
import type { Sample } from "./results.ts";

export interface Measurement {
  /** The result of `buildClient`. */
  readonly program: string;
  readonly load: ScaledLoad;
  readonly size: number;
  readonly replicationFactor: number;
  /** The cores that each broker may use, or null for no limit. */
  readonly limit: number | null;
  readonly seconds: number;
  /** The seed of the replica placement. */
  readonly seed: number;
}

/** The load runs for this long after all producers have connected, before it is measured. */
const leadInSeconds = 0.8;
/** The producers connect faster before the limit starts. This is shorter than the lead-in. */
const unlimitedMs = 600;
/** A run ends early once it has written this much, over all replicas. */
const diskBytesMax = 12e9;

/**
 * Runs a load on a new topic whose replicas are on the last `size` brokers. The controllers are on
 * the first brokers, so their work counts against the largest size. Rejects if the client fails.
 */
export async function measure(running: RunningBrokers, options: Measurement): Promise<Sample> {
  const { program, load, size, replicationFactor, limit, seconds } = options;
  const brokers = running.brokers.slice(-size);
  const topic = `scale-${randomUUID()}`;
  const assignments = assignmentsOn(brokers, options);
  await running.client.admin().createTopics([{ name: topic, assignments }]);
  const job = {
    bootstrap: running.bootstrap.split(","),
    topic,
    pids: brokers.map(({ pid }) => pid),
    mode: "pinned",
    partitions: assignments.length,
    recordBytes: load.recordBytes,
    batchBytes: load.batchBytes,
    producers: load.producersPerBroker * size,
    leadInSeconds,
    measureSeconds: seconds,
    bytesMax: Math.floor(diskBytesMax / replicationFactor),
  };
  // The client has its own deadline.
  const output = run(program, [], { input: JSON.stringify(job), timeoutMs: 0 });
  await Promise.race([output, sleep(unlimitedMs)]);
  if (limit !== null) await limitUntil(output, brokers, limit);
  const report = JSON.parse(await output) as ClientReport;
  await running.client.admin().deleteTopics([topic]);
  const perSecond = (total: number): number => Number((total / report.seconds).toPrecision(4));
  return {
    load: load.label,
    limit,
    size,
    recordsPerS: perSecond(report.records),
    brokerCores: perSecond(report.brokerCpuSeconds),
    clientCores: perSecond(report.clientCpuSeconds),
    machineCores: perSecond(report.machineCpuSeconds),
  };
}

/** Places the replicas as the controller of a cluster with only these brokers would. */
function assignmentsOn(brokers: readonly Broker[], { replicationFactor, seed }: Measurement) {
  return placeReplicas(
    brokers.map(({ nodeId }) => ({ brokerId: nodeId, rack: null, live: true })),
    { partitions: brokers.length * partitionsPerBroker, replicationFactor, rng: new Prng(seed) },
  ).map((replicas, partition) => ({ partition, replicas }));
}

async function limitUntil(end: Promise<unknown>, brokers: readonly Broker[], cores: number) {
  using groups = new DisposableStack();
  const remove = (): void => groups.dispose();
  process.once("exit", remove); // An interrupted command exits without disposing of anything.
  groups.defer(() => void process.off("exit", remove));
  for (const { pid } of brokers) groups.use(new ControlGroup({ cores })).add(pid);
  await end;
}
