import { missingOf } from "../../measuring/needs.ts";
import { cpuSecondsOf, threadCpuSecondsOf } from "../../measuring/processes.ts";
import { type Bench, type Figures, log, ownSide, type Row } from "../../measuring/row.ts";
import { kafka, startCluster, type System } from "../../systems/clusters.ts";
import { bullmqVersion, measureBullMq } from "./bullmq.ts";
import { measureScheduled } from "./scheduled.ts";
import { measureThroughput, sdkContender } from "./throughput.ts";

const perCpuSecond = { unit: "jobs/CPU s", better: "higher" } as const;
const perSecond = { unit: "jobs/s", better: "higher", targets: { [kafka.side]: 1 } } as const;
const kafkaSettings = {
  "share.coordinator.state.topic.replication.factor": "1",
  "share.coordinator.state.topic.min.isr": "1",
};

export const queueRows: readonly Row[] = [
  backlogRow({ name: "queues-backlog", title: "A backlog of jobs on one broker" }, 1),
  backlogRow(
    { name: "queues-uneven", title: "A backlog in one of three replicated partitions" },
    3,
  ),
  {
    name: "queues-scheduled",
    title: "A million scheduled jobs",
    groups: ["queues"],
    metrics: {
      residentMb: { label: "resident memory", unit: "MB", better: "lower" },
      liveMb: { label: "live memory", unit: "MB", better: "lower" },
      latenessMs: { label: "p99 lateness", unit: "ms", better: "lower" },
    },
    seconds: ({ settings }) => 10 + 60 * settings.scale,
    measure: async ({ settings }) => ({ [ownSide]: [await measureScheduled(settings.scale)] }),
  },
];

function backlogRow(names: Pick<Row, "name" | "title">, brokers: number): Row {
  const targetsOf = (BullMQ: number) => ({ BullMQ, [kafka.side]: 1 });
  return {
    ...names,
    groups: ["queues"],
    peers: { BullMQ: bullmqVersion },
    metrics: {
      perCpuSecondAt100: { ...perCpuSecond, label: "concurrency 100", targets: targetsOf(5) },
      perCpuSecondAt1: { ...perCpuSecond, label: "concurrency 1", targets: targetsOf(1) },
      perSecondAt100: { ...perSecond, label: "concurrency 100" },
      perSecondAt1: { ...perSecond, label: "concurrency 1" },
    },
    seconds: ({ systems, settings }) => (systems.length + 1) * (5 + 30 * brokers * settings.scale),
    measure: (bench) => measureBacklog(bench, brokers),
  };
}

async function measureBacklog({ systems, settings: { scale } }: Bench, brokers: number) {
  const samples: Record<string, Figures[]> = {};
  for (const system of systems)
    samples[system.side] = [await measureSdk(system, { brokers, scale })];
  const [missing] = missingOf(["redis"]);
  if (missing === undefined) samples["BullMQ"] = [await measureBullMq(scale)];
  else log(`SKIPPED: BullMQ needs ${missing}.`);
  return samples;
}

/** The JVM is still compiling at the end of so short a run, so its compilers are left out. */
async function measureSdk(system: System, { brokers, scale }: { brokers: number; scale: number }) {
  const settings = system === kafka ? kafkaSettings : {};
  await using cluster = await startCluster(system, { brokers, settings });
  const cpuSeconds = () =>
    cluster.nodes
      .map((node) => cpuSecondsOf(node.pid()) - threadCpuSecondsOf(node.pid(), "Compiler"))
      .reduce((total, seconds) => total + seconds, 0);
  return await measureThroughput(sdkContender(cluster.client, cpuSeconds, brokers), scale);
}
