// A backup is plain data, so that it can be restored into any cluster (docs/design/backup.md).

import * as v from "valibot";
import { quantity } from "./documents.ts";
import { extentSchema } from "./manifest.ts";
import { filePattern } from "./names.ts";

const text = v.string();
const settings = v.record(text, text);

/** A producer's transactional batches whose base offsets are at least `from` and below `to`. */
const omittedSchema = v.object({ producerId: quantity, from: quantity, to: quantity });

export const backupPartitionSchema = v.object({
  /** Null if nothing has been uploaded. It may end before or after `end`. */
  manifest: v.nullable(v.pipe(text, v.regex(filePattern))),
  logStart: quantity,
  /** The high watermark at the cut. The backup has the offsets from `logStart` to just below it. */
  end: quantity,
  bytes: quantity,
  /** The data objects from the end of the manifest to `end`. */
  tail: v.optional(v.array(extentSchema)),
  /** What a restore leaves out, besides the aborted transactions that the footers list. */
  omitted: v.optional(v.array(omittedSchema)),
});

const topicSchema = v.object({
  name: text,
  topicId: text,
  replicationFactor: quantity,
  isFactorAutomatic: v.optional(v.boolean()),
  /** The settings of the topic itself. */
  configs: settings,
  /** The inherited settings that decide which records the topic keeps. */
  inheritedConfigs: settings,
  /** The keys of `inheritedConfigs` that an operator had set. Older backups do not say. */
  chosenKeys: v.optional(v.array(text)),
  partitions: v.array(backupPartitionSchema),
});

const shareStateSchema = v.object({
  progress: v.object({
    start: quantity,
    next: quantity,
    counts: v.object({
      ready: v.pipe(v.number(), v.safeInteger()),
      active: quantity,
      retrying: quantity,
      deadLettering: quantity,
      dead: quantity,
      expired: quantity,
    }),
  }),
  /** The content is hexadecimal. */
  pages: v.array(v.object({ index: quantity, content: text })),
});

export const backupGroupSchema = v.object({
  groupId: text,
  offsets: v.array(
    v.object({ topicId: text, partition: quantity, offset: quantity, metadata: text }),
  ),
  shares: v.array(v.object({ topicId: text, partition: quantity, ...shareStateSchema.entries })),
});

const backupUserSchema = v.object({
  user: text,
  credentials: v.array(
    v.object({
      mechanism: text,
      salt: text,
      iterations: quantity,
      storedKey: text,
      serverKey: text,
      isSuperseded: v.optional(v.boolean()),
    }),
  ),
});

/** Something that a backup lacks, usually because a partition was offline. */
const gapSchema = v.object({
  /**
   * - `records`: a partition ends at an earlier upload, or a topic was still being restored.
   * - `groups`: the groups of one coordinator are missing.
   * - `transactions`: transactions may be incomplete in `topics` and `groups`.
   */
  kind: v.picklist(["records", "groups", "transactions"]),
  /** The sentence that `problems` has for this gap. */
  problem: text,
  /** The names of the topics whose records or scheduled jobs differ from the cut. */
  topics: v.array(text),
  /** The affected groups and transactional ids, as far as they are known. */
  groups: v.array(text),
  transactions: v.array(text),
});

const headerEntries = {
  id: text,
  clusterId: text,
  /** The backup has everything that was committed before this time, apart from its `problems`. */
  createdAtMs: quantity,
  /** The value of `sordini.backup.retention.ms` when the backup was created. */
  retentionMs: v.optional(v.number()),
  /** True if it has only the topics that were about to be deleted. */
  isPartial: v.optional(v.boolean()),
  /** What the backup lacks, as sentences. It is complete if there are none. */
  problems: v.array(text),
};

export const backupSchema = v.object({
  ...headerEntries,
  /** Differs between two backups if the cluster or its store was set back between them. */
  lineage: v.optional(text),
  /** Everything that no gap names is exactly as it was at the cut. */
  gaps: v.optional(v.array(gapSchema)),
  topics: v.array(topicSchema),
  groups: v.array(backupGroupSchema),
  /** The dynamic settings of the cluster and of groups. */
  configs: v.array(
    v.object({ type: v.picklist(["cluster", "group"]), name: text, values: settings }),
  ),
  users: v.array(backupUserSchema),
  acls: v.array(
    v.object({
      resourceType: text,
      resourceName: text,
      patternType: text,
      principal: text,
      host: text,
      operation: text,
      permission: text,
    }),
  ),
  quotas: v.array(
    v.object({
      entity: v.array(v.object({ type: text, name: v.nullable(text) })),
      values: v.record(text, v.number()),
    }),
  ),
});

/** The summary that completes a backup. It has only the first few problems. */
export const backupSummarySchema = v.object({
  ...headerEntries,
  topicCount: quantity,
  groupCount: quantity,
  bytes: quantity,
});

export type Backup = v.InferOutput<typeof backupSchema>;
export type BackupTopic = v.InferOutput<typeof topicSchema>;
export type BackupPartition = v.InferOutput<typeof backupPartitionSchema>;
export type BackupGap = v.InferOutput<typeof gapSchema>;

/** Returns true if a gap concerns the topic of this name. A missing group may have read any. */
export function affectsTopic({ kind, topics }: BackupGap, name: string): boolean {
  return kind === "groups" || topics.includes(name);
}
