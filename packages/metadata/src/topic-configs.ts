import type { Millis, MinInsyncSetting, NodeId } from "@sordini/base";
import type { CleanupPolicy } from "@sordini/configs";
import { isMirrorMark, restorePendingKey, restoreSourceKey, restoreTimeKey } from "@sordini/model";
import {
  type ConfigDefaults,
  isTopicConfigSet,
  minInsyncSetting,
  type TopicConfigKey,
  topicConfigValue,
} from "./effective-configs.ts";
import { compactionDeadlineMs } from "./compaction-deadline.ts";
import { configsOf, type Image } from "./image.ts";
import { isInternalTopic } from "./topic-names.ts";

/** The effective settings of a topic. A retention value of -1 means no limit. */
export interface TopicConfig {
  readonly cleanupPolicy: CleanupPolicy;
  readonly dirtyRatioMin: number;
  readonly compactionLagMsMin: Millis;
  readonly compactionLagMsMax: Millis;
  readonly deleteRetentionMs: Millis;
  readonly retentionMs: Millis;
  /** How much longer records stay while the disks have space. It is 0 for a chosen retention. */
  readonly surplusMs: Millis;
  readonly retentionBytes: number;
  /** The Unix time from which `retentionMs` counts for records with an earlier timestamp. */
  readonly retentionFromMs?: Millis;
  /** The limits for the local disk. It is present if the topic has `remote.storage.enable`. */
  readonly localRetention?: { readonly retentionMs: Millis; readonly retentionBytes: number };
  readonly segmentBytes: number;
  readonly segmentMs: Millis;
  readonly isImporting: boolean;
  readonly isMirrored: boolean;
  readonly maxMessageBytes: number;
  readonly decompressedRecordBytesMax: number;
  /** The codec for stored batches. The leader recompresses batches that use another codec. */
  readonly compression: "producer" | "uncompressed" | "gzip" | "snappy" | "lz4" | "zstd";
  /** The level for that codec, or null if the codec has no levels. */
  readonly compressionLevel: number | null;
  readonly timestampType: "CreateTime" | "LogAppendTime";
  readonly timestampBeforeMsMax: Millis;
  readonly timestampAfterMsMax: Millis;
  readonly minInsyncReplicas: MinInsyncSetting;
  readonly indexIntervalBytes: number;
  readonly uncleanLeaderElection: boolean;
  readonly durability: "fsync" | "page-cache";
}

/** The default retention keeps records for seven days for certain, and for up to 37 (I113). */
const defaultSurplusMs = 30 * 86_400_000;

/** Returns the effective settings of a topic. An unknown topic gets the defaults. */
export function topicConfig(image: Image, topic: string, defaults: ConfigDefaults): TopicConfig {
  const value = <K extends TopicConfigKey>(key: K) =>
    topicConfigValue(image, { topic, key }, defaults);
  const compression = value("compression.type");
  const hasLevel = compression === "gzip" || compression === "zstd";
  // Syncing every batch satisfies any flush limit.
  const hasFlushLimit =
    Math.min(value("flush.messages"), value("flush.ms")) < Number.MAX_SAFE_INTEGER;
  const restoredAt = configsOf(image, { type: "topic", name: topic }).get(restoreTimeKey);
  const hasSurplus = keepsSurplus(image, topic, defaults);
  // Total retention applies to the disk too, so -2 needs no limit of its own. Only the surplus does
  // not stay there.
  const localLimit = (key: "local.retention.ms" | "local.retention.bytes", unset: number) => {
    if (value("remote.log.copy.disable")) return -1;
    return value(key) < 0 ? unset : value(key);
  };
  const config: TopicConfig = {
    cleanupPolicy: value("cleanup.policy"),
    dirtyRatioMin: value("min.cleanable.dirty.ratio"),
    compactionLagMsMin: value("min.compaction.lag.ms"),
    compactionLagMsMax: compactionDeadlineMs(image, topic, defaults),
    deleteRetentionMs: value("delete.retention.ms"),
    retentionMs: value("retention.ms"),
    surplusMs: hasSurplus ? defaultSurplusMs : 0,
    retentionBytes: value("retention.bytes"),
    ...(restoredAt !== undefined && { retentionFromMs: Number(restoredAt) }),
    ...(value("remote.storage.enable") && {
      localRetention: {
        retentionMs: localLimit("local.retention.ms", hasSurplus ? value("retention.ms") : -1),
        retentionBytes: localLimit("local.retention.bytes", -1),
      },
    }),
    segmentBytes: value("segment.bytes"),
    segmentMs: value("segment.ms"),
    isImporting: isImporting(image, topic),
    isMirrored: isMirrored(image, topic),
    maxMessageBytes: value("max.message.bytes"),
    decompressedRecordBytesMax: value("max.decompressed.message.bytes"),
    compression,
    compressionLevel: hasLevel ? value(`compression.${compression}.level`) : null,
    timestampType: value("message.timestamp.type"),
    timestampBeforeMsMax: value("message.timestamp.before.max.ms"),
    timestampAfterMsMax: value("message.timestamp.after.max.ms"),
    minInsyncReplicas: minInsyncSetting(image, topic, defaults),
    indexIntervalBytes: value("index.interval.bytes"),
    uncleanLeaderElection: value("unclean.leader.election.enable"),
    durability: hasFlushLimit ? "fsync" : value("sordini.durability"),
  };
  // A mirror follows the log start of its source instead.
  if (config.isMirrored) return { ...config, retentionMs: -1, retentionBytes: -1 };
  if (!config.isImporting) return config;
  // Retention begins when the topic opens.
  const unlimited = { ...config, retentionMs: -1, retentionBytes: -1 };
  if (config.localRetention === undefined || value("remote.log.copy.disable")) return unlimited;
  // A tiered topic arrives much faster than it was written, and may be larger than the disks.
  return { ...unlimited, localRetention: { retentionMs: -1, retentionBytes: 0 } };
}

/** Returns whether a broker with these defaults gives the topic the default retention. */
function keepsSurplus(image: Image, topic: string, defaults: ConfigDefaults): boolean {
  return (
    writerOf(image, topic) === "clients" &&
    topicConfigValue(image, { topic, key: "cleanup.policy" }, defaults).includes("delete") &&
    !isTopicConfigSet(image, { topic, key: "retention.ms" }, defaults)
  );
}

/**
 * Returns the age at which a broker's records of a topic become surplus, or null if it keeps none.
 * A follower needs its leader's value, and their files may differ.
 */
export function surplusAgeMs(image: Image, topic: string, brokerId: NodeId): Millis | null {
  const settings = image.brokers.get(brokerId)?.replicaDefaults?.settings ?? [];
  const staticConfigs = new Map(settings.map(({ key, value }) => [key, value]));
  const defaults = { brokerId, staticConfigs };
  if (!keepsSurplus(image, topic, defaults)) return null;
  return topicConfigValue(image, { topic, key: "retention.ms" }, defaults);
}

/** Returns whether a restore is filling the topic, which clients cannot use until it has ended. */
export function isImporting(image: Image, name: string): boolean {
  return writerOf(image, name) === "restore";
}

/** Returns whether the topic is a mirror, which clients can only read until it is promoted. */
export function isMirrored(image: Image, name: string): boolean {
  return writerOf(image, name) === "mirror";
}

function writerOf(image: Image, name: string): "clients" | "restore" | "mirror" {
  const configs = configsOf(image, { type: "topic", name });
  if (configs.get(restorePendingKey) !== "true" || isInternalTopic(name)) return "clients";
  return isMirrorMark(configs.get(restoreSourceKey)) ? "mirror" : "restore";
}
