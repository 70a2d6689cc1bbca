import { type ExactConnectionOptions as Address, ExactConnection } from "@sordini/client/internal";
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
import { median } from "../latency.ts";
import { type Benchmark, type Metrics, noMetrics } from "../row.ts";
import { until } from "../until.ts";

const offsetsTopic = "__consumer_offsets";
const groupCount = 1000;
/** The partitions per group in the benchmarks that need many offsets. */
const partitions = 100;
const concurrentRequests = 100;
const failovers = 3;
const commitsOnDisk = 10_000_000;
const offsetsPartitions = 50;
const segmentMs = 2_000;

export const groupOffsetsBenchmarks: readonly Benchmark[] = [
  { name: `groups: failover with ${groupCount * partitions} offsets`, run: measureFailover },
  { name: "groups: disk after 10M commits", run: measureSize },
];

/**
 * Measures the worst case, in which the new coordinator must load all offsets from one partition.
 */
function measureFailover(scale: number): Promise<Metrics> {
  const run = async (bench: BenchCluster): Promise<Metrics> => {
    const groups = await openGroups(bench, { count: Math.ceil(groupCount * scale), partitions });
    await commitAll(groups, 1);
    const times: number[] = [];
    while (times.length < failovers) times.push(await failOver(bench, groups.at(-1) as BenchGroup));
    const measured = median(times);
    const target = { what: "coordinator failover", measured, limit: 1000, unit: "ms" };
    return { ...noMetrics, p50Ms: measured, p99Ms: Math.max(...times), targets: [target] };
  };
  return withCluster(run, { settings: { "offsets.topic.num.partitions": "1" } });
}

/** Kills the coordinator, and returns the milliseconds until its successor serves the offsets. */
async function failOver({ client, cluster }: BenchCluster, group: BenchGroup): Promise<number> {
  const admin = client.admin();
  const describe = async () => (await admin.describeTopics([offsetsTopic]))[0]?.partitions[0];
  await until("every replica is in sync", async () => (await describe())?.isr.length === 3);
  const node = cluster.node((await describe())?.leader ?? -1);
  const { brokers } = await admin.describeCluster();
  using seed = new ExactConnection(brokers.find(({ nodeId }) => nodeId !== node.nodeId) as Address);
  const killedMs = performance.now();
  await node.kill();
  using connection = new ExactConnection(await findCoordinator(seed, group.groupId, node.nodeId));
  const { length } = await fetchOffsets({ ...group, connection });
  const tookMs = performance.now() - killedMs;
  if (length !== partitions) throw new Error(`Only ${length} of ${partitions} offsets survived`);
  await node.start();
  return tookMs;
}

/**
 * Measures the size of one replica of the offsets topic. With Kafka's defaults of 50 partitions and
 * 100 MiB segments, all data is still in active segments, which are never cleaned. To show the
 * compacted size too, a last commit with a short `segment.ms` rolls the segments.
 */
function measureSize(scale: number): Promise<Metrics> {
  const cleaned = new Set<string>();
  const onLogLine = (nodeId: number, line: string): void => {
    if (nodeId !== 1 || !line.includes("Cleaned a log")) return;
    cleaned.add((JSON.parse(line) as { readonly partition: string }).partition);
  };
  const run = async (bench: BenchCluster): Promise<Metrics> => {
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
    const singlePartitionGroups = groups.map((group) => ({ ...group, partitions: 1 }));
    await commitAll(singlePartitionGroups, rounds);
    await until("every partition is cleaned", () => cleaned.size === offsetsPartitions);
    return {
      ...noMetrics,
      recordsPerS: (rounds * groupCount * partitions) / seconds,
      details: [
        { what: "with default segments", measured: byDefault, unit: "MB" },
        { what: "after rolling and cleaning", measured: await offsetsTopicMb(bench), unit: "MB" },
      ],
    };
  };
  const settings = { "log.cleaner.backoff.ms": "1000", "sordini.log.level": "debug" };
  return withCluster(run, { onLogLine, settings });
}

async function offsetsTopicMb({ client, cluster }: BenchCluster): Promise<number> {
  const [topic] = await client.admin().describeTopics([offsetsTopic]);
  const files = globSync(join(cluster.node(1).dataDirectory, `${topic?.topicId}-*`, "*"));
  if (files.length === 0) throw new Error(`Node 1 has no files of ${offsetsTopic}`);
  // The cleaner may delete a file after it was listed.
  const sizes = files.map((file) => statSync(file, { throwIfNoEntry: false })?.size ?? 0);
  return sizes.reduce((total, size) => total + size, 0) / 1e6;
}

async function commitAll(groups: readonly BenchGroup[], offset: number): Promise<void> {
  const remaining = groups.values();
  const work = async (): Promise<void> => {
    for (const group of remaining) await commit(group, offset);
  };
  await Promise.all(Array.from({ length: concurrentRequests }, work));
}
