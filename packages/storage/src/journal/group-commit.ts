import { assert, Fifo, OperationTimer } from "@sordini/base";
import { DirectoryOfflineError } from "../errors.ts";
import { logsPerTickMax, type StorageLimits } from "../limits.ts";
import { yieldToEventLoop } from "../ports/event-loop.ts";
import { FileError, isExhaustion } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { Outage } from "../directory-types.ts";
import type { Checkpointer } from "./checkpointer.ts";
import { allEndedOrThrow } from "./concurrency.ts";
import {
  type ControlOperation,
  type Group,
  type GroupRules,
  type LogAppends,
  type Operation,
  takeGroup,
  writeSegments,
} from "./group.ts";
import type { Journal } from "./journal.ts";
import { type ControlEntry, type JournalEntry, sectorBytes } from "./journal-format.ts";
import type { CommittedLog, QueuedAppend } from "./queued-append.ts";
import { WriteCosts } from "./write-costs.ts";

// All appended bytes are written here. The appends that arrive while one group is being synced form
// the next group. A worker thread writes and syncs the journal while the event loop writes the same
// bytes to the segment files. A log with large appends bypasses the journal: its segment is synced,
// and then a journal entry records that. Appends have no promises: `onProgress` reports their
// completion.

/** A cache that can drop appends once they are written. */
interface Evictable {
  evict(): void;
}

/** The callbacks through which the group commit reports progress and failure. */
export interface CommitEvents<Log> {
  /** Called in group order when the writtenEnd or durableEnd of these logs has advanced. */
  onProgress(advanced: readonly { readonly log: Log }[]): void;
  /**
   * Called when a write or sync has failed and writing has stopped (I26). See `LogDirectoryEvents`.
   */
  onOffline(reason: string): void;
}

/**
 * Queues the appends and journal entries of all logs in a directory, and commits them in groups.
 */
export class GroupCommit<Log extends CommittedLog> {
  /** Times the groups that need no sync, such as appends to `page-cache` topics. */
  readonly writeTimer = new OperationTimer();
  /** Times all other groups. */
  readonly commitTimer = new OperationTimer();
  /** Times the same groups, but restarts after each step of a group that needs many. */
  readonly syncTimer = new OperationTimer();
  readonly #ports: Pick<StoragePorts, "clock" | "timers">;
  readonly #events: CommitEvents<Log>;
  readonly #tail: Evictable;
  readonly #rules: GroupRules;
  readonly #isFull: boolean;
  readonly #checkpointBytes: number;
  readonly #checkpointBytesPerLog: number;
  readonly #queue = new Fifo<Operation<Log>>();
  #journal: Journal | undefined;
  #checkpointer: Checkpointer | undefined;
  #queuedBytes = 0;
  #isRunning = false;
  /** Resolves when the loop that writes the groups has run out of work. */
  #loop: Promise<void> = Promise.resolve();
  #bytesSinceCheckpoint = 0;
  #wantsCheckpoint = false;
  #outage: Outage | null = null;
  #isOutOfSpace = false;
  /** The error for all further operations, once the directory has failed or was closed. */
  #refusal: DirectoryOfflineError | undefined;

  constructor(options: {
    readonly ports: Pick<StoragePorts, "clock" | "timers">;
    readonly events: CommitEvents<Log>;
    readonly tail: Evictable;
    readonly limits: StorageLimits;
    /** Makes appends fail with ENOSPC, because deletions need the space that is left. */
    readonly isFull?: boolean;
  }) {
    this.#isFull = options.isFull === true;
    this.#ports = options.ports;
    this.#events = options.events;
    this.#tail = options.tail;
    const { groupBytesMax, journalFileBytes, checkpointBytes, directBytesMin } = options.limits;
    // A journaled group must fit into a journal file.
    const directBytesMax = Math.min(options.limits.directBytesMax, journalFileBytes / 2);
    this.#rules = {
      bytesMax: Math.min(groupBytesMax, Math.floor(journalFileBytes / 4)),
      costs: new WriteCosts(options.ports.clock, { directBytesMin, directBytesMax }),
    };
    this.#checkpointBytesPerLog = options.limits.checkpointBytesPerLog;
    this.#checkpointBytes = checkpointBytes;
  }

  start(journal: Journal, checkpointer: Checkpointer): void {
    this.#journal = journal;
    this.#checkpointer = checkpointer;
  }

  get online(): boolean {
    return this.#refusal === undefined;
  }

  /** The bytes that were appended but not yet written to the operating system. */
  get queuedBytes(): number {
    return this.#queuedBytes;
  }

  append(append: QueuedAppend<Log>): void {
    this.#queuedBytes += append.bytes.length;
    this.#queue.push(append);
    this.#schedule();
  }

  /** Queues an entry without waiting for it to become durable. */
  enqueue(entry: ControlEntry): void {
    this.#push(entry, { onDurable: () => undefined, onFailed: () => undefined });
  }

  /**
   * Resolves when `entry` is durable or, if it is null, when everything queued earlier is.
   * `onDurable` is called synchronously at that moment.
   *
   * Rejects with DirectoryOfflineError, even if the entry was written and something else failed
   * meanwhile. The caller must then not act on the entry, because only recovery may (I26).
   */
  commit(entry: ControlEntry | null, onDurable?: () => void): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#push(entry, {
        onDurable: () => {
          if (this.#refusal !== undefined) return reject(this.#refusal);
          onDurable?.();
          resolve();
        },
        onFailed: reject,
      });
    });
  }

  /**
   * Resolves when a checkpoint covers everything queued earlier, including the appends to
   * `page-cache` logs. Concurrent calls share a checkpoint. Rejects with DirectoryOfflineError.
   */
  async checkpoint(): Promise<void> {
    await this.commit(null);
    // A checkpoint that is already running may have captured the logs before those appends.
    await this.#checkpointerOrFail.ended();
    await this.commit(null, () => {
      if (!this.#checkpointerOrFail.isRunning) this.#noteCheckpoint();
      void this.#checkpointerOrFail.run();
    });
    await this.#checkpointerOrFail.ended();
    if (this.#refusal !== undefined) throw this.#refusal;
  }

  /**
   * Resolves when everything queued earlier is durable, and refuses all operations from that moment
   * on. Rejects with DirectoryOfflineError.
   */
  close(): Promise<void> {
    return this.commit(null, () => this.#refuse("the log directory is closed"));
  }

  /**
   * Resolves when nothing that was queued earlier is still being written. Either it is durable, or
   * the directory is offline and its last writes and its last checkpoint have ended.
   */
  async drain(): Promise<void> {
    try {
      await this.commit(null);
    } catch (error) {
      if (!(error instanceof DirectoryOfflineError)) throw error;
      await this.#loop;
      await this.#checkpointerOrFail.ended();
    }
  }

  get isOutOfSpace(): boolean {
    return this.#isOutOfSpace;
  }

  get outage(): Outage | null {
    return this.#outage;
  }

  /**
   * Stops all writing permanently and fails the queued operations (I26). This also applies to a
   * full disk, although space may be freed later: after a failed sync the page cache may differ
   * from the device, and only recovery, which rewrites the data, can reach a known state.
   */
  goOffline(error: FileError): void {
    const isFirst = this.#outage === null;
    const isWorse = this.#outage === "exhausted" && !isExhaustion(error);
    if (!isFirst && !isWorse) return;
    this.#outage = outageOf(error);
    this.#isOutOfSpace = error.code === "ENOSPC";
    if (isFirst) this.#refuse(`the log directory is offline: ${error.message}`);
    this.#events.onOffline(error.message);
  }

  #refuse(message: string): void {
    const refusal = new DirectoryOfflineError(message);
    this.#refusal = refusal;
    for (let item = this.#queue.shift(); item !== undefined; item = this.#queue.shift()) {
      if (item.kind === "control") item.onFailed(refusal);
    }
  }

  #push(entry: ControlEntry | null, hooks: Pick<ControlOperation, "onDurable" | "onFailed">): void {
    if (this.#refusal !== undefined) {
      hooks.onFailed(this.#refusal);
      return;
    }
    this.#queue.push({ kind: "control", entry, ...hooks });
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#ports.timers.soon(() => {
      this.#loop = this.#writeGroups();
    });
  }

  async #writeGroups(): Promise<void> {
    while (this.#queue.length > 0 && this.online) {
      const group = takeGroup(this.#queue, this.#rules);
      try {
        const syncs = group.entries.length > 0 || group.direct.length > 0;
        const timers = syncs ? [this.commitTimer, this.syncTimer] : [this.writeTimer];
        for (const timer of timers) timer.start(this.#ports.clock.monotonicMs());
        await this.#commit(group);
        for (const timer of timers) timer.end(this.#ports.clock.monotonicMs());
        this.#checkpointIfDue();
      } catch (error) {
        // Only the file system's own errors decide the kind of outage. A refusal is the result
        // of an earlier error, and says nothing new about the disk.
        if (error instanceof FileError) this.goOffline(error);
        else if (!(error instanceof DirectoryOfflineError)) throw error;
        const offline = this.#refusal as DirectoryOfflineError;
        for (const control of group.controls) control.onFailed(offline);
      }
    }
    this.#isRunning = false;
  }

  async #commit(group: Group<Log>): Promise<void> {
    const { entries, controls, journaled, direct } = group;
    if (this.#isFull && group.logs.length > 0) {
      throw new FileError("ENOSPC", "ENOSPC: the disk was already full when the server started");
    }
    if (!this.#hasCapacityFor(entries)) await this.#reserve(entries);
    const journaling = this.#writeJournal(entries);
    let writing: Promise<void> | undefined;
    try {
      writing = this.#writeLogs(group);
    } catch (error) {
      writing = rejection(error);
    }
    await (writing === undefined ? journaling : allEndedOrThrow([journaling, writing]));
    // These callbacks must run first, so that `#journalSyncedStates` records their effects.
    for (const control of controls) if (control.entry !== null) control.onDurable();
    this.#reportDurable(journaled);
    if (direct.length > 0) {
      await this.#journalSyncedStates(direct);
      this.#reportDurable(direct);
    }
    for (const control of controls) if (control.entry === null) control.onDurable();
  }

  /** Reports progress within a group, so that much work is not taken for a slow disk (I75). */
  readonly #noteStep = (): void => {
    const timer = this.syncTimer.isPending ? this.syncTimer : this.writeTimer;
    if (timer.isPending) timer.restart(this.#ports.clock.monotonicMs());
  };

  #hasCapacityFor(entries: readonly JournalEntry[]): boolean {
    return entries.length === 0 || this.#journalOrFail.hasCapacityFor(entries);
  }

  /** Waits for journal space. This happens between groups, so that a checkpoint is consistent. */
  async #reserve(entries: readonly JournalEntry[]): Promise<void> {
    while (!this.#hasCapacityFor(entries)) {
      this.#noteCheckpoint();
      const checkpoint = this.#checkpointerOrFail.run();
      this.#checkpointerOrFail.hurry(this.#noteStep);
      await checkpoint;
      this.#noteStep();
      if (this.#refusal !== undefined) throw this.#refusal;
    }
  }

  async #writeJournal(entries: readonly JournalEntry[]): Promise<void> {
    if (entries.length === 0) return;
    let payloadBytes = 0;
    for (const entry of entries) if (entry.kind === "append") payloadBytes += entry.bytes.length;
    const startMs = this.#ports.clock.monotonicMs();
    if (await this.#journalOrFail.write(entries)) this.#wantsCheckpoint = true;
    this.#rules.costs.noteJournalWrite({ startMs, payloadBytes });
  }

  /**
   * Writes the group's appends to their segments, from the log at index `from` on, and syncs the
   * logs that bypass the journal. Returns undefined if that is already complete.
   */
  #writeLogs(group: Group<Log>, from = 0, writes: Promise<void>[] = []): Promise<void> | undefined {
    const { logs, direct } = group;
    if (logs.length === 0) return undefined;
    const to = Math.min(from + logsPerTickMax, logs.length);
    try {
      for (let i = from; i < to; i++) writeSegments(logs[i] as LogAppends, writes);
    } catch (error) {
      return allEndedOrThrow([rejection(error), ...writes]);
    }
    if (to < logs.length) {
      this.#noteStep();
      return yieldToEventLoop(this.#ports.timers).then(() => this.#writeLogs(group, to, writes));
    }
    const finish = (): Promise<void> | undefined => {
      this.#reportWritten(logs);
      if (direct.length === 0) return undefined;
      return allEndedOrThrow(direct.map(({ log }) => log.sync().then(this.#noteStep)));
    };
    if (writes.length === 0) return finish();
    // A group of many logs may have to open or create thousands of files.
    const steps = from === 0 ? writes : writes.map((write) => write.then(this.#noteStep));
    return allEndedOrThrow(steps).then(finish);
  }

  /**
   * Records in the journal that the segments of these logs are synced. Their appends count as
   * durable only afterwards, because recovery needs the entry to tell corruption from a torn write.
   */
  async #journalSyncedStates(direct: readonly LogAppends[]): Promise<void> {
    const entries = direct.map(({ log }) => log.syncedEntry());
    await this.#reserve(entries);
    await this.#writeJournal(entries);
    for (const { log } of direct) log.isJournaled = true;
  }

  #reportWritten(written: readonly LogAppends<Log>[]): void {
    for (const { log, appends, sizeBytes, path } of written) {
      const how = { isCached: path === "page-cache" };
      for (const append of appends) log.noteWritten(append, how);
      this.#queuedBytes -= sizeBytes;
      // After a direct sync, a checkpoint has nothing to sync and recovery reads only one journal
      // entry, so the appends count as a single sector.
      this.#bytesSinceCheckpoint += path === "direct" ? sectorBytes : sizeBytes;
    }
    this.#tail.evict();
    this.#events.onProgress(written);
  }

  #reportDurable(durable: readonly LogAppends<Log>[]): void {
    if (durable.length === 0) return;
    for (const { log, appends } of durable) log.noteDurable(appends.at(-1));
    this.#events.onProgress(durable);
  }

  #checkpointIfDue(): void {
    if (!this.online) return;
    // The journal then queues behind the syncs of the checkpoint, so those count as its steps.
    if (this.#journalOrFail.isFillingUp) this.#checkpointerOrFail.hurry(this.#noteStep);
    const dueBytes = this.#checkpointerOrFail.dirtyCount * this.#checkpointBytesPerLog;
    const isDue = this.#bytesSinceCheckpoint >= Math.min(dueBytes, this.#checkpointBytes);
    if (isDue && dueBytes > 0) this.#wantsCheckpoint = true;
    if (!this.#wantsCheckpoint || this.#checkpointerOrFail.isRunning) return;
    this.#noteCheckpoint();
    void this.#checkpointerOrFail.run();
  }

  #noteCheckpoint(): void {
    this.#wantsCheckpoint = false;
    this.#bytesSinceCheckpoint = 0;
  }

  get #journalOrFail(): Journal {
    assert(this.#journal !== undefined, "the directory is still being opened");
    return this.#journal;
  }

  get #checkpointerOrFail(): Checkpointer {
    assert(this.#checkpointer !== undefined, "the directory is still being opened");
    return this.#checkpointer;
  }
}

function outageOf(error: FileError): Outage {
  return isExhaustion(error) ? "exhausted" : "failed";
}

function rejection(error: unknown): Promise<never> {
  return Promise.resolve().then(() => {
    throw error;
  });
}
