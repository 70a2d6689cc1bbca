// This file lists the rows of the chart and of the tables, with the project's targets for them.

import { cloudDelays } from "./cloud.ts";
import type { Metrics } from "./results.ts";
import { shapes } from "./shapes.ts";
import type { VariantName } from "./workloads.ts";

/** One metric of one workload. */
export interface Criterion {
  readonly label: string;
  readonly workload: string;
  readonly metric: keyof Metrics;
  readonly unit: string;
  readonly better: "higher" | "lower";
  /** The target for the ratio of Sordini's result to Kafka's. Users' pages do not show it. */
  readonly target?: number | undefined;
}

/** Rows that compare the same two variants. A row appears only if it was measured. */
export interface Section {
  readonly title: string;
  readonly ours: VariantName;
  readonly theirs: VariantName;
  readonly criteria: readonly Criterion[];
}

const bytes = { metric: "mbPerS", unit: "MB/s", better: "higher" } as const;
const records = { metric: "recordsPerS", unit: "records/s", better: "higher" } as const;
const p50 = { metric: "p50Ms", unit: "ms", better: "lower" } as const;
const partitions = { workload: "partitions", unit: "s", better: "lower" } as const;
const failover = { ...partitions, workload: "failover" } as const;

const newCluster: readonly Criterion[] = [
  { ...failover, label: "Failover after a crash", metric: "failoverS" },
  { ...failover, label: "Failover after a freeze", metric: "freezeS" },
  { ...failover, label: "Starting a new cluster", metric: "startS" },
  { ...failover, label: "Idle memory", metric: "idleMb", unit: "MB" },
];

const writes: readonly Criterion[] = [
  { ...bytes, label: "Large batches, 1 replica", workload: "bulk-rf1", target: 1.8 },
  { ...bytes, label: "Large batches", workload: "bulk-rf3", target: 1.4 },
  { ...records, label: "Batches of small records", workload: "small-rf3", target: 1 },
  { ...bytes, label: "Batches to 1,000 partitions", workload: "wide-rf3", target: 2 },
  { ...records, label: "Batches of JSON with LZ4", workload: "json-lz4", target: 1 },
  { ...records, label: "Batches of JSON with snappy", workload: "json-snappy", target: 1.3 },
  { ...records, label: "Batches of JSON with zstd", workload: "json-zstd", target: 1.1 },
  { ...records, label: "Batches of JSON with LZ4, over TLS", workload: "tls-lz4", target: 1 },
  { ...records, label: "Single records, 64 producers", workload: "many-waiting", target: 1 },
  { ...records, label: "Single records, 1 producer", workload: "one-by-one", target: 0.75 },
  { ...p50, label: "End-to-end latency, p50", workload: "steady", target: 1.5 },
  { ...p50, label: "End-to-end latency, p99", workload: "steady", metric: "p99Ms", target: 0.5 },
  { ...p50, label: "Latency of services, p50", workload: "services", target: 0.3 },
  { ...p50, label: "Latency with 50 consumers, p50", workload: "fan-out", target: 0.3 },
];

const otherWork: readonly Criterion[] = [
  shapeRate({ label: "An ordinary replay", workload: "replay-wide" }),
  shapeRate({ label: "A replay with TLS", workload: "replay-tls" }),
  shapeRate({ label: "A replay with TLS, held to 100 MB/s", workload: "replay-paced" }),
  shapeRate({ label: "Replaying tiny batches", workload: "replay-tiny", target: 0.8 }),
  shapeRate({ label: "Replaying with read_committed", workload: "replay-tiny-rc", target: 0.8 }),
  shapeRate({ label: "Replaying large batches", workload: "replay-large" }),
  { ...bytes, label: "Catch-up read from disk", workload: "catch-up", target: 1.5 },
  shapeRate({ label: "Moving tiny batches", workload: "move-tiny", target: 1 }),
  shapeRate({ label: "Moving large batches", workload: "move-large" }),
  shapeRate({ label: "Compaction", workload: "compaction", target: 1 }),
  shapeRate({ label: "Monitoring 1,000 partitions", workload: "lag-exporter", target: 1.2 }),
  shapeRate({ label: "Offset commits", workload: "commits", target: 1.2 }),
  shapeRate({ label: "Short-lived producers", workload: "connections", target: 1.2 }),
  shapeRate({ label: "Transactions", workload: "transactions" }),
  shapeRate({ label: "Records of 5 MB", workload: "large-records" }),
  {
    label: "Serving 500 idle consumers",
    workload: "idle-consumers",
    metric: "brokerCores",
    unit: "cores",
    better: "lower",
  },
];

const bystanders = otherWork.map(({ label, workload }): Criterion => {
  const target = /^(replay|move|compaction)/.test(workload) ? 1.5 : undefined;
  return { ...p50, label, workload, metric: "bystanderP50Ms", target };
});

const manyPartitions: readonly Criterion[] = [
  { ...partitions, label: "Creation", metric: "creationS", target: 1 },
  { ...partitions, label: "Failover", metric: "failoverS", target: 0.2 },
  { ...partitions, label: "Restart", metric: "restartS", target: 1 },
  { ...partitions, label: "Idle memory", metric: "idleMb", unit: "MB", target: 1 },
];

/** Returns the sections in the order of the tables, given the value of `--partitions`. */
export function sectionsOf(partitionCount: number): readonly Section[] {
  const defaults = { ours: "sordini", theirs: "kafka" } as const;
  const synced = { ours: "sordini", theirs: "kafka-fsync" } as const;
  const plain = writes.map((criterion) => ({ ...criterion, target: undefined }));
  const inCloud = plain.map((each) => ({ ...each, workload: `cloud-${each.workload}` }));
  const cloud = `${cloudDelays.syncMs} ms syncs, ${cloudDelays.roundTripMs} ms round trips`;
  const many = `${partitionCount.toLocaleString("en-US")} partitions`;
  return [
    { ...defaults, title: "A new cluster", criteria: newCluster },
    { ...defaults, title: "Writing with the defaults: only Sordini syncs", criteria: writes },
    { ...synced, title: "Equal durability: both sync", criteria: plain },
    { ...defaults, ours: "page-cache", title: "Equal durability: neither syncs", criteria: plain },
    { ...defaults, title: `A cloud (${cloud}): only Sordini syncs`, criteria: inCloud },
    { ...synced, title: "A cloud: both sync", criteria: inCloud },
    { ...defaults, title: "Other work: only Sordini syncs", criteria: otherWork },
    { ...defaults, title: "A bystander's median latency during that work", criteria: bystanders },
    { ...defaults, title: `A new cluster with ${many}`, criteria: manyPartitions },
  ];
}

function shapeRate(row: Pick<Criterion, "label" | "workload" | "target">): Criterion {
  const unit = shapes.find(({ name }) => name === row.workload)?.unit;
  return { ...row, metric: "unitsPerS", unit: `${unit}/s`, better: "higher" };
}
