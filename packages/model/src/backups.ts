import type { ShareProgress } from "./share-groups.ts";

/** Describes one backup in the object store. */
export interface BackupSummary {
  /** `createdAtMs` and a random part, such as `1798514820123-5f3a9c01`. */
  readonly id: string;
  readonly clusterId: string;
  /** The backup has everything that was committed before this time, apart from its `problems`. */
  readonly createdAtMs: number;
  /** The value of `sordini.backup.retention.ms` when the backup was created. */
  readonly retentionMs?: number | undefined;
  /** True if it has only the topics that were about to be deleted. */
  readonly isPartial?: boolean | undefined;
  /** What the backup lacks, such as an offline partition. It is complete if there are none. */
  readonly problems: readonly string[];
  readonly topicCount: number;
  readonly groupCount: number;
  /** The size of its records, most of which it shares with other backups. */
  readonly bytes: number;
}

/** The topic setting that closes a topic during its restore, and keeps a mirror read-only. */
export const restorePendingKey = "sordini.restore.pending";
/**
 * The topic setting that names the origin of a restored topic, as `<backup id>/<topic id>`. It ends
 * with `/single` if the topic was restored alone. A mirror has a `MirrorMark` instead.
 */
export const restoreSourceKey = "sordini.restore.source";
/** The topic setting with the Unix time in milliseconds at which a restored topic opened. */
export const restoreTimeKey = "sordini.restore.time.ms";
/** The offsets that one RestoreRecords request may cover. A segment's index counts in 32 bits. */
export const restoredOffsetsMax = 1_000_000_000;

interface PartitionId {
  readonly topicId: string;
  readonly partition: number;
}

/** The positions of a consumer group or a share group. */
export interface GroupBackup {
  readonly groupId: string;
  readonly offsets: readonly (PartitionId & { offset: number; metadata: string })[];
  readonly shares: readonly ShareBackup[];
  /** If true, an offset is stored only if a member of the group subscribes to its topic. */
  readonly onlyIfSubscribed?: boolean;
}

export interface ShareBackup extends PartitionId {
  readonly progress: Omit<ShareProgress, "lastEpoch">;
  /** The content is hexadecimal. */
  readonly pages: readonly { readonly index: number; readonly content: string }[];
}

/** The SCRAM credentials of a user, with their bytes in hexadecimal. */
export interface UserBackup {
  readonly user: string;
  readonly credentials: readonly {
    readonly mechanism: string;
    readonly salt: string;
    readonly iterations: number;
    readonly storedKey: string;
    readonly serverKey: string;
    readonly isSuperseded?: boolean | undefined;
  }[];
}

/** Batches to restore into one partition. RestoreRecords in `wire` describes the fields. */
export interface RestoredRecords extends PartitionId {
  readonly logStart: number;
  readonly batches: Uint8Array;
}

/** A scheduled record or a remembered id. AlterSchedule in `wire` describes the fields. */
export interface RestoredJob {
  readonly id: string;
  readonly action: "schedule" | "remember";
  readonly deduplicateMs?: number;
  readonly cron?: string;
  readonly timeZone?: string;
  readonly atMs: number;
  readonly partition: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | null }[];
}
