import type { BrokerEpoch, ControllerAddress, DiskSample, Failure, Offset } from "@sordini/base";
import type { StoredTime } from "./stored-time.ts";
import type { QuarantinedFiles } from "./ports/quarantined-files.ts";
import type { QuarantinedLog, QuarantineReason } from "./quarantine-types.ts";
import type { LogConfig, LogId, OffsetRange, PartitionLog } from "./types.ts";

/** An open data directory with its logs. */
export interface LogDirectory {
  /** The path as it is configured. */
  readonly path: string;
  /** This directory's identity from meta.properties (I14). */
  readonly directoryId: string;
  /** The latest recorded broker epoch, or 0 if there is none. */
  readonly brokerEpoch: BrokerEpoch;
  /** The last recorded voters of the controller quorum. The list may be empty. */
  readonly voters: readonly ControllerAddress[];
  /** Stores the voters in the background, so that the broker finds them after a restart. */
  recordVoters(voters: readonly ControllerAddress[]): void;
  readonly clusterTime: StoredTime;
  /** Stores the cluster's time in the background, if it has changed by a minute or more. */
  recordClusterTime(time: StoredTime): void;
  readonly online: boolean;
  /** Null while the directory is online, and after a normal close. */
  readonly outage: Outage | null;
  /** True if it is exhausted for lack of disk space, and not of file descriptors. */
  readonly isOutOfSpace: boolean;
  /**
   * Describes a past loss or corruption of the journal or checkpoint, after which logs may have
   * vanished without a trace. It is null if the directory's list of logs is known to be complete.
   */
  readonly inventoryLoss: string | null;
  /** False if the previous process did not write the clean-shutdown flag (I25). */
  readonly wasCleanShutdown: boolean;
  /** The bytes that were appended to any log but not yet written. It drives backpressure. */
  readonly queuedBytes: number;
  logs(): Iterable<PartitionLog>;
  /** The number of logs that `logs` returns. */
  readonly logCount: number;
  /**
   * Returns the logs that have lost durable data. `logs` and `get` omit them, and their files are
   * left untouched. To replace one, quarantine or delete it, create it, and fetch it from the
   * leader.
   */
  corruptLogs(): readonly CorruptLog[];
  get(id: LogId): PartitionLog | undefined;
  create(id: LogId, config: LogConfig): Promise<PartitionLog | Failure>;
  /**
   * Durably marks a missing log as corrupt, if the cluster metadata says that it was here. This is
   * meant for a directory whose `inventoryLoss` is set.
   */
  markMissing(id: LogId): Promise<Failure | null>;
  /** Clears `inventoryLoss`, once every expected log is either present or marked corrupt. */
  clearInventoryLoss(): void;
  /**
   * Deletes a log's files, after which it can be created again. This also works for a corrupt log,
   * and in an exhausted directory.
   */
  delete(id: LogId): Promise<void>;
  /**
   * Like `delete`, but keeps the files in a renamed directory, and returns its path. It does
   * nothing if the log does not exist. Rejects with DirectoryOfflineError.
   */
  quarantine(id: LogId, reason: QuarantineReason): Promise<string>;
  /** The inventory of quarantined logs and records. Do not use it once the disk has failed. */
  readonly quarantined: QuarantinedFiles<QuarantinedLog>;
  /** Reports what a repair of the log would keep and lose, without changing anything. */
  previewRepair(id: LogId): Promise<RepairReport | Failure>;
  /**
   * Rebuilds a log from its readable batches, for when no other replica can replace it. The old
   * files are quarantined. The log must not be in use meanwhile.
   */
  repair(
    id: LogId,
  ): Promise<{ readonly report: RepairReport; readonly quarantinePath: string } | Failure>;
  /** `sample` returns how long commits take, including a pending one. It probes an idle disk. */
  readonly latency: { sample(): DiskSample };
  /** Returns the size of its file system, or null if the disk has failed or reports an error. */
  space(): Promise<DiskSpace | null>;
  /** The free space that an exhausted directory needs in order to reopen. */
  readonly requiredFreeBytes: number;
  /** Returns true if an exhausted directory can be reopened, and logs a warning while it cannot. */
  hasFreeSpace(): Promise<boolean>;
  /** Frees the partly deleted segments of an exhausted directory. Storage errors are logged. */
  reclaimSpace(): Promise<void>;
  /**
   * Records the broker's registration epoch in meta.properties, so that the broker later distrusts
   * a controller that lacks this registration (B25). The write happens in the background, and its
   * failure takes the directory offline.
   */
  recordBrokerEpoch(brokerEpoch: BrokerEpoch): void;
  /** Resolves once everything appended so far is durable. Rejects with DirectoryOfflineError. */
  flush(): Promise<void>;
  /**
   * Flushes the logs, writes the clean-shutdown flag, closes all files and releases the lock.
   * Further calls wait for the same shutdown.
   */
  close(): Promise<void>;
}

export interface CorruptLog {
  readonly id: LogId;
  /** A description of the corruption, including the affected file. */
  readonly reason: string;
  /**
   * The offsets and leader epochs of a log that was corrupt at startup, if the checkpoint or the
   * journal records them.
   */
  readonly recorded?: Pick<PartitionLog, "logStart" | "logEnd" | "epochs">;
}

/** The result of a repair, or of its dry run. */
export interface RepairReport {
  readonly logStart: Offset;
  readonly endOffset: Offset;
  /** The ranges whose records are unreadable. A repair replaces each with an empty batch. */
  readonly lostRanges: readonly OffsetRange[];
  readonly keptBatches: number;
  readonly keptBytes: number;
}

export interface LogDirectoryEvents {
  /** Called after each step of opening the directory. The calls stop if the disk hangs. */
  onRecoveryProgress?(): void;
  /**
   * Called when the writtenEnd or durableEnd of these logs has advanced (in group order), when
   * their logStart has advanced (before any file is removed), or when they were found corrupt and
   * went offline.
   */
  onProgress(logs: readonly PartitionLog[]): void;
  /**
   * Called when a read has met a corrupt batch. The log stays online, and needs a repair. Without
   * this callback nothing repairs ranges, so a log with a short sealed segment opens as corrupt.
   */
  onCorruptRead?(log: PartitionLog): void;
  /**
   * Called when a write or sync has failed, after which the directory accepts no more appends
   * (I26). It is called once for each change of `outage`, so a second call means that an exhausted
   * directory has now failed.
   */
  onOffline(reason: string): void;
}

/**
 * The reason why a directory accepts no more writes.
 * - `exhausted`: disk space or file descriptors ran out. The data is intact, so logs can still be
 *   read and deleted. The directory can be reopened once `hasFreeSpace` returns true.
 * - `failed`: the disk returned any other error.
 */
export type Outage = "exhausted" | "failed";

/** The size of a file system, and how much of it this process may still use. */
export interface DiskSpace {
  readonly totalBytes: number;
  readonly usableBytes: number;
  /** The space that is neither used nor usable, such as root's reserve. */
  readonly reservedBytes: number;
}
