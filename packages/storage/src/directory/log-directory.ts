import {
  assert,
  type BrokerEpoch,
  type ControllerAddress,
  type DirectoryId,
  type Failure,
  isFailure,
  isUuid,
  type PartitionKey,
  partitionKey,
} from "@sordini/base";
import { DirectoryOfflineError, storageFailure } from "../errors.ts";
import { Checkpointer } from "../journal/checkpointer.ts";
import { inParallel } from "../journal/concurrency.ts";
import { type CommitEvents, GroupCommit } from "../journal/group-commit.ts";
import { Journal } from "../journal/journal.ts";
import { JournalEraser } from "../journal/journal-eraser.ts";
import { emptyLogState, type LogState } from "../journal/log-state.ts";
import { lastCheckpointSyncsMax, sealedIndexBytesMax } from "../limits.ts";
import type { LogContents } from "../log/log-contents.ts";
import { logDirectoryName } from "../log/names.ts";
import {
  quarantineName,
  deletedName,
  renameLogDirectory,
  removeContent,
} from "../log/removed-logs.ts";
import { SealedIndexes } from "../indexes/sealed-indexes.ts";
import { SegmentedLog, type SharedByLogs } from "../log/segmented-log.ts";
import { TailCache } from "../log/tail-cache.ts";
import { FileError, type FileLock } from "../ports/files.ts";
import type { RecoveredLog } from "../recovery/log-recovery.ts";
import { previewLogRepair, repairLog } from "../repair/repair-log.ts";
import type { StoredTime } from "../stored-time.ts";
import type { QuarantineReason, LogConfig, LogId, PartitionLog } from "../types.ts";
import type {
  CorruptLog,
  DiskSpace,
  LogDirectory,
  LogDirectoryEvents,
  Outage,
  RepairReport,
} from "../directory-types.ts";
import { ArrivalFile } from "./arrival-file.ts";
import { LogOperations } from "./log-operations.ts";
import { quarantinedLogsIn } from "./quarantined-logs.ts";
import { DirectoryEntries } from "./directory-entries.ts";
import { DiskLatency } from "./disk-latency.ts";
import { diskSpaceOf } from "./disk-space.ts";
import { FullDisk } from "./full-disk.ts";
import { HighWatermarkFile } from "./high-watermarks.ts";
import { formatVoters, MetaPropertiesWriter } from "./meta-properties.ts";
import type { Reserve } from "./reserve.ts";
import type { StartOptions } from "./start-options.ts";

/** The components that appended batches pass through. */
interface JournaledParts {
  readonly journal: Journal;
  readonly commits: GroupCommit<LogContents>;
  readonly tail: TailCache;
}

/** The logs of one data directory, with their shared journal and caches. See openLogDirectory. */
export class DiskLogDirectory implements LogDirectory {
  readonly path: string;
  readonly directoryId: DirectoryId;
  readonly wasCleanShutdown: boolean;
  readonly latency: DiskLatency;
  readonly #marksCleanShutdown: boolean;
  readonly quarantined: LogDirectory["quarantined"];
  readonly #shared: SharedByLogs;
  readonly #journal: Journal;
  readonly #eraser: JournalEraser;
  readonly #checkpointer: Checkpointer;
  readonly #lock: FileLock;
  readonly #reserve: Reserve;
  readonly #fullDisk: FullDisk;
  readonly #onProgress: LogDirectoryEvents["onProgress"];
  /** The default for logs that have not been configured yet. */
  readonly #config: LogConfig;
  readonly #logs = new Map<PartitionKey, SegmentedLog>();
  readonly #corrupt = new Map<PartitionKey, CorruptLog>();
  /** The logs that became corrupt while open. They serve reads until they are removed. */
  readonly #openCorruptLogs = new Map<PartitionKey, SegmentedLog>();
  readonly #operations = new LogOperations();
  readonly #entries: DirectoryEntries;
  readonly #highWatermarks: HighWatermarkFile;
  readonly #arrivals: ArrivalFile;
  readonly #meta: MetaPropertiesWriter;
  /**
   * The directory is closed only once. A second, concurrent final checkpoint would find no dirty
   * logs, and would mark outdated log states as those of a clean shutdown (I25).
   */
  #closed: Promise<void> | undefined;

  private constructor(options: StartOptions, parts: JournaledParts) {
    const { ports, directory, limits, cache, logs } = options;
    const { salt } = options.bounds;
    const { journal, commits, tail } = parts;
    this.#onProgress = (logs) => options.events.onProgress(logs);
    this.path = directory;
    this.directoryId = options.meta.directoryId;
    this.wasCleanShutdown = options.wasClean;
    this.#marksCleanShutdown = options.marksCleanShutdown;
    this.#lock = options.lock;
    this.#reserve = options.reserve;
    this.#fullDisk = new FullDisk(options);
    this.#config = options.config;
    this.#journal = journal;
    const onFailed = (error: FileError) => commits.goOffline(error);
    const states = logs.map(({ synced }) => synced);
    this.#checkpointer = new Checkpointer({ ports, directory, journal, salt, states, onFailed });
    commits.start(journal, this.#checkpointer);
    let identities = 0;
    const sealedIndexes = new SealedIndexes(sealedIndexBytesMax);
    this.#shared = {
      ...ports,
      directory,
      limits,
      cache,
      tail,
      commits,
      sealedIndexes,
      nextIdentity: () => salt.high * 2 ** 20 + ++identities,
      noteCommitted: () => this.#highWatermarks.noteChanged(),
      noteLogStart: (log) => this.#onProgress([log]),
      noteDirty: (contents) => this.#checkpointer.noteDirty(contents),
      noteAppended: (contents) => this.#arrivals.noteAppended(contents),
      noteCorruptRead: (log) => options.events.onCorruptRead?.(log),
      noteCorrupt: (log, reason) => this.#takeOutOfService(log, reason),
    };
    this.#eraser = new JournalEraser({ ...ports, directory, limits, commits }, journal);
    this.latency = new DiskLatency(this.#shared);
    this.#entries = new DirectoryEntries(this.#shared);
    this.#highWatermarks = new HighWatermarkFile(this.#shared, this.#logs);
    this.#arrivals = new ArrivalFile(this.#shared, { open: this.#logs, corrupt: this.#corrupt });
    this.#meta = new MetaPropertiesWriter(this.#shared, options.meta);
    for (const log of logs) this.#adopt(log, options.config);
    this.quarantined = quarantinedLogsIn(this.#shared.files, this.path);
  }

  static async start(options: StartOptions): Promise<DiskLogDirectory> {
    const { ports, directory, bounds, limits } = options;
    const tail = new TailCache(limits.tailBytesMax);
    const events: CommitEvents<LogContents> = {
      onProgress: (written) => options.events.onProgress(written.map(({ log }) => log.owner)),
      onOffline: (reason) => {
        // The reserve is released first, because handling the outage may require a write.
        const report = (): void => options.events.onOffline(reason);
        if (commits.outage === "exhausted") void options.reserve.release().then(report);
        else report();
      },
    };
    const { isFull } = options;
    const commits = new GroupCommit<LogContents>({ ports, events, tail, limits, isFull });
    const journal = await Journal.open({
      files: ports.files,
      directory,
      salt: bounds.salt,
      fileCount: limits.journalFileCount,
      fileBytes: limits.journalFileBytes,
      lastNumber: bounds.durableGroup,
    });
    const started = new DiskLogDirectory(options, { journal, commits, tail });
    if (options.hasHighWatermarks) await started.#highWatermarks.load();
    await started.#arrivals.load();
    return started;
  }

  get online(): boolean {
    return this.#shared.commits.online;
  }

  get outage(): Outage | null {
    return this.#shared.commits.outage;
  }

  get isOutOfSpace(): boolean {
    return this.#shared.commits.isOutOfSpace;
  }

  async space(): Promise<DiskSpace | null> {
    return this.outage === "failed" ? null : diskSpaceOf(this.#shared.files, this.path);
  }

  get requiredFreeBytes(): number {
    return this.#reserve.wantedBytes;
  }

  hasFreeSpace(): Promise<boolean> {
    return this.#fullDisk.hasFreeSpace();
  }

  async reclaimSpace(): Promise<void> {
    if (this.outage === "exhausted") await this.#fullDisk.reclaimSpace([...this.#logs.values()]);
  }

  get brokerEpoch(): BrokerEpoch {
    return this.#meta.current.brokerEpoch;
  }

  recordBrokerEpoch(brokerEpoch: BrokerEpoch): void {
    if (brokerEpoch <= this.brokerEpoch) return;
    this.#meta.change({ brokerEpoch });
  }

  get voters(): readonly ControllerAddress[] {
    return this.#meta.current.voters;
  }

  recordVoters(voters: readonly ControllerAddress[]): void {
    if (formatVoters(voters) !== formatVoters(this.voters)) this.#meta.change({ voters });
  }

  get clusterTime(): StoredTime {
    return this.#meta.current.clusterTime ?? { wallMs: 0, isConfirmed: false };
  }

  recordClusterTime(time: StoredTime): void {
    this.#meta.recordClusterTime(time);
  }

  get queuedBytes(): number {
    return this.#shared.commits.queuedBytes;
  }

  logs(): Iterable<PartitionLog> {
    return this.#logs.values();
  }

  get logCount(): number {
    return this.#logs.size;
  }

  get(id: LogId): PartitionLog | undefined {
    return this.#logs.get(partitionKey(id));
  }

  corruptLogs(): readonly CorruptLog[] {
    return [...this.#corrupt.values()];
  }

  get inventoryLoss(): string | null {
    return this.#meta.current.inventoryLoss;
  }

  async markMissing(id: LogId): Promise<Failure | null> {
    const { directory, commits } = this.#shared;
    const corruption = `the log is not in ${directory}, and the list of logs there was lost: `;
    const state = { ...emptyLogState(id, 0), corruption: corruption + this.inventoryLoss };
    try {
      await commits.commit({ kind: "synced", id, state }, () => {
        this.#corrupt.set(partitionKey(id), { id, reason: state.corruption });
        this.#checkpointer.setState(state);
      });
      return null;
    } catch (error) {
      if (!(error instanceof DirectoryOfflineError)) throw error;
      return storageFailure(error.message);
    }
  }

  clearInventoryLoss(): void {
    if (this.inventoryLoss !== null) this.#meta.change({ inventoryLoss: null });
  }

  create(id: LogId, config: LogConfig): Promise<PartitionLog | Failure> {
    assert(isUuid(id.topicId), `a topic id has 22 base64url characters: ${id.topicId}`);
    return this.#operations.run(id, async () => {
      const name = logDirectoryName(id);
      const corruption = this.#corrupt.get(partitionKey(id));
      if (corruption !== undefined)
        return storageFailure(`Log ${name} is corrupt: ${corruption.reason}`);
      if (this.#logs.has(partitionKey(id))) {
        return storageFailure(`Log ${name} already exists in ${this.path}`);
      }
      try {
        return await this.#create(id, config);
      } catch (error) {
        if (!(error instanceof FileError || error instanceof DirectoryOfflineError)) throw error;
        return storageFailure(`Cannot create log ${name}: ${error.message}`);
      }
    });
  }

  delete(id: LogId): Promise<void> {
    return this.#remove(id, async () => {
      try {
        await this.#journalRemoval({ kind: "delete", id }, () => this.#entries.renameAsDeleted(id));
      } catch (error) {
        const isFull = error instanceof DirectoryOfflineError && this.outage === "exhausted";
        if (!isFull) throw error;
        return this.#deleteFromFullDisk(id);
      }
      return this.#entries.removeDeleted(id);
    });
  }

  async quarantine(id: LogId, reason: QuarantineReason): Promise<string> {
    const name = quarantineName(id, { reason, atMs: this.#shared.clock.wallMs() });
    await this.#remove(id, async () => {
      // The journal will not be replayed into these files, so they must be complete.
      if (this.online) await this.#openLog(id)?.contents.sync();
      const rename = () => renameLogDirectory(this.#shared, { id, name });
      await this.#journalRemoval({ kind: "quarantine", id }, rename);
    });
    return `${this.path}/${name}`;
  }

  async previewRepair(id: LogId): Promise<RepairReport | Failure> {
    const state = this.#stateOf(id);
    if (isFailure<LogState>(state)) return state;
    return previewLogRepair(this.#shared, state);
  }

  async repair(id: LogId): Promise<{ report: RepairReport; quarantinePath: string } | Failure> {
    const known = this.#stateOf(id);
    if (isFailure<LogState>(known)) return known;
    return repairLog(this.#shared, known, {
      closeLog: async () => {
        const log = this.#openLog(id);
        if (log === undefined) return;
        await log.close();
        this.#detach(log);
        await log.contents.segments.closeFiles();
      },
      adopt: (state) =>
        this.#shared.commits.commit({ kind: "synced", id, state }, () => {
          this.#corrupt.delete(partitionKey(id));
          this.#checkpointer.setState(state);
          this.#adopt({ state, synced: state }, this.#config);
          this.#arrivals.restore(id);
        }),
    });
  }

  #stateOf(id: LogId): LogState | Failure {
    const { directory } = this.#shared;
    const state = this.#openLog(id)?.contents.writtenState() ?? this.#checkpointer.stateOf(id);
    return state ?? storageFailure(`Log ${logDirectoryName(id)} not found in ${directory}`);
  }

  /** Returns the log of this partition, even if it has become corrupt since it was opened. */
  #openLog(id: LogId): SegmentedLog | undefined {
    return this.#logs.get(partitionKey(id)) ?? this.#openCorruptLogs.get(partitionKey(id));
  }

  /**
   * Closes the log, and only then lets `dispose` remove or rename its directory. Every removal goes
   * through here, so no job of the old log can touch a new log with the same name.
   */
  #remove(id: LogId, dispose: () => Promise<void>): Promise<void> {
    return this.#operations.run(id, async () => {
      const log = this.#openLog(id);
      if (log === undefined && !this.#corrupt.has(partitionKey(id))) return;
      await log?.close();
      try {
        await dispose();
      } catch (error) {
        // A removal that fails halfway leaves files that only recovery can interpret (I26).
        if (error instanceof FileError) this.#shared.commits.goOffline(error);
        throw error;
      }
    });
  }

  /** Makes the removal of a closed log durable, closes its files and then calls `rename`. */
  async #journalRemoval(
    { kind, id }: { readonly kind: "delete" | "quarantine"; readonly id: LogId },
    rename: () => Promise<void>,
  ): Promise<void> {
    const log = this.#openLog(id);
    const ended = Promise.withResolvers<void>();
    await this.#shared.commits.commit({ kind, id }, () => {
      if (log !== undefined) this.#detach(log);
      this.#corrupt.delete(partitionKey(id));
      this.#checkpointer.forget(id, ended.promise);
    });
    try {
      await log?.contents.segments.closeFiles();
      await rename();
    } finally {
      ended.resolve();
    }
  }

  /** Drops the directory's references to a closed log. */
  #detach(log: SegmentedLog): void {
    this.#logs.delete(partitionKey(log.id));
    this.#openCorruptLogs.delete(partitionKey(log.id));
    this.#checkpointer.forgetChanges(log.contents);
  }

  /**
   * Deletes a closed log when the journal cannot be written. A rename needs no free space, and
   * records the deletion for recovery. The empty directory stays until a checkpoint omits the log.
   */
  async #deleteFromFullDisk(id: LogId): Promise<void> {
    const log = this.#openLog(id);
    await this.#shared.commits.drain(); // A checkpoint may still be syncing the log.
    await log?.contents.segments.closeFiles();
    const name = deletedName(id);
    await renameLogDirectory(this.#shared, { id, name });
    if (log !== undefined) this.#detach(log);
    this.#corrupt.delete(partitionKey(id));
    await removeContent(this.#shared.files, `${this.path}/${name}`);
  }

  flush(): Promise<void> {
    return this.#shared.commits.commit(null);
  }

  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    try {
      await this.#eraser.close();
      await this.#meta.written;
      await this.#operations.allEnded();
      const logs = [...this.#logs.values(), ...this.#openCorruptLogs.values()];
      await Promise.all(logs.map((log) => log.close()));
      await this.#highWatermarks.close();
      await this.#arrivals.close();
      if (this.online) await this.#closeCleanly();
    } finally {
      await this.#operations.allEnded(); // Nothing may change the directory once it is unlocked.
      await this.#reserve.close();
      await this.#journal.close();
      await this.#shared.cache.closeAll();
      await this.#lock.release();
    }
  }

  /**
   * Writes the clean-shutdown flag. The logs and the journal must be closed first, because the
   * next start skips recovery for a directory that has the flag (I13).
   */
  async #closeCleanly(): Promise<void> {
    await this.#shared.commits.close();
    // The next start skips recovery, so it would not remove a file that a power loss brings back.
    // After a crash, any log can have a removal that the last process or recovery did not sync.
    for (const { contents } of this.#logs.values()) {
      if (!this.wasCleanShutdown) contents.segments.noteDirectoryChanged();
      if (contents.segments.isDirectoryDirty) this.#checkpointer.noteDirty(contents);
    }
    await this.#checkpointer.runLast({ isClean: this.#marksCleanShutdown });
    // Even a small index is stored, because a rebuilt one cannot reveal a misdirected write.
    const indexed = [...this.#logs.values()]
      .flatMap((log) => log.contents.segments.all)
      .filter((segment) => segment.index.unstoredBytes > 0);
    await inParallel(indexed.values(), lastCheckpointSyncsMax, (segment) => segment.index.store());
  }

  async #create(id: LogId, config: LogConfig): Promise<PartitionLog> {
    const name = logDirectoryName(id);
    const { files, directory, commits } = this.#shared;
    await files.makeDirectory(`${directory}/${name}`);
    await this.#entries.sync();
    const state = emptyLogState(id, 0);
    const log = this.#newLog(state, config);
    await commits.commit({ kind: "create", id }, () => {
      this.#logs.set(partitionKey(id), log);
      this.#checkpointer.setState(state);
      this.#checkpointer.noteDirty(log.contents);
    });
    return log;
  }

  #adopt({ state, synced }: Omit<RecoveredLog, "unsyncedTail">, config: LogConfig): void {
    const key = partitionKey(state.id);
    if (state.corruption !== null) {
      const { id, corruption: reason, logStart, endOffset: logEnd, epochs } = state;
      const known = logEnd === 0 ? {} : { recorded: { logStart, logEnd, epochs } };
      this.#corrupt.set(key, { id, reason, ...known });
      return;
    }
    const log = this.#newLog(state, config, synced);
    this.#logs.set(key, log);
    // A new identity must reach the checkpoint, or the next start ignores the segment's index file.
    const hasNewIdentity = state.segments.some(({ identity }) => identity === 0);
    if (synced !== state || hasNewIdentity) this.#checkpointer.noteDirty(log.contents);
  }

  #newLog(state: LogState, config: LogConfig, synced = state): SegmentedLog {
    return new SegmentedLog(this.#shared, { state, synced, config });
  }

  #takeOutOfService(log: SegmentedLog, reason: string): void {
    const { id } = log;
    this.#logs.delete(partitionKey(id));
    this.#openCorruptLogs.set(partitionKey(id), log);
    this.#corrupt.set(partitionKey(id), { id, reason });
    this.#shared.log.error("Log is corrupt", { log: logDirectoryName(id), reason });
    this.#onProgress([log]);
  }
}
