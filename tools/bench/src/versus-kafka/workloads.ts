// This file defines what `npm run bench:kafka` measures, and on which configurations.

/** A load that the client in tools/bench/load puts on a new topic. */
export interface Load {
  readonly name: string;
  readonly description: string;
  /**
   * - `bulk` sends records as fast as the brokers acknowledge them.
   * - `waiting` waits for each record's acknowledgement before it sends the next.
   * - `steady` sends `recordsPerS` while a consumer reads them.
   * - `catch-up` sends `recordsPerS` while a consumer reads a backlog from the disk.
   */
  readonly mode: "bulk" | "waiting" | "steady" | "catch-up";
  readonly replicationFactor: number;
  readonly partitions: number;
  readonly recordBytes: number;
  /** The largest batch that the producer builds. */
  readonly batchBytes: number;
  /** The number of producers in the mode `waiting`. Each has its own connections. */
  readonly producers?: number;
  readonly recordsPerS?: number;
}

/** The measurement of a cluster with many partitions, which needs no load. */
export interface ManyPartitions {
  readonly name: string;
  readonly description: string;
  readonly mode: "partitions";
}

export type Workload = Load | ManyPartitions;

const large = { replicationFactor: 3, partitions: 3, recordBytes: 1024, batchBytes: 256 << 10 };
const small = { replicationFactor: 3, partitions: 12, recordBytes: 100, batchBytes: 16 << 10 };

export const loads: readonly Load[] = [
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
    batchBytes: small.batchBytes,
  },
  {
    ...small,
    name: "many-waiting",
    description: "64 producers that each wait for one record at a time",
    mode: "waiting",
    producers: 64,
  },
  {
    ...small,
    name: "one-by-one",
    description: "One producer that waits for one record at a time",
    mode: "waiting",
    partitions: 1,
    producers: 1,
  },
  {
    ...large,
    name: "steady",
    description: "The latency from producer to consumer at 10,000 records/s",
    mode: "steady",
    recordsPerS: 10_000,
  },
  {
    ...large,
    name: "catch-up",
    description: "Reading a backlog from the disk, beside a producer of 10,000 records/s",
    mode: "catch-up",
    recordsPerS: 10_000,
  },
];

export const workloads: readonly Workload[] = [
  ...loads,
  {
    name: "partitions",
    description: "Creation, idle memory, failover and restart with many partitions",
    mode: "partitions",
  },
];

/** The warm-up time is divided among these loads, so that the JIT compiles all hot paths. */
export const warmUpLoads: readonly Load[] = loads.filter(({ name }) =>
  ["bulk-rf3", "many-waiting", "steady"].includes(name),
);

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
    defaultWorkloads: ["many-waiting", "one-by-one"],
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
  },
];
