import { globSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type BenchCluster, withCluster } from "../bench-cluster.ts";
import {
  type BenchGroup,
  commit,
  fetchOffsets,
  findCoordinator,
  openGroups,
} from "../bench-groups.ts";
import { type Address, KafkaConnection } from "@sordini/compat/kafka-connection";
import { Latency, median } from "../latency.ts";
import { coresOf } from "../processes.ts";
import { type Benchmark, type Figures, noFigures } from "../row.ts";
import { until } from "../until.ts";

const offsetsTopic = "__consumer_offsets";
const groupCount = 1000;
/** Partitions of each group where many offsets are wanted. */
const partitions = 100;
const requestsAtOnce = 100;
const takeovers = 3;
const commitsPerSecond = 10_000;
const warmUpSeconds = 3;
const commitSeconds = 10;
const commitsOnDisk = 10_000_000;
const offsetsPartitions = 50;
const segmentMs = 2_000;

export const groupOffsetsBenchmarks: readonly Benchmark[] = [
  { name: `groups: takeover of ${groupCount * partitions} offsets`, run: measureTakeover },
  ...[10, 1].map((each) => ({
    name: `groups: ${commitsPerSecond} commits/s, ${each} a request`,
    run: (scale: number) => measureCommits(scale, each),
  })),
  { name: "groups: disk after 10M commits", run: measureSize },
];

/** The worst case: all offsets are in one partition, so one broker loads them before it answers. */
function measureTakeover(scale: number): Promise<Figures> {
  const run = async (bench: BenchCluster): Promise<Figures> => {
    const groups = await openGroups(bench, { count: Math.ceil(groupCount * scale), partitions });
    await commitAll(groups, 1);
    const times: number[] = [];
    while (times.length < takeovers) times.push(await takeOver(bench, groups.at(-1) as BenchGroup));
    const measured = median(times);
    const floor = { what: "a coordinator takes over", measured, limit: 1000, unit: "ms" };
    return { ...noFigures, p50Ms: measured, p99Ms: Math.max(...times), floors: [floor] };
  };
  return withCluster(run, { settings: { "offsets.topic.num.partitions": "1" } });
}

/** Milliseconds from SIGKILL of a coordinator until the next one has told a group's offsets. */
async function takeOver({ client, cluster }: BenchCluster, group: BenchGroup): Promise<number> {
  const admin = client.admin();
  const describe = async () => (await admin.describeTopics([offsetsTopic]))[0]?.partitions[0];
  await until("every replica is in sync", async () => (await describe())?.isr.length === 3);
  const node = cluster.node((await describe())?.leader ?? -1);
  const { brokers } = await admin.describeCluster();
  using seed = new KafkaConnection(brokers.find(({ nodeId }) => nodeId !== node.nodeId) as Address);
  const killedMs = performance.now();
  await node.kill();
  using connection = new KafkaConnection(await findCoordinator(seed, group.groupId, node.nodeId));
  const { length } = await fetchOffsets({ ...group, connection });
  const tookMs = performance.now() - killedMs;
  if (length !== partitions) throw new Error(`${length} of ${partitions} offsets are left`);
  await node.start();
  return tookMs;
}

/** Each offset counts as a commit. Every group has its own connection. */
function measureCommits(scale: number, offsetsEach: number): Promise<Figures> {
  return withCluster(async (bench) => {
    const groups = await openGroups(bench, { count: groupCount, partitions: offsetsEach });
    await commitSteadily(groups, warmUpSeconds * scale, new Latency());
    const latency = new Latency();
    const startedMs = performance.now();
    const work = () => commitSteadily(groups, commitSeconds * scale, latency);
    const cores = await coresOf(bench.pids, work);
    const recordsPerS = (latency.count * offsetsEach * 1000) / (performance.now() - startedMs);
    const each = cores === null ? null : (cores * 1e6) / recordsPerS;
    return {
      ...noFigures,
       recordsPerS, p50Ms: latency.percentileMs(50), p99Ms: latency.percentileMs(99),
      details: [
        { what: "CPU of all brokers", measured: cores, unit: "cores" },
        { what: "CPU a commit", measured: each, unit: "µs" },
      ],
    };
  });
}

/**
 * Each group has at most one request in flight. Times count from when it was due; what is overdue
 * at the end is not sent, and shows as a lower rate.
 */
async function commitSteadily(groups: readonly BenchGroup[], seconds: number, latency: Latency) {
  const startedMs = performance.now();
  const endMs = startedMs + seconds * 1000;
  await Promise.all(
    groups.map(async (group, index) => {
      const periodMs = (groups.length * group.partitions * 1000) / commitsPerSecond;
      let dueMs = startedMs + (periodMs * index) / groups.length;
      for (; Math.max(dueMs, performance.now()) < endMs; dueMs += periodMs) {
        await sleep(Math.max(0, dueMs - performance.now()));
        await commit(group, Math.round(dueMs));
        latency.record(performance.now() - dueMs);
      }
    }),
  );
}

/**
 * The size of one replica. With Kafka's defaults, 50 partitions and segments of 100 MiB, everything
 * is still in active segments, which are never cleaned. So these are closed at the end, by one more
 * commit with a short `segment.ms`, to see what the cleaner leaves.
 */
function measureSize(scale: number): Promise<Figures> {
  const cleaned = new Set<string>();
  const onLogLine = (nodeId: number, line: string): void => {
    if (nodeId !== 1 || !line.includes("Cleaned a log")) return;
    cleaned.add((JSON.parse(line) as { readonly partition: string }).partition);
  };
  const run = async (bench: BenchCluster): Promise<Figures> => {
    const groups = await openGroups(bench, { count: groupCount, partitions });
    const rounds = Math.ceil((commitsOnDisk * scale) / (groupCount * partitions));
    const startedMs = performance.now();
    for (let round = 1; round <= rounds; round++) await commitAll(groups, round);
    const seconds = (performance.now() - startedMs) / 1000;
    const byDefault = await offsetsTopicMb(bench);
    const resource = { type: "topic", name: offsetsTopic } as const;
    await bench.client
      .admin()
      .alterConfigs([{ resource, key: "segment.ms", value: `${segmentMs}` }]);
    await sleep(segmentMs);
    const closers = groups.map((group) => ({ ...group, partitions: 1 }));
    await commitAll(closers, rounds);
    await until("every partition is cleaned", () => cleaned.size === offsetsPartitions);
    return {
      ...noFigures,
      recordsPerS: (rounds * groupCount * partitions) / seconds,
      details: [
        { what: "with default segments", measured: byDefault, unit: "MB" },
        { what: "closed and cleaned", measured: await offsetsTopicMb(bench), unit: "MB" },
      ],
    };
  };
  return withCluster(run, { onLogLine, settings: { "log.cleaner.backoff.ms": "1000" } });
}

async function offsetsTopicMb({ client, cluster }: BenchCluster): Promise<number> {
  const [topic] = await client.admin().describeTopics([offsetsTopic]);
  const files = globSync(join(cluster.node(1).dataDirectory, `${topic?.topicId}-*`, "*"));
  if (files.length === 0) throw new Error(`node 1 has no files of ${offsetsTopic}`);
  // The cleaner may remove a file meanwhile.
  const sizes = files.map((file) => statSync(file, { throwIfNoEntry: false })?.size ?? 0);
  return sizes.reduce((total, size) => total + size, 0) / 1e6;
}

async function commitAll(groups: readonly BenchGroup[], offset: number): Promise<void> {
  const left = groups.values();
  const work = async (): Promise<void> => {
    for (const group of left) await commit(group, offset);
  };
  await Promise.all(Array.from({ length: requestsAtOnce }, work));
}
