/** Describes one backup in the object store. */
export interface BackupSummary {
  /** The time in UTC and a random part, such as `20261229T032700123Z-5f3a9c01`. */
  readonly id: string;
  readonly clusterId: string;
  /** The backup has everything that was committed before this time, apart from its `problems`. */
  readonly createdAtMs: number;
  /** What the backup lacks, such as an offline partition. It is complete if there are none. */
  readonly problems: readonly string[];
  readonly topicCount: number;
  readonly groupCount: number;
  /** The size of its records, most of which it shares with other backups. */
  readonly bytes: number;
}

/** What the broker that runs the periodic backups knows about them. */
export interface BackupStatus {
  /** `sordini.backup.interval.ms`. */
  readonly intervalMs: number;
  readonly latest: BackupSummary | null;
  /** When the newest backup without problems was created, if one is known. */
  readonly completeAtMs: number | null;
  /** Why the last attempt has failed, or null if it has not. */
  readonly error: string | null;
}
