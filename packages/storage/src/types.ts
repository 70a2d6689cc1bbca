import type {
  BrokerEpoch,
  ControllerAddress,
  Epoch,
  EpochHistory,
  Failure,
  Millis,
  Offset,
  TopicId,
} from "@sordini/base";
import type { HashSecret } from "@sordini/records";

// What the broker sees of the disk. One LogDirectory a data directory, one PartitionLog a replica.
// Appends are synchronous and only queue; the directory writes and syncs what has gathered as one
// group (design: group commit over one journal) and then reports progress.

/**
 * `fsync`: a batch counts once it is synced. `page-cache`: once the OS has it (Kafka's behaviour),
 * but for the first of a leader epoch or behind a gap, which is synced.
 */
export type Durability = "fsync" | "page-cache";

/** The per-replica settings, from topic configs over broker defaults. */
export interface LogConfig {
  readonly segmentBytesMax: number;
  readonly segmentAgeMsMax: Millis;
  readonly indexIntervalBytes: number;
  readonly durability: Durability;
  /** -1: keep for ever. */
  readonly retentionMs: Millis;
  readonly retentionBytes: number;
  /** Null: every record is kept until its segment goes. */
  readonly compaction: CompactionConfig | null;
}

/** How a log keeps the last value of each key (`cleanup.policy=compact`). */
export interface CompactionConfig {
  /** Share of what was not cleaned yet above which a log is worth it. */
  readonly dirtyRatioMin: number;
  /** A record stays so long at least, whatever follows on it. */
  readonly minLagMs: Millis;
  /** And is cleaned after so long, however little there is to gain. */
  readonly maxLagMs: Millis;
  /** A tombstone stays this long after every replica has cleaned past it. */
  readonly deleteRetentionMs: Millis;
}

export interface LogId {
  readonly topicId: TopicId;
  readonly partition: number;
}

/**
 * One record batch or several, whole, base offsets and leader epochs already stamped. Offsets
 * ascend, and there may be none between two batches, or between two records: compaction leaves such
 * holes, and replicas of a compacted log are given them.
 */
export interface AppendRun {
  readonly bytes: Uint8Array;
  /**
   * Where the log ended for whoever made the run (asserted): so nothing is missing, even if the
   * first batch begins later.
   */
  readonly baseOffset: Offset;
  /** Offset after the last record. */
  readonly nextOffset: Offset;
}

export interface ReadRequest {
  /**
   * Reading starts with the batch that contains this offset, or the next one where none does.
   * logStart <= offset <= logEnd.
   */
  readonly offset: Offset;
  /** Soft: the first batch comes whole even when it is larger (KIP-74). */
  readonly bytesMax: number;
  /** If true, a first batch that is larger than `bytesMax` is not returned either. */
  readonly isStrict?: boolean;
  /**
   * Batches whose base offset is at or above this one are not returned (high watermark, log end).
   */
  readonly end: Offset;
}

/** Whole batches, ascending; views into shared memory that the reader must not change. */
export interface ReadResult {
  readonly runs: readonly Uint8Array[];
  readonly sizeBytes: number;
  /** Offset after the last batch returned; equals the request's offset when nothing was found. */
  readonly nextOffset: Offset;
  /** Present if the next batch does not fit. A disk read can also end before its limit. */
  readonly isLimited?: true;
}

/**
 * The log of one replica. Every method that returns a promise is a job of the log: deleting or
 * quarantining the log, or closing its directory, waits for the running jobs, and later ones reject
 * with LogClosedError. A corrupt log can be read, and jobs that would change it reject with
 * LogDamagedError (docs/adr/0028).
 */
export interface PartitionLog {
  readonly id: LogId;
  readonly config: LogConfig;
  /** Smallest offset that can be read. Monotone (I43). */
  readonly logStart: Offset;
  /** Offset that the next record gets; includes what is only queued. */
  readonly logEnd: Offset;
  /** Below it everything was handed to the operating system: `acks=1` may be answered. */
  readonly writtenEnd: Offset;
  /** Below it everything is durable as `config.durability` defines it: counts for `acks=all`. */
  readonly durableEnd: Offset;
  readonly epochs: EpochHistory;
  readonly sizeBytes: number;
  /** The base offset of the segment that is being appended to. It rises with each roll. */
  readonly activeSegmentBase: Offset;
  /** False once the log is corrupt or closing, or its directory is offline (I26): no appends. */
  readonly online: boolean;

  /**
   * Queues `run`. It is readable from the in-memory tail at once. Asserts offset order and
   * `online`.
   */
  append(run: AppendRun): void;
  /**
   * Records that `epoch` begins at the log end; durable like an append, even if nothing follows
   * (B29).
   */
  beginEpoch(epoch: number): void;
  /**
   * From memory when the tail holds the offset (then synchronously), else from segment files. A
   * read from files waits for a running truncation, and is empty if that removes `offset`. Rejects
   * with LogDamagedError or FileError.
   */
  read(request: ReadRequest): ReadResult | Promise<ReadResult>;
  /**
   * The first record at or after `timestampMs` below `end` (else the log's end); null when there is
   * none. Of a batch that cannot be looked into, its first offset and its header's timestamp.
   * THROTTLING_QUOTA_EXCEEDED when too many batches are to be looked into.
   */
  offsetForTimestamp(
    timestampMs: Millis,
    below?: { readonly end: Offset },
  ): Promise<TimedOffset | null | Failure>;
  /** The same for the record of the largest timestamp. */
  offsetOfLargestTimestamp(below: { readonly end: Offset }): Promise<TimedOffset | null | Failure>;
  /**
   * Drops everything at or after `offset`, durably, before it resolves; a batch that `offset` lies
   * inside goes as a whole. Below the log start, which may rise before its turn comes, nothing is
   * left. It first stops the cleaner and waits for it and for running reads. No append until it
   * resolves (asserted). Rejects with LogDamagedError or FileError.
   */
  truncateTo(offset: Offset): Promise<void>;
  /**
   * Drops everything and starts an empty log at `offset` (follower fell behind the leader's start).
   * `snapshot` is of the log that it is to become, and counts once it is as long. No append until
   * it resolves (asserted).
   */
  truncateFullyAndStartAt(offset: Offset, snapshot?: LogSnapshot | null): Promise<void>;
  /** Raises logStart, and removes the segments below it once no read is using them. */
  raiseLogStart(offset: Offset): Promise<void>;
  /**
   * Where the log may start, since retention no longer keeps what is below: never above
   * `highWatermark` (I43). Nothing is appended any more to a segment that ends there.
   */
  sealExpired(highWatermark: Offset): Offset;
  reconfigure(config: LogConfig): void;
  /** Below it a cleaner has left only the last record of each key. */
  readonly cleanedEnd: Offset;
  /** The tombstones that the latest pass kept; null if no pass has ended since the log opened. */
  readonly tombstones: TombstoneSummary | null;
  /** Rolls the active segment if it has records below `offset`, so that they can be cleaned. */
  sealBelow(offset: Offset): void;
  /**
   * What a pass would clean below `highWatermark`. Null if the log cannot be cleaned now, or if
   * nothing is dirty and the pass is not forced.
   */
  dirtyPart(highWatermark: Offset, options?: Pick<CleaningOptions, "isForced">): DirtyPart | null;
  /**
   * Drops records that have a later one of the same key below `highWatermark`, while everything
   * else goes on. Offsets stay, and have holes. One pass runs at a time; a truncation or closing
   * the log stops it. Null: it was stopped, or there was nothing to do. Rejects with FileError or
   * LogDamagedError; a full disk leaves the log as it was.
   */
  clean(options: CleaningOptions): Promise<CleaningReport | null>;
  /**
   * Keeps what the caller made of all records below `end`, beside them, for a later `loadSnapshot`,
   * and waits until both are durable; of a log that was cut below it, nothing. `content` is asked
   * for its pieces one a turn of the event loop. Rejects with FileError or DirectoryOfflineError.
   */
  storeSnapshot(end: Offset, content: Iterable<Uint8Array>): Promise<void>;
  /**
   * The newest snapshot that fits the log as it is, or was when records below `end` were deleted;
   * null: all of it has to be read. With `ahead`, also one that the log is not as long as yet.
   * Rejects with FileError.
   */
  loadSnapshot(options?: { readonly ahead: boolean }): Promise<LogSnapshot | null>;
}

/** What a log would gain from a cleaner. */
export interface DirtyPart {
  /** Offsets whose keys may stand below as well. */
  readonly from: Offset;
  readonly to: Offset;
  readonly dirtyBytes: number;
  /** Of what was cleaned before, and would be read again. */
  readonly cleanBytes: number;
  /** Its oldest record has waited as long as one may (`max.compaction.lag.ms`). */
  readonly isOverdue: boolean;
}

/** The tombstones in the cleaned part of a log. */
export interface TombstoneSummary {
  /** The end offsets of the first and last batch whose tombstones were beyond the removal end. */
  readonly held: { readonly firstEnd: Offset; readonly lastEnd: Offset } | null;
  /** The earliest delete horizon of the other tombstones, on the wall clock. */
  readonly expiresAtMs: Millis | null;
}

export interface CleaningOptions {
  readonly highWatermark: Offset;
  readonly producers: RetainedProducers;
  /** Every replica has cleaned below this offset. Only tombstones below it can expire. */
  readonly tombstoneRemovalEnd: Offset;
  /** If true, the pass runs even if nothing is dirty, to expire tombstones. */
  readonly isForced?: boolean;
  /** For the places of keys. */
  readonly mapBytesMax: number;
  /** Random, and another one for each pass. */
  readonly secret: HashSecret;
  /** Resolves when so many bytes more may be read or written. False: the pass is to end. */
  readonly pace: (bytes: number) => Promise<boolean>;
}

/** The idempotent producers of a log that have not expired. */
export interface RetainedProducers {
  /** False for an expired producer. The cleaner removes its id from the batches that remain. */
  has(producerId: number): boolean;
  /** True for the last five batches of a producer. Their headers remain even without records. */
  needsBatch(header: { readonly producerId: number; readonly baseOffset: Offset }): boolean;
}

export interface CleaningReport {
  /** Each key has one record below it. */
  readonly end: Offset;
  readonly readBytes: number;
  readonly writtenBytes: number;
  readonly keyCount: number;
  readonly mapBytes: number;
  readonly tombstones: TombstoneSummary;
}

/** What its owner made of all records of a log below `end`. */
export interface LogSnapshot {
  readonly end: Offset;
  /** Of the last record below `end`. */
  readonly epoch: Epoch;
  readonly content: Uint8Array;
}

export interface TimedOffset {
  readonly offset: Offset;
  readonly timestampMs: Millis;
}

export interface DamagedLog {
  readonly id: LogId;
  /** A sentence that names the file and what is wrong with it. */
  readonly reason: string;
}

/** Offsets from `from` up to and without `to`. */
export interface OffsetRange {
  readonly from: Offset;
  readonly to: Offset;
}

/** What a repair finds, and, once it was carried out, what it leaves. */
export interface RepairReport {
  readonly logStart: Offset;
  readonly endOffset: Offset;
  /** Ranges whose records cannot be read any more; each is kept as a batch without records. */
  readonly gone: readonly OffsetRange[];
  readonly keptBatches: number;
  readonly keptBytes: number;
}

/** Why a log is moved aside. */
export type AsideReason = "stray" | "damaged";

export interface LogDirectoryEvents {
  /**
   * Something is so from now on with these logs: their writtenEnd or durableEnd moved (after each
   * group, in the order of the groups), their logStart rose (before anything below it is removed),
   * or they were found damaged and are out of service (`online` is false).
   */
  onProgress(logs: ReadonlySet<PartitionLog>): void;
  /**
   * An append or a sync failed, and the directory takes no further appends (I26). It is called for
   * each change of `outage`: a second time only if an exhausted directory turns out to have failed.
   */
  onOffline(reason: string): void;
}

/**
 * Why nothing is written to a directory any more. `exhausted`: space or descriptors ran out, and
 * what is there is sound; reads go on, logs may be deleted, and once `hasRoom` says so it is time
 * to open the directory anew. `failed`: the disk does not do what it should.
 */
export type Outage = "exhausted" | "failed";

/** The size of a file system, and how much of it this process may still use. */
export interface DiskSpace {
  readonly totalBytes: number;
  readonly usableBytes: number;
}

export interface LogDirectory {
  /** Where it is, as the node's settings name it. */
  readonly path: string;
  /** This directory's identity from meta.properties (I14). */
  readonly directoryId: string;
  /** The newest that was recorded here; 0 for none. */
  readonly brokerEpoch: BrokerEpoch;
  /** The quorum's voters as they were last recorded here; empty for none. */
  readonly voters: readonly ControllerAddress[];
  /** Stores the voters in the background, so that the broker finds them after a restart. */
  recordVoters(voters: readonly ControllerAddress[]): void;
  readonly online: boolean;
  /** Null while it is online, and once it is closed. */
  readonly outage: Outage | null;
  /**
   * Journal or checkpoint were gone or damaged once, as this says: there may have been logs of
   * which nothing is left. Null: whatever is not here never was.
   */
  readonly lostTrack: string | null;
  /** False when the last run ended without a clean-shutdown marker (I25). */
  readonly wasCleanShutdown: boolean;
  /**
   * Appended to any log, and not yet handed to the operating system: what back pressure watches.
   */
  readonly queuedBytes: number;
  logs(): Iterable<PartitionLog>;
  /** How many those are. */
  readonly logCount: number;
  /**
   * Logs of which durable bytes are damaged or gone. They are in neither `logs` nor `get`, and
   * their files are left alone: `delete` the log, `create` it anew and refetch it from the leader.
   */
  damaged(): readonly DamagedLog[];
  get(id: LogId): PartitionLog | undefined;
  create(id: LogId, config: LogConfig): Promise<PartitionLog | Failure>;
  /**
   * For a directory with `lostTrack`: somebody else knows that this log was here. It counts as
   * damaged from now on, durably, like one whose files are gone.
   */
  noteMissing(id: LogId): Promise<Failure | null>;
  /** Whatever was here is here or counts as damaged: `lostTrack` is null from now on. */
  foundTrack(): void;
  /**
   * Removes the replica's files, also of a damaged one, and of one in a directory that is
   * exhausted; then the id may be created anew.
   */
  delete(id: LogId): Promise<void>;
  /**
   * As `delete`, but the files are kept, in a folder of another name: its path. Nothing happens to
   * a log that is not here. Rejects with DirectoryOfflineError.
   */
  setAside(id: LogId, why: AsideReason): Promise<string>;
  /** What of a log could be read, a damaged one or not; nothing is changed. */
  survey(id: LogId): Promise<RepairReport | Failure>;
  /**
   * Makes a log of what can be read of a log that no other replica can replace (log-repair.ts).
   * The old files are kept: `aside` is their folder. Nobody may use the log meanwhile.
   */
  repair(id: LogId): Promise<{ readonly report: RepairReport; readonly aside: string } | Failure>;
  /** Returns the size of its file system, or null if the disk has failed or reports an error. */
  space(): Promise<DiskSpace | null>;
  /** Free bytes with which a directory that is exhausted goes on. */
  readonly roomBytesWanted: number;
  /** Whether it could now, once it is opened anew; the log is told while it can not. */
  hasRoom(): Promise<boolean>;
  /**
   * Remembers in meta.properties that the directory's broker was registered under this epoch, so
   * that no controller without that registration is believed later (B25). Not yet durable on
   * return; a failed write takes the directory offline.
   */
  recordBrokerEpoch(brokerEpoch: BrokerEpoch): void;
  /** Resolves once everything appended so far is durable. Rejects with DirectoryOfflineError. */
  flush(): Promise<void>;
  /**
   * Flushes, takes nothing any more, writes the clean-shutdown marker, closes files, releases the
   * lock. Once: whoever calls it again waits for the same end.
   */
  close(): Promise<void>;
}
