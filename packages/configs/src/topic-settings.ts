import { recordBatchBytesMax } from "@sordini/base";
import type { ConfigResource } from "@sordini/model";
import {
  alwaysFalse,
  boolean,
  limitOrUnlimited,
  clamped,
  cleanupPolicy,
  type ConfigType,
  double,
  gzipLevel,
  integer,
  oneOf,
  throttledReplicas,
} from "./config-types.ts";
import { type IgnoredImpact, reportedUnless } from "./ignored-impact.ts";

// All topic settings. They have Kafka's names and defaults, and Sordini's own start with
// `sordini.`. The first argument of `define` is the broker setting that supplies the default for
// all topics.

export interface TopicConfigDefinition<T = unknown> {
  readonly brokerKey: string;
  readonly defaultValue: string;
  readonly type: ConfigType<T>;
  /** The type of the broker setting, if Kafka validates it differently from the topic setting. */
  readonly brokerType?: ConfigType<T>;
  /** True if the controller uses the setting, so its default cannot differ between brokers. */
  readonly isClusterWide?: boolean;
  /** The description for the documentation and for DescribeConfigs. */
  readonly doc: string;
  /** Set if the setting is accepted for compatibility with Kafka and has no effect. */
  readonly ignored?: IgnoredImpact | undefined;
}

/** The kinds of resources that have configs. Cluster configs are the defaults for all brokers. */
export type ConfigResourceType = ConfigResource["type"];

const hourMs = 3_600_000;
const forever = "9223372036854775807";
const noEffectDoc = "Accepted and stored; it has no effect.";

/**
 * The topic settings that have an effect. `TopicConfig` in packages/metadata is built from them.
 */
export const effectiveConfigs = {
  "cleanup.policy": define("log.cleanup.policy", "delete", {
    type: cleanupPolicy(),
    doc:
      "`delete` removes old segments according to the retention settings. `compact` keeps the " +
      "latest record for each key. With both, the log is compacted and old segments are also " +
      "removed. An empty list keeps all records.",
  }),
  "retention.ms": define("log.retention.ms", `${168 * hourMs}`, {
    type: integer("long", { min: -1 }),
    brokerType: limitOrUnlimited(integer("long", { min: 1 })),
    doc:
      "How long records are retained. A record's age counts from its arrival, or from its " +
      "timestamp if that is later. -1 means no time limit. Unless it is set at some level, " +
      "records stay for 7 to 37 days: those older than seven go while a disk is over 70% full.",
  }),
  "retention.bytes": define("log.retention.bytes", "-1", {
    type: limitOrUnlimited(integer("long", { min: 0 })),
    doc: "The size of a partition above which its oldest segments are deleted. -1 means no limit.",
  }),
  "segment.bytes": define("log.segment.bytes", "1073741824", {
    type: integer("int", { min: 1_048_576 }),
    doc:
      "The size at which the log rolls to a new segment file. " +
      "A broker rolls earlier, at 1/256 of its disk (at least 8 MiB), if that is less.",
  }),
  "segment.ms": define("log.roll.ms", `${168 * hourMs}`, {
    type: integer("long", { min: 1 }),
    doc:
      "The time after which the log rolls to a new segment even if the current one is not full, " +
      "so that its records can be deleted or compacted.",
  }),
  "max.message.bytes": define("message.max.bytes", "1048588", {
    type: clamped(integer("int", { min: 0 }), { max: recordBatchBytesMax }),
    doc: "The maximum size of a record batch, after compression.",
  }),
  "max.decompressed.message.bytes": define("max.decompressed.message.bytes", "2147483639", {
    type: integer("int", { min: 1, max: 2_147_483_639 }),
    doc: "The maximum size of one record of a compressed batch, after decompression.",
  }),
  "min.insync.replicas": define("min.insync.replicas", "1", {
    type: integer("int", { min: 1 }),
    doc:
      "The minimum number of in-sync replicas for a write with acks=all to succeed. A partition " +
      "with fewer replicas than this needs all of them in sync. Unless it is set at some level, " +
      "it is 2 for a partition with three or more replicas.",
  }),
  "index.interval.bytes": define("log.index.interval.bytes", "4096", {
    type: integer("int", { min: 0 }),
    doc: "The log bytes between the first entries of a segment's index. It grows to 64 KiB.",
  }),
  "unclean.leader.election.enable": define("unclean.leader.election.enable", "false", {
    isClusterWide: true,
    type: boolean(),
    doc:
      "Whether a replica outside the ISR may become the leader when no ISR member is available. " +
      "This can lose acknowledged records.",
  }),
  "compression.type": define("compression.type", "producer", {
    type: oneOf(["producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"]),
    doc:
      "The compression codec for stored batches. `producer` keeps the producer's codec. With any " +
      "other value, the leader recompresses batches that use a different codec, which costs CPU.",
  }),
  "compression.gzip.level": define("compression.gzip.level", "-1", {
    type: gzipLevel(),
    doc: "The level for compression.type=gzip, from 1 to 9. -1 selects zlib's default.",
  }),
  "compression.zstd.level": define("compression.zstd.level", "3", {
    type: integer("int", { min: -131_072, max: 22 }),
    doc: "The level for compression.type=zstd. Levels above 3 are much slower.",
  }),
  "message.timestamp.type": define("log.message.timestamp.type", "CreateTime", {
    type: oneOf(["CreateTime", "LogAppendTime"]),
    doc: "Whether a record's timestamp is set by the producer, or by the leader on append.",
  }),
  "message.timestamp.before.max.ms": define("log.message.timestamp.before.max.ms", forever, {
    type: integer("long", { min: 0 }),
    doc: "How far a record's timestamp may be behind the broker's clock before it is rejected.",
  }),
  "message.timestamp.after.max.ms": define("log.message.timestamp.after.max.ms", `${hourMs}`, {
    type: integer("long", { min: 0 }),
    doc: "How far a record's timestamp may be ahead of the broker's clock before it is rejected.",
  }),
  "min.cleanable.dirty.ratio": define("log.cleaner.min.cleanable.ratio", "0.5", {
    type: double({ min: 0, max: 1 }),
    doc: "The fraction of a compacted log that must be uncompacted before the cleaner runs.",
  }),
  "min.compaction.lag.ms": define("log.cleaner.min.compaction.lag.ms", "0", {
    type: integer("long", { min: 0 }),
    doc: "The minimum time for which a record is not removed by compaction.",
  }),
  "max.compaction.lag.ms": define("log.cleaner.max.compaction.lag.ms", `${168 * hourMs}`, {
    type: integer("long", { min: 1 }),
    doc:
      "The time after which a log is compacted even if it is below min.cleanable.dirty.ratio. " +
      "The default, which is unlimited in Kafka, counts from the end of min.compaction.lag.ms.",
  }),
  "delete.retention.ms": define("log.cleaner.delete.retention.ms", `${24 * hourMs}`, {
    type: integer("long", { min: 0 }),
    doc:
      "The minimum time for which a tombstone is retained after every replica has compacted past " +
      "it. A consumer that has read the old value must reach the tombstone within this time. " +
      "For internal topics, such as __consumer_offsets, the default is one hour.",
  }),
  "flush.messages": define("log.flush.interval.messages", forever, {
    type: integer("long", { min: 1 }),
    doc: "If set, every batch is synced before it is acknowledged, whatever sordini.durability is.",
  }),
  "flush.ms": define("log.flush.interval.ms", forever, {
    type: integer("long", { min: 0 }),
    brokerType: clamped(integer("long"), { min: 0 }),
    doc: "If set, every batch is synced before it is acknowledged, whatever sordini.durability is.",
  }),
  "leader.replication.throttled.replicas": define("leader.replication.throttled.replicas", "", {
    type: throttledReplicas(),
    doc:
      "The replicas that, as leaders, send to followers outside the ISR no faster than " +
      "leader.replication.throttled.rate. A reassignment is throttled without this setting.",
  }),
  "follower.replication.throttled.replicas": define("follower.replication.throttled.replicas", "", {
    type: throttledReplicas(),
    doc:
      "The replicas that, while outside the ISR, receive no faster than " +
      "follower.replication.throttled.rate. A reassignment is throttled without this setting.",
  }),
  "remote.storage.enable": define("remote.log.storage.enable", "false", {
    type: boolean(),
    brokerType: alwaysFalse(),
    doc:
      "Whether records may leave the brokers' disks once they are in the object store, from " +
      "which consumers then read them. It can be enabled only per topic.",
  }),
  "local.retention.ms": define("log.local.retention.ms", "-2", {
    type: integer("long", { min: -2 }),
    doc: "How long a tiered topic keeps uploaded records on disk. -2 means retention.ms.",
  }),
  "local.retention.bytes": define("log.local.retention.bytes", "-2", {
    type: integer("long", { min: -2 }),
    doc:
      "The size on disk above which a tiered partition deletes its oldest uploaded segments. " +
      "-2 means retention.bytes.",
  }),
  "remote.log.copy.disable": define("remote.log.copy.disable", "false", {
    type: boolean(),
    doc:
      "Keeps a tiered topic's new records on disk, while its remote records stay readable until " +
      "they expire. Only backups still upload its records.",
  }),
  "remote.log.delete.on.disable": define("remote.log.delete.on.disable", "false", {
    type: boolean(),
    doc: "Allows remote.storage.enable=false, which deletes the records that are only remote.",
  }),
  "errors.deadletterqueue.group.enable": define("errors.deadletterqueue.group.enable", "false", {
    type: boolean(),
    doc:
      "Whether share groups may use this topic for dead letters. The brokers write them with " +
      "their own rights, so no ACL on the topic is checked.",
  }),
  "sordini.durability": define("sordini.log.durability", "fsync", {
    type: oneOf<"fsync" | "page-cache">(["fsync", "page-cache"]),
    doc:
      "When a write is acknowledged. With `fsync`, acks=all and acks=1 wait until every in-sync " +
      "replica has synced it to disk. With `page-cache`, as in Kafka, acks=all waits until each " +
      "has written it to the page cache, and acks=1 only until the leader has.",
  }),
} as const;

type IgnoredTopicConfig = TopicConfigDefinition & { readonly ignored: IgnoredImpact };

const copyLagAdvice = "uploads to the object store cannot be delayed";

/** Kafka's other topic settings. They are validated, stored and described, but have no effect. */
export const acceptedConfigs: Readonly<Record<string, IgnoredTopicConfig>> = {
  "segment.jitter.ms": accept("log.roll.jitter.ms", "0", {
    type: integer("long", { min: 0 }),
    ignored: "tuning",
  }),
  "segment.index.bytes": accept("log.index.size.max.bytes", "10485760", {
    type: integer("int", { min: 4 }),
    ignored: "tuning",
  }),
  "file.delete.delay.ms": accept("log.segment.delete.delay.ms", "60000", {
    type: integer("long", { min: 0 }),
    ignored: "tuning",
  }),
  "compression.lz4.level": accept("compression.lz4.level", "9", {
    type: integer("int", { min: 1, max: 17 }),
    ignored: "tuning",
  }),
  preallocate: accept("log.preallocate", "false", { type: boolean(), ignored: "tuning" }),
  "message.downconversion.enable": accept("log.message.downconversion.enable", "true", {
    type: boolean(),
    ignored: "unreachable",
  }),
  "remote.copy.lag.ms": accept("log.remote.copy.lag.ms", "0", {
    type: integer("long", { min: -1 }),
    ignored: reportedUnless("0", copyLagAdvice),
  }),
  "remote.copy.lag.bytes": accept("log.remote.copy.lag.bytes", "-1", {
    type: integer("long", { min: -1 }),
    ignored: { when: (value) => Number(value) > 0, advice: copyLagAdvice },
  }),
};

/** All topic settings by key, sorted by name. */
export const topicConfigs: ReadonlyMap<string, TopicConfigDefinition> = sortedByName({
  ...effectiveConfigs,
  ...acceptedConfigs,
});

function sortedByName(
  table: Readonly<Record<string, TopicConfigDefinition>>,
): ReadonlyMap<string, TopicConfigDefinition> {
  const names = Object.keys(table).sort();
  return new Map(names.map((name) => [name, table[name] as TopicConfigDefinition]));
}

function define<T>(
  brokerKey: string,
  defaultValue: string,
  rest: Pick<TopicConfigDefinition<T>, "type" | "brokerType" | "isClusterWide" | "doc">,
): TopicConfigDefinition<T> {
  return { brokerKey, defaultValue, ...rest };
}

function accept(
  brokerKey: string,
  defaultValue: string,
  rest: { readonly type: ConfigType<unknown>; readonly ignored: IgnoredImpact },
): IgnoredTopicConfig {
  return { brokerKey, defaultValue, ...rest, doc: noEffectDoc };
}
