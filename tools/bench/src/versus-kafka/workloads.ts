// This file defines what `npm run bench:kafka` measures, and on which configurations.

/** A load that the client in tools/bench/load puts on a new topic. */
export interface Load {
  readonly name: string;
  readonly description: string;
  /**
   * - `bulk` sends records as fast as the brokers acknowledge them.
   * - `waiting` waits for each record's acknowledgement before it sends the next.
   * - `steady` sends `recordsPerS` from each producer while consumers read them.
   * - `catch-up` sends `recordsPerS` while a consumer reads a backlog from the disk.
   */
  readonly mode: "bulk" | "waiting" | "steady" | "catch-up";
  readonly replicationFactor: number;
  readonly partitions: number;
  readonly recordBytes: number;
  /** The largest batch that the producer builds. */
  readonly batchBytes: number;
  /** With a codec, the records are keyed JSON events. Without one, they are random bytes. */
  readonly codec?: "lz4" | "snappy" | "zstd";
  /** The producers in the modes `waiting` and `steady`, each with its own client. Default: 1. */
  readonly producers?: number;
  /** The consumers in the mode `steady`, each of which reads every record. Default: 1. */
  readonly consumers?: number;
  readonly recordsPerS?: number;
  /** True if the load runs on separate clusters, which are secured as with `--tls`. */
  readonly usesTls?: boolean;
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
const json = { replicationFactor: 3, partitions: 12, recordBytes: 300, batchBytes: 64 << 10 };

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

/** The warm-up repeats these loads: large and compressed batches, small requests and fetches. */
export const warmUpLoads: readonly Load[] = loads.filter(({ name }) =>
  ["bulk-rf3", "json-lz4", "many-waiting", "fan-out"].includes(name),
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
