import {
  alwaysFalse,
  boolean,
  boundOrNone,
  clamped,
  cleanupPolicy,
  type ConfigType,
  double,
  gzipLevel,
  integer,
  oneOf,
  throttledReplicas,
} from "./config-types.ts";
import { recordBatchBytesMax } from "./limits.ts";

// Every topic configuration that we know: Kafka's names and defaults, and our own under `sordini.`.
// The first argument is the broker setting that serves as the default of all topics.

export interface TopicConfigDefinition<T = unknown> {
  readonly brokerKey: string;
  readonly defaultValue: string;
  readonly type: ConfigType<T>;
  /** What the broker's key may be, where Kafka asks something else of it. */
  readonly brokerType?: ConfigType<T>;
  /** The controllers decide by it, so that the brokers' default is one for all of them. */
  readonly isForCluster?: boolean;
  /** What it does here, for people. */
  readonly doc: string;
}

/** Who may have settings of their own; the cluster's are the defaults of all its brokers. */
export type ConfigResourceType = "topic" | "broker" | "cluster" | "group";

const hourMs = 3_600_000;
const forever = "9223372036854775807";
const notNeeded = "Accepted and stored; it has no effect.";

/** Those that change what Sordini does. `TopicConfig` in topic-configs.ts is made of these. */
export const effectiveConfigs = {
  "cleanup.policy": define("log.cleanup.policy", "delete", {
    type: cleanupPolicy(),
    doc:
      "`delete` drops old segments, `compact` keeps the last record of each key, and with both " +
      "that one is dropped too once it is old. An empty list keeps every record.",
  }),
  "retention.ms": define("log.retention.ms", `${168 * hourMs}`, {
    type: integer("long", { min: -1 }),
    brokerType: boundOrNone(integer("long", { min: 1 })),
    doc: "Milliseconds until a segment may be deleted, by its largest timestamp. -1: never.",
  }),
  "retention.bytes": define("log.retention.bytes", "-1", {
    type: boundOrNone(integer("long", { min: 0 })),
    doc: "Bytes of a partition above which its oldest segments are deleted. -1: no limit.",
  }),
  "segment.bytes": define("log.segment.bytes", "1073741824", {
    type: integer("int", { min: 1_048_576 }),
    doc: "Bytes at which a new segment file begins.",
  }),
  "segment.ms": define("log.roll.ms", `${168 * hourMs}`, {
    type: integer("long", { min: 1 }),
    doc: "Milliseconds after which a new segment file begins, so that retention can take hold.",
  }),
  "max.message.bytes": define("message.max.bytes", "1048588", {
    type: clamped(integer("int", { min: 0 }), { max: recordBatchBytesMax }),
    doc: "Bytes of the largest record batch that is accepted, compressed as it is.",
  }),
  "min.insync.replicas": define("min.insync.replicas", "1", {
    type: integer("int", { min: 1 }),
    doc: "In-sync replicas that a write with acks=all needs; all, where there are fewer replicas.",
  }),
  "index.interval.bytes": define("log.index.interval.bytes", "4096", {
    type: integer("int", { min: 0 }),
    doc: "Bytes of log between two entries of a segment's offset index.",
  }),
  "unclean.leader.election.enable": define("unclean.leader.election.enable", "false", {
    isForCluster: true,
    type: boolean(),
    doc: "Elect a replica outside the ISR when no member lives. Acknowledged records get lost.",
  }),
  "compression.type": define("compression.type", "producer", {
    type: oneOf(["producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"]),
    doc:
      "How records are packed. `producer` keeps batches as they were sent; all others are packed " +
      "anew by the partition's leader where they came in another way, which costs it time.",
  }),
  "compression.gzip.level": define("compression.gzip.level", "-1", {
    type: gzipLevel(),
    doc: "With compression.type=gzip: how hard to try, from 1 to 9. -1: as zlib does by default.",
  }),
  "compression.zstd.level": define("compression.zstd.level", "3", {
    type: integer("int", { min: -131_072, max: 22 }),
    doc: "With compression.type=zstd: how hard to try. Above 3 it takes much longer.",
  }),
  "message.timestamp.type": define("log.message.timestamp.type", "CreateTime", {
    type: oneOf(["CreateTime", "LogAppendTime"]),
    doc: "Whether a record has its producer's time, or that at which its leader appended it.",
  }),
  "message.timestamp.before.max.ms": define("log.message.timestamp.before.max.ms", forever, {
    type: integer("long", { min: 0 }),
    doc: "Milliseconds that a producer's timestamp may lie in the past when it comes in.",
  }),
  "message.timestamp.after.max.ms": define("log.message.timestamp.after.max.ms", `${hourMs}`, {
    type: integer("long", { min: 0 }),
    doc: "Milliseconds that a producer's timestamp may lie in the future when it comes in.",
  }),
  "min.cleanable.dirty.ratio": define("log.cleaner.min.cleanable.ratio", "0.5", {
    type: double({ min: 0, max: 1 }),
    doc: "With compact: share of a partition that was not cleaned yet, above which it is.",
  }),
  "min.compaction.lag.ms": define("log.cleaner.min.compaction.lag.ms", "0", {
    type: integer("long", { min: 0 }),
    doc: "With compact: milliseconds that every record stays, whatever follows with its key.",
  }),
  "max.compaction.lag.ms": define("log.cleaner.max.compaction.lag.ms", forever, {
    type: integer("long", { min: 1 }),
    doc: "With compact: milliseconds after which a partition is cleaned, however little there is.",
  }),
  "delete.retention.ms": define("log.cleaner.delete.retention.ms", `${24 * hourMs}`, {
    type: integer("long", { min: 0 }),
    doc:
      "With compact: the minimum time in milliseconds that a tombstone stays after every replica " +
      "has compacted past it. A consumer that read the old value has this long to reach it.",
  }),
  "flush.messages": define("log.flush.interval.messages", forever, {
    type: integer("long", { min: 1 }),
    doc: "Any limit syncs every acknowledged batch, even with sordini.durability=page-cache.",
  }),
  "flush.ms": define("log.flush.interval.ms", forever, {
    type: integer("long", { min: 0 }),
    doc: "Any limit syncs every acknowledged batch, even with sordini.durability=page-cache.",
  }),
  "sordini.durability": define("sordini.log.durability", "fsync", {
    type: oneOf<"fsync" | "page-cache">(["fsync", "page-cache"]),
    doc: "What acks=all waits for: synced on every in-sync replica, or held by their systems.",
  }),
} as const;

/** Kafka's other names: accepted, checked, described and kept, without an effect. */
export const acceptedConfigs: Readonly<Record<string, TopicConfigDefinition>> = {
  "segment.jitter.ms": accept("log.roll.jitter.ms", "0", integer("long", { min: 0 })),
  "segment.index.bytes": accept("log.index.size.max.bytes", "10485760", integer("int", { min: 4 })),
  "file.delete.delay.ms": accept(
    "log.segment.delete.delay.ms",
    "60000",
    integer("long", { min: 0 }),
  ),
  "compression.lz4.level": accept(
    "compression.lz4.level",
    "9",
    integer("int", { min: 1, max: 17 }),
  ),
  preallocate: accept("log.preallocate", "false", boolean()),
  "message.downconversion.enable": accept("log.message.downconversion.enable", "true", boolean()),
  "remote.storage.enable": accept("remote.log.storage.enable", "false", alwaysFalse()),
  "remote.log.copy.disable": accept("remote.log.copy.disable", "false", boolean()),
  "remote.log.delete.on.disable": accept("remote.log.delete.on.disable", "false", boolean()),
  "local.retention.ms": accept("log.local.retention.ms", "-2", integer("long", { min: -2 })),
  "local.retention.bytes": accept("log.local.retention.bytes", "-2", integer("long", { min: -2 })),
  "leader.replication.throttled.replicas": accept(
    "leader.replication.throttled.replicas",
    "",
    throttledReplicas(),
  ),
  "follower.replication.throttled.replicas": accept(
    "follower.replication.throttled.replicas",
    "",
    throttledReplicas(),
  ),
};

/** By topic key, in order of name. */
export const topicConfigs: ReadonlyMap<string, TopicConfigDefinition> = inOrderOfName({
  ...effectiveConfigs,
  ...acceptedConfigs,
});

function inOrderOfName(
  table: Readonly<Record<string, TopicConfigDefinition>>,
): ReadonlyMap<string, TopicConfigDefinition> {
  const names = Object.keys(table).sort();
  return new Map(names.map((name) => [name, table[name] as TopicConfigDefinition]));
}

function define<T>(
  brokerKey: string,
  defaultValue: string,
  rest: Pick<TopicConfigDefinition<T>, "type" | "brokerType" | "isForCluster" | "doc">,
): TopicConfigDefinition<T> {
  return { brokerKey, defaultValue, ...rest };
}

function accept(
  brokerKey: string,
  defaultValue: string,
  type: ConfigType<unknown>,
): TopicConfigDefinition {
  return { brokerKey, defaultValue, type, doc: notNeeded };
}
