/** What one broker knows about the object store. It uploads the partitions that it leads. */
export interface ObjectStoreStatus {
  /** The store that the metadata records, or null if the cluster has not used one yet. */
  readonly url: string | null;
  /** Why the broker cannot use the store, upload to it or delete from it, or null. */
  readonly error: string | null;
  /** The lost records that cannot be uploaded again. One broker reports them for the cluster. */
  readonly losses?: { readonly partitionCount: number; readonly example: string };
  readonly partitionsBehind: number;
  /** The estimated size of the committed records that the store lacks. */
  readonly bytesBehind: number;
  /** The longest time for which a partition has been behind. Up to seven minutes is normal. */
  readonly behindMs: number;
  readonly backups: BackupProgress;
}

/** The state of the backups, which every broker knows from the metadata. */
export interface BackupProgress {
  /** `sordini.backup.interval.ms`. It is 0 if they are disabled. */
  readonly intervalMs: number;
  /** The age of the newest complete backup, or null if none is known. */
  readonly completeAgeMs: number | null;
  /** How many problems the newest backup has. */
  readonly problemCount: number;
  /** Why backups fail, or null. Only the broker that has attempted them knows it. */
  readonly error: string | null;
}

/** Where the records of a partition are, according to its leader. */
export interface StoredPartition {
  readonly partition: number;
  /** True if consumers read the records below `localStartOffset` from the store. */
  readonly tiered: boolean;
  readonly localStartOffset: number;
  readonly localBytes: number;
  /** The store has the offsets from here up to `remoteEndOffset`. Null before the first upload. */
  readonly remoteStartOffset: number | null;
  readonly remoteEndOffset: number | null;
  readonly remoteBytes: number;
}
