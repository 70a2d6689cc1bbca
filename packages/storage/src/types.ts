import type { Epoch, EpochHistory, Failure, Millis, Offset, TopicId } from "@sordini/base";
import type { AbortedTransaction } from "@sordini/model";
import type { BatchCounts, BatchHeader, HashSecret } from "@sordini/records";
import type { LogIntegrity, CleanedByAll } from "./integrity-types.ts";
import type { RecordSet } from "./record-set.ts";
import type { RetentionOptions } from "./retention-options.ts";
import type { QuarantineRequest } from "./quarantine-types.ts";

export type * from "./quarantine-types.ts";
export type * from "./record-set.ts";

// The broker's interface to storage: one LogDirectory per data directory, and one PartitionLog per
// replica. An append is synchronous and only queues the batches. The directory writes and syncs the
// queued appends of all its logs as one group, through a shared journal, and then reports progress.

/**
 * When a batch counts as durable. With `fsync` it must be synced. With `page-cache` it must only be
 * written to the operating system, as in Kafka, unless it starts a leader epoch or follows a gap.
 */
export type Durability = "fsync" | "page-cache";

/** The settings of one log, derived from its topic's configuration and the broker's defaults. */
export interface LogConfig {
  readonly segmentBytesMax: number;
  readonly segmentAgeMsMax: Millis;
  readonly indexIntervalBytes: number;
  readonly durability: Durability;
  /** For both retention limits, -1 means unlimited. */
  readonly retentionMs: Millis;
  /** The Unix time from which `retentionMs` counts for records with an earlier timestamp. */
  readonly retentionFromMs?: Millis | undefined;
  readonly retentionBytes: number;
  /** Null if the log is not compacted. */
  readonly compaction: CompactionConfig | null;
}

/** The settings of a log with `cleanup.policy=compact`. */
export interface CompactionConfig {
  /** `min.cleanable.dirty.ratio`: the dirty ratio above which the log is cleaned. */
  readonly dirtyRatioMin: number;
  /** `min.compaction.lag.ms`: how long a record stays, even if it has been superseded. */
  readonly minLagMs: Millis;
  /** `max.compaction.lag.ms`: the age at which a record is cleaned, whatever the dirty ratio. */
  readonly maxLagMs: Millis;
  /** A tombstone or marker stays this long after every replica has cleaned past it. */
  readonly deleteRetentionMs: Millis;
}

export interface LogId {
  readonly topicId: TopicId;
  readonly partition: number;
}

export interface ReadRequest {
  /**
   * The read starts with the batch that contains this offset, or with the next batch if it is in a
   * gap. The offset must be between logStart and logEnd.
   */
  readonly offset: Offset;
  /** A soft limit: the first batch is returned even if it is larger (KIP-74). */
  readonly bytesMax: number;
  /** If true, a first batch that is larger than `bytesMax` is not returned either. */
  readonly isStrict?: boolean;
  /** Only batches that start below this offset are returned. It is usually the high watermark. */
  readonly end: Offset;
}

/** Complete batches in offset order. They may share memory with the log, so do not modify them. */
export interface ReadResult {
  readonly recordSets: readonly Uint8Array[];
  readonly sizeBytes: number;
  /** The offset after the last returned batch, or the requested offset if there is none. */
  readonly nextOffset: Offset;
  /** Present if the next batch does not fit. A disk read can also end before its limit. */
  readonly isLimited?: true;
  /** Present if the index has supplied them. Use `countsOf`. */
  readonly counts?: BatchCounts | undefined;
}

/**
 * The log of one replica. Every method that returns a promise is a job of the log: deleting or
 * quarantining the log, or closing its directory, waits for the running jobs, and later ones reject
 * with LogClosedError. A corrupt log can be read, and jobs that would change it reject with
 * LogCorruptError (docs/design/storage.md#closing-a-log).
 */
export interface PartitionLog {
  readonly id: LogId;
  readonly config: LogConfig;
  /** The first offset on this disk, the local start. It never decreases (I43). */
  readonly logStart: Offset;
  /** The log end offset, which the next record gets. It includes queued appends. */
  readonly logEnd: Offset;
  /** The end of the records that were written to the operating system. */
  readonly writtenEnd: Offset;
  /** The end of the records that are durable under `config.durability`, as `acks=all` requires. */
  readonly durableEnd: Offset;
  /**
   * The highest offset that was passed to `noteCommitted`, unless a truncation has lowered it.
   * After a crash it is an earlier value, so later records may have been committed too.
   */
  readonly committedEnd: Offset;
  /** A leader epoch of this replica that has ended with no commit beyond `committedEnd`, or -1. */
  readonly endedEpoch: Epoch;
  /** It also has the epoch of the last deleted record, if this log once held that record. */
  readonly epochs: EpochHistory;
  readonly sizeBytes: number;
  /** The base offset of the segment that is being appended to. It rises with each roll. */
  readonly activeSegmentBase: Offset;
  /** False once the log is corrupt or closing, or its directory is offline (I26). */
  readonly online: boolean;
  /** True if `raiseLogStart` and `storeSnapshot` work. A full disk does not prevent them. */
  readonly acceptsDeletions: boolean;
  readonly integrity: LogIntegrity;

  /**
   * Estimates the size of the batches from `offset` to the log end, without any I/O. It assumes
   * that the records within the segment that holds `offset` have equal sizes.
   */
  sizeBytesFrom(offset: Offset): number;
  /**
   * Returns the last arrival in the segments that hold `range`, as a Unix time. It is `noArrivalMs`
   * if none was stored, and in the distant future while the clock is too suspect to date it.
   */
  arrivalOf(range: OffsetRange): Millis;
  /**
   * Queues batches for writing, and makes them readable immediately. The log must be online, and
   * the record set must start at the log end.
   */
  append(recordSet: RecordSet): void;
  /** Starts `epoch` at the log end. It becomes durable even if no record follows (B29). */
  beginEpoch(epoch: number): void;
  /**
   * Reads batches, synchronously if they are in the tail cache and otherwise from the segment
   * files. A file read waits for a running truncation, and is empty if that removes `offset`.
   * Rejects with FileError, or with LogCorruptError until `integrity` has repaired the segment.
   */
  read(request: ReadRequest): ReadResult | Promise<ReadResult>;
  /**
   * Returns the first record at or after `timestampMs` that is below `end` (by default the log
   * end), or null if there is none. For an unreadable batch it returns the first offset and the
   * header's timestamp. Fails with THROTTLING_QUOTA_EXCEEDED if too many lookups are in flight.
   */
  offsetForTimestamp(
    timestampMs: Millis,
    below?: { readonly end: Offset },
  ): Promise<TimedOffset | null | Failure>;
  /** Like `offsetForTimestamp`, but returns the record with the largest timestamp. */
  offsetOfLargestTimestamp(below: { readonly end: Offset }): Promise<TimedOffset | null | Failure>;
  /** Records the replica's high watermark. It is stored in the background. */
  noteCommitted(highWatermark: Offset): void;
  /** Records a leader's last high watermark, and sets `endedEpoch`. A clean shutdown stores it. */
  endEpoch(last: { readonly epoch: Epoch; readonly highWatermark: Offset }): void;
  /**
   * Durably copies the end of the log into the directory's quarantine, and returns the path of the
   * copy. The caller must not append until it resolves. Rejects with FileError. If the copy does
   * not fit on the disk, the log stays online.
   */
  quarantineRecords(request: QuarantineRequest): Promise<string>;
  /**
   * Durably removes the records at or after `offset`, including the whole batch that contains it.
   * If the log start has passed `offset` by then, the log becomes empty. It first stops the cleaner
   * and waits for running reads. The caller must not append until it resolves. Rejects with
   * LogCorruptError or FileError. If no snapshot would remain, `rewind` makes one at the log start.
   */
  truncateTo(offset: Offset, rewind?: SnapshotRewind): Promise<void>;
  /**
   * Removes all records and restarts the log at `offset`, for a follower that has fallen behind its
   * leader's log start. The leader's `snapshot` becomes valid once the log has caught up with it.
   * The caller must not append until it resolves.
   */
  truncateFullyAndStartAt(offset: Offset, snapshot?: LogSnapshot | null): Promise<void>;
  /** Raises logStart, and removes the segments below it once no read is using them. */
  raiseLogStart(offset: Offset): Promise<void>;
  /**
   * Returns the log start that retention allows, which is at most `highWatermark` (I43). If the
   * active segment has expired, it is rolled. The caller then passes the result to `raiseLogStart`.
   */
  sealExpired(highWatermark: Offset, options?: RetentionOptions): Offset;
  /** Lists the segments that retention would delete, oldest first. */
  expiredSegments(options: RetentionOptions): readonly ExpiredSegment[];
  reconfigure(config: LogConfig): void;
  /**
   * Below this offset, the cleaner has kept only the latest committed record of each key, and no
   * data batch is transactional.
   */
  readonly cleanedEnd: Offset;
  readonly cleanedByAll: CleanedByAll;
  /** The tombstones that the latest pass kept; null if no pass has ended since the log opened. */
  readonly tombstones: TombstoneSummary | null;
  /** Rolls the active segment if it has records below `offset`, so that they can be cleaned. */
  sealBelow(offset: Offset): void;
  /** Seals an active segment with records that exceeds `max.compaction.lag.ms` or `bytesMax`. */
  sealOverdue(bytesMax: number): void;
  /**
   * Returns the range that a pass would clean below `lastStable`. Returns null if the log cannot
   * be cleaned now, or if nothing is dirty and the pass is not forced.
   */
  dirtyPart(lastStable: Offset, options?: CleaningScope): DirtyPart | null;
  /**
   * Runs one compaction pass below `lastStable`, concurrently with appends and reads. Only one
   * pass runs at a time, and a truncation or a close stops it. Returns null if it was stopped or
   * had nothing to do. Rejects with FileError or LogCorruptError. A full disk leaves the log
   * intact.
   */
  clean(options: CleaningOptions): Promise<CleaningReport | null>;
  /**
   * Stores state that the caller has derived from the records below `end`, and waits until both it
   * and the records are durable. It stores nothing if the log was truncated below `end`. It takes
   * one chunk of `content` per event-loop tick. Rejects with FileError or DirectoryOfflineError.
   */
  storeSnapshot(end: Offset, content: Iterable<Uint8Array>): Promise<void>;
  /**
   * Returns the latest snapshot that matches the log, or null if the caller must replay the whole
   * log. An empty one at offset 0 stands in for unreadable ones. With `ahead`, the snapshot may end
   * beyond the log end. Rejects with FileError.
   */
  loadSnapshot(options?: { readonly ahead: boolean }): Promise<LogSnapshot | null>;
  readonly aborted: StoredAborts;
}

/** A segment whose file is removed once the log starts at `end`. */
export interface ExpiredSegment {
  readonly end: Offset;
  readonly sizeBytes: number;
}

/** The aborted transactions that a log keeps on disk (docs/design/transactions.md#reading). */
export interface StoredAborts {
  /**
   * Stores all aborted transactions that overlap `range`, which must be durable and have no open
   * transaction. A failed write takes the directory offline. Rejects if a file cannot be read.
   */
  store(range: OffsetRange, aborted: readonly AbortedTransaction[]): Promise<void>;
  /**
   * Returns a lookup for batches that are read after this call. Every transaction that begins below
   * `decidedEnd` must have its marker in the log, and only those offsets may be looked up.
   */
  lookup(decidedEnd: Offset): AbortedLookup;
}

/**
 * Finds at least the aborted transactions that have a batch in `range`, by scanning the log where
 * they are not stored. Resolves to null if those batches may have been deleted, compacted or
 * truncated since the lookup was created, so that they must be read again. Rejects like `read`.
 */
export type AbortedLookup = (range: OffsetRange) => Promise<readonly AbortedTransaction[] | null>;

/** The range of a log that is ready to be cleaned. */
export interface DirtyPart {
  /** The uncleaned offsets are those from `from` up to, but excluding, `to`. */
  readonly from: Offset;
  readonly to: Offset;
  readonly dirtyBytes: number;
  /** The size of the cleaned segments, which a pass reads again. */
  readonly cleanBytes: number;
  /** True if the oldest uncleaned record has exceeded `max.compaction.lag.ms`. */
  readonly isOverdue: boolean;
}

/** The tombstones in the cleaned part of a log. Transaction markers count as tombstones. */
export interface TombstoneSummary {
  /**
   * The end offsets of the first and last batches whose tombstones could not start to expire,
   * because they were beyond `tombstoneRemovalEnd`.
   */
  readonly held: { readonly firstEnd: Offset; readonly lastEnd: Offset } | null;
  /** The earliest delete horizon of the other tombstones, on the wall clock. */
  readonly expiresAtMs: Millis | null;
}

/** The options that decide which range a compaction pass cleans. */
export interface CleaningScope {
  /** If true, the pass runs even if nothing is dirty, to expire tombstones. */
  readonly isForced?: boolean;
  /** If set, the pass ignores `min.compaction.lag.ms` and all records from this offset on. */
  readonly repairEnd?: Offset | undefined;
}

export interface CleaningOptions extends CleaningScope {
  /** The last stable offset. Every batch below it is replicated, and its transaction has ended. */
  readonly lastStable: Offset;
  /** Tells whether a transactional data batch below `lastStable` was aborted or committed. */
  readonly isAborted: (header: BatchHeader) => boolean;
  /** Prepares `isAborted` for the batches of a read at `offset`. False stops the pass. */
  readonly loadAborted?: (offset: Offset, read: ReadResult) => boolean | Promise<boolean>;
  readonly producers: RetainedProducers;
  /** Every replica has cleaned below this offset. Only tombstones and markers below it expire. */
  readonly tombstoneRemovalEnd: Offset;
  /** The memory limit of the key map. */
  readonly mapBytesMax: number;
  /** The secret for hashing keys. It must be random, and new for each pass. */
  readonly secret: HashSecret;
  /** Resolves to true once `bytes` more may be read or written, or to false to stop the pass. */
  readonly pace: (bytes: number) => Promise<boolean>;
}

/** The idempotent producers of a log that have not expired. */
export interface RetainedProducers {
  /** False for an expired producer. The cleaner removes its id from the batches that remain. */
  has(producerId: number): boolean;
  /**
   * True for the last five data batches of a producer, whose headers remain even without records,
   * and for a marker that is its last batch.
   */
  needsBatch(header: BatchHeader): boolean;
}

export interface CleaningReport {
  /** The log is now compacted below this offset. */
  readonly end: Offset;
  readonly readBytes: number;
  readonly writtenBytes: number;
  /** By how much the pass has shrunk the log. */
  readonly removedBytes: number;
  readonly keyCount: number;
  readonly mapBytes: number;
  readonly tombstones: TombstoneSummary;
}

/** State that was derived from all records of a log below `end`. */
export interface LogSnapshot {
  readonly end: Offset;
  /** The leader epoch of the last record below `end`. */
  readonly epoch: Epoch;
  readonly content: Uint8Array;
}

/** Returns the content of `snapshot` without the effects of the records at or after `end`. */
export type SnapshotRewind = (snapshot: LogSnapshot, end: Offset) => Promise<Iterable<Uint8Array>>;

export interface TimedOffset {
  readonly offset: Offset;
  readonly timestampMs: Millis;
}

/** The offsets from `from` up to, but excluding, `to`. */
export interface OffsetRange {
  readonly from: Offset;
  readonly to: Offset;
}
