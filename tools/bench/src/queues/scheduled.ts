import { EventEmitter, once } from "node:events";
import { fileURLToPath } from "node:url";
import { type Client, json } from "@sordini/client";
import type { ClusterOptions } from "@sordini/testing";
import { type BenchCluster, withCluster } from "../bench-cluster.ts";
import { Latency } from "../latency.ts";
import { cpuSecondsOf, memoryMbOf, rssMbOf } from "../processes.ts";
import { launcherWith } from "../stalls.ts";
import { payload, untilCount } from "./throughput.ts";

export interface Scheduled {
  readonly jobs: number;
  readonly addedPerServerCpuSecond: number;
  /** The broker's resident memory before the first job, after the deliveries, and at its peak. */
  readonly emptyMb: number;
  readonly residentMb: number;
  readonly peakMb: number;
  /** The broker's whole heap at the end, after a full garbage collection. */
  readonly heapMb: number;
  /** The time from when a job was due until its handler started. */
  readonly latenessP50Ms: number;
  readonly latenessP99Ms: number;
}

const topic = { name: "scheduled", value: json<{ text: string; dueMs?: number }>() };
const heapProbe = fileURLToPath(new URL("./heap-probe.js", import.meta.url));
const jobsPerAdd = 10_000;
const dayMs = 86_400_000;
/** The time for adding the jobs that become due, and for starting the worker. */
const leadMs = 5_000;

/** Schedules a million jobs for tomorrow, and then delivers 1,000 more in each of 20 seconds. */
export function measureScheduled(options: ClusterOptions, scale: number): Promise<Scheduled> {
  const heaps = new EventEmitter();
  const onLogLine = (_nodeId: number, line: string): void => {
    if (line.startsWith('{"heapBytes"')) heaps.emit("size", JSON.parse(line).heapBytes);
  };
  return withCluster(
    async (bench) => {
      const measured = await scheduleAndDeliver(bench, scale);
      process.kill(bench.pids[0] as number, "SIGUSR2");
      return { ...measured, heapMb: (await once(heaps, "size"))[0] / 1e6 };
    },
    { ...options, launcher: launcherWith([heapProbe]), onLogLine },
  );
}

async function scheduleAndDeliver(
  { client, pids }: BenchCluster,
  scale: number,
): Promise<Omit<Scheduled, "heapMb">> {
  const pid = pids[0] as number;
  await client.admin().createTopics([{ name: topic.name, partitions: 1, replicationFactor: 1 }]);
  await using queue = client.queue(topic, { group: topic.name });
  const emptyMb = rssMbOf(pid) as number;
  const cpuBefore = cpuSecondsOf(pid) as number;
  const batch = Array.from({ length: jobsPerAdd }, () => ({ value: payload }));
  let jobs = 0;
  for (; jobs < 1e6 * scale; jobs += jobsPerAdd) await queue.addMany(batch, { delayMs: dayMs });
  const addedPerServerCpuSecond = jobs / ((cpuSecondsOf(pid) as number) - cpuBefore);
  const lateness = await measureLateness(client, Math.ceil(20_000 * Math.min(1, scale)));
  const { scheduled } = await queue.counts();
  if (scheduled < jobs) throw new Error(`Only ${scheduled} of ${jobs} jobs are still scheduled`);
  return {
    jobs,
    addedPerServerCpuSecond,
    emptyMb,
    residentMb: rssMbOf(pid) as number,
    peakMb: memoryMbOf(pid, "VmHWM") as number,
    latenessP50Ms: lateness.percentileMs(50) as number,
    latenessP99Ms: lateness.percentileMs(99) as number,
  };
}

/** The due times are random, so that the broker cannot read the jobs in the order of its log. */
async function measureLateness(client: Client, count: number): Promise<Latency> {
  await using queue = client.queue(topic, { group: topic.name });
  const lateness = new Latency();
  let early = 0;
  const startMs = Date.now() + leadMs;
  const added = Array.from({ length: count }, () => {
    const dueMs = startMs + Math.floor(Math.random() * count);
    return queue.add({ value: { ...payload, dueMs } }, { at: new Date(dueMs) });
  });
  const running = queue.run(
    ({ value }) => {
      const lateMs = Date.now() - (value?.dueMs ?? Infinity);
      if (lateMs < 0) early++;
      lateness.record(lateMs);
    },
    { concurrency: 100 },
  );
  await Promise.race([running, Promise.all([...added, untilCount(() => lateness.count, count)])]);
  if (early > 0) throw new Error(`${early} jobs started before their time`);
  return lateness;
}
