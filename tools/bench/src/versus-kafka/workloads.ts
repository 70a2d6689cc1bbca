// This file defines what `npm run bench:kafka` measures, and on which configurations.

import type { Load } from "./load.ts";
import { shapes } from "./shapes.ts";

/** The measurement of a new cluster, which needs no load. */
export interface NewCluster {
  readonly name: "failover" | "partitions";
  readonly description: string;
  readonly mode: "new-cluster";
}

export type Workload = Load | NewCluster;

const large = { replicationFactor: 3, partitions: 3, recordBytes: 1024, batchBytes: 256 << 10 };
const small = { replicationFactor: 3, partitions: 12, recordBytes: 100, batchBytes: 16 << 10 };
const json = { replicationFactor: 3, partitions: 12, recordBytes: 300, batchBytes: 64 << 10 };

const writes: readonly Load[] = [
  {
    ...large,
    name: "bulk-rf1",
    description: "1 KiB records in 256 KiB batches, with one replica",
    mode: "bulk",
    replicationFactor: 1,
  },
  { ...large, name: "bulk-rf3", description: "1 KiB records in 256 KiB batches", mode: "bulk" },
  { ...small, name: "small-rf3", description: "100-byte records in 16 KiB batches", mode: "bulk" },
  {
    ...large,
    name: "wide-rf3",
    description: "1 KiB records in 16 KiB batches, to 1,000 partitions",
    mode: "bulk",
    partitions: 1000,
    keepsTopic: true,
    batchBytes: small.batchBytes,
  },
  ...(["lz4", "snappy", "zstd"] as const).map(
    (codec): Load => ({
      ...json,
      name: `json-${codec}`,
      description: `Keyed JSON events of 300 bytes in 64 KiB batches, compressed with ${codec}`,
      mode: "bulk",
      codec,
    }),
  ),
  {
    ...json,
    name: "tls-lz4",
    description: "The same as json-lz4, with mutual TLS for clients and replication",
    mode: "bulk",
    codec: "lz4",
    usesTls: true,
  },
  {
    ...small,
    name: "many-waiting",
    description: "64 producers that each wait for one record at a time",
    mode: "waiting",
    producers: 64,
    keepsTopic: true,
  },
  {
    ...small,
    name: "one-by-one",
    description: "One producer that waits for one record at a time",
    mode: "waiting",
    partitions: 1,
    producers: 1,
    keepsTopic: true,
  },
  {
    ...large,
    name: "steady",
    description: "The latency from producer to consumer at 10,000 records/s",
    mode: "steady",
    recordsPerS: 10_000,
  },
  {
    ...json,
    name: "services",
    description: "The latency with 4 producers of 1,000 JSON events/s each, and 3 consumers",
    mode: "steady",
    partitions: 48,
    batchBytes: small.batchBytes,
    codec: "zstd",
    producers: 4,
    consumers: 3,
    recordsPerS: 1000,
  },
  {
    ...large,
    name: "fan-out",
    description: "The latency at 1,000 records/s with 50 consumers",
    mode: "steady",
    partitions: 6,
    batchBytes: small.batchBytes,
    consumers: 50,
    recordsPerS: 1000,
  },
  {
    ...large,
    name: "catch-up",
    description: "Reading a backlog from the disk, beside a producer of 10,000 records/s",
    mode: "catch-up",
    fillRecords: 1_000_000,
    keepsTopic: true,
    recordsPerS: 10_000,
  },
];

/** These loads also run at equal durability, and with a cloud's delays. */
const typicalWrites = ["json-lz4", "many-waiting", "one-by-one"];

const cloudWrites = writes
  .filter(({ name }) => typicalWrites.includes(name))
  .map((load) => ({
    ...load,
    name: `cloud-${load.name}`,
    description: `The same as ${load.name}, with a cloud's slower syncs and network`,
    isInCloud: true,
  }));

export const loads: readonly Load[] = [...writes, ...shapes, ...cloudWrites];

export const workloads: readonly Workload[] = [
  ...loads,
  {
    name: "failover",
    description: "Start, idle memory, and failover after a freeze and after a crash",
    mode: "new-cluster",
  },
  {
    name: "partitions",
    description: "Creation, idle memory, failover and restart with many partitions",
    mode: "new-cluster",
  },
];

/** These workloads run first, and they are the default selection of `--before`. */
export const mainWorkloads: readonly string[] = [
  "replay-tiny",
  "replay-tiny-rc",
  "move-tiny",
  "compaction",
  "lag-exporter",
  "commits",
  "connections",
  "json-lz4",
  "many-waiting",
  "small-rf3",
];

/**
 * The workloads that run without `--only`. The most important come first, so that an interrupted
 * command still has them. `tls-lz4` and `partitions` would each add about ten minutes.
 */
export const defaultWorkloads: readonly Workload[] = [
  ...mainWorkloads,
  "replay-wide",
  "replay-tls",
  "replay-paced",
  "one-by-one",
  "bulk-rf3",
  ...cloudWrites.map(({ name }) => name),
  "steady",
  "bulk-rf1",
  "catch-up",
  "wide-rf3",
  "transactions",
  "replay-large",
  "move-large",
  "large-records",
  "idle-consumers",
  "services",
  "fan-out",
  "json-zstd",
  "failover",
].flatMap((name) => workloads.filter((workload) => workload.name === name));

/** The software that a cluster runs. `before` is the version of Sordini that `--before` names. */
export type System = "kafka" | "before" | "sordini";

export type VariantName = System | "kafka-fsync" | "page-cache";

/** A system with a topic config. The variants of one system share a cluster. */
export interface Variant {
  readonly name: VariantName;
  readonly description: string;
  readonly system: System;
  readonly topicConfig: Readonly<Record<string, string>>;
  /** The only workloads that the variant runs, unless `--variant` names it. */
  readonly defaultWorkloads?: readonly string[];
}

export const variants: readonly Variant[] = [
  {
    name: "kafka",
    description: "Apache Kafka with its defaults, which do not sync",
    system: "kafka",
    topicConfig: {},
  },
  {
    name: "kafka-fsync",
    description: "Apache Kafka with flush.messages=1",
    system: "kafka",
    topicConfig: { "flush.messages": "1" },
    defaultWorkloads: [...typicalWrites, ...cloudWrites.map(({ name }) => name)],
  },
  {
    name: "before",
    description: "The version of Sordini that --before names, with its defaults",
    system: "before",
    topicConfig: {},
  },
  {
    name: "sordini",
    description: "Sordini with its defaults, which sync on every replica",
    system: "sordini",
    topicConfig: {},
  },
  {
    name: "page-cache",
    description: "Sordini with sordini.durability=page-cache, which does not sync",
    system: "sordini",
    topicConfig: { "sordini.durability": "page-cache" },
    defaultWorkloads: typicalWrites,
  },
];
