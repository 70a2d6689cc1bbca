import { assert, Fifo } from "@sordini/base";
import { DirectoryOfflineError } from "../errors.ts";
import { logsPerTickMax, type StorageLimits } from "../limits.ts";
import { yieldToEventLoop } from "../ports/event-loop.ts";
import { FileError, isExhaustion } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { Outage } from "../types.ts";
import type { Checkpointer } from "./checkpointer.ts";
import { allEndedOrThrow } from "./concurrency.ts";
import type { Journal } from "./journal.ts";
import type { ControlEntry, JournalEntry } from "./journal-format.ts";
import type { CommittedLog, QueuedAppend } from "./queued-append.ts";

// All appended bytes are written here. The appends that arrive while one group is being synced form
// the next group. A worker thread writes and syncs the journal while the event loop writes the same
// bytes to the segment files. Appends have no promises: `onProgress` reports their completion.

/** A journal entry other than an append. Without an entry, it is a barrier in the queue. */
interface ControlOperation {
  readonly kind: "control";
  readonly entry: ControlEntry | null;
  /**
   * Called synchronously when the entry becomes durable, so that the next checkpoint sees its
   * effect.
   */
  readonly onDurable: () => void;
  readonly onFailed: (error: Error) => void;
}

/** How an append becomes durable: through the journal, by syncing its segment, or not at all. */
type WritePath = "journal" | "direct" | "page-cache";

interface Group<Log extends CommittedLog> {
  readonly appends: QueuedAppend<Log>[];
  readonly journaled: JournalEntry[];
  readonly controls: ControlOperation[];
  readonly byLog: Map<Log, QueuedAppend<Log>[]>;
  /** Each log's path is chosen once per group, because its configuration may change meanwhile. */
  readonly paths: Map<Log, WritePath>;
}

/**
 * Returns true if a group should be synced in its segments instead of being journaled. Writing a
 * second copy to the journal is cheaper than one sync per file, unless each file receives several
 * megabytes. (With warm journal pages, 3 x 1 MiB took 5.7 ms journaled and 7.4 ms directly, and 3 x
 * 4 MiB took 21 ms and 27 ms.) A device that is limited by bandwidth is better off without the
 * copy, so very large groups for few files bypass the journal.
 */
function shouldSyncDirectly(group: { fileCount: number; sizeBytes: number }): boolean {
  return group.fileCount <= 4 && group.sizeBytes / group.fileCount >= 2 * 1024 * 1024;
}

/** A cache that can drop appends once they are written. */
interface Evictable {
  evict(): void;
}

/** The callbacks through which the group commit reports progress and failure. */
export interface CommitEvents<Log> {
  /** Called in group order when the writtenEnd or durableEnd of these logs has advanced. */
  onProgress(logs: Iterable<Log>): void;
  /**
   * Called when a write or sync has failed and writing has stopped (I26). See `LogDirectoryEvents`.
   */
  onOffline(reason: string): void;
}

/**
 * Queues the appends and journal entries of all logs in a directory, and commits them in groups.
 */
export class GroupCommit<Log extends CommittedLog> {
  readonly #ports: Pick<StoragePorts, "timers">;
  readonly #events: CommitEvents<Log>;
  readonly #tail: Evictable;
  readonly #groupBytesMax: number;
  readonly #checkpointBytes: number;
  readonly #checkpointBytesPerLog: number;
  readonly #queue = new Fifo<QueuedAppend<Log> | ControlOperation>();
  #journal: Journal | undefined;
  #checkpointer: Checkpointer | undefined;
  #queuedBytes = 0;
  #isRunning = false;
  /** Resolves when the loop that writes the groups has run out of work. */
  #loop: Promise<void> = Promise.resolve();
  #bytesSinceCheckpoint = 0;
  #wantsCheckpoint = false;
  #outage: Outage | null = null;
  /** The error for all further operations, once the directory has failed or was closed. */
  #refusal: DirectoryOfflineError | undefined;

  constructor(options: {
    readonly ports: Pick<StoragePorts, "timers">;
    readonly events: CommitEvents<Log>;
    readonly tail: Evictable;
    readonly limits: StorageLimits;
  }) {
    this.#ports = options.ports;
    this.#events = options.events;
    this.#tail = options.tail;
    const { groupBytesMax, journalFileBytes, checkpointBytes } = options.limits;
    this.#checkpointBytesPerLog = options.limits.checkpointBytesPerLog;
    this.#groupBytesMax = Math.min(groupBytesMax, Math.floor(journalFileBytes / 4));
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

  get outage(): Outage | null {
    return this.#outage;
  }

  /**
   * Stops all writing permanently and fails the queued operations (I26). This also applies to a
   * full disk, although space may be freed later: after a failed sync the page cache may differ
   * from the device, and only recovery, which rewrites the data, can restore a known state.
   */
  goOffline(error: FileError): void {
    const isFirst = this.#outage === null;
    const isWorse = this.#outage === "exhausted" && !isExhaustion(error);
    if (!isFirst && !isWorse) return;
    this.#outage = outageOf(error);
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
      const group = this.#take();
      try {
        await this.#commit(group);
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

  #take(): Group<Log> {
    const appends: QueuedAppend<Log>[] = [];
    const controls: ControlOperation[] = [];
    const operations: (QueuedAppend | ControlOperation)[] = [];
    const byLog = new Map<Log, QueuedAppend<Log>[]>();
    let sizeBytes = 0;
    for (let next = this.#queue.first; next !== undefined; next = this.#queue.first) {
      const isFull = next.kind === "append" && sizeBytes + next.bytes.length > this.#groupBytesMax;
      if (isFull && sizeBytes > 0) break;
      this.#queue.shift();
      operations.push(next);
      if (next.kind === "control") {
        controls.push(next);
        continue;
      }
      sizeBytes += next.bytes.length;
      appends.push(next);
      const sameLog = byLog.get(next.log);
      if (sameLog === undefined) byLog.set(next.log, [next]);
      else sameLog.push(next);
    }
    const paths = this.#choosePaths(byLog);
    const journaled = operations.flatMap((operation) => entryOf(operation, paths));
    return { appends, journaled, controls, byLog, paths };
  }

  #choosePaths(byLog: ReadonlyMap<Log, readonly QueuedAppend[]>): Map<Log, WritePath> {
    const journaledAppendBytesMax = this.#journalOrFail.journaledAppendBytesMax;
    const paths = new Map<Log, WritePath>();
    let fileCount = 0;
    let sizeBytes = 0;
    for (const [log, appends] of byLog) {
      if (
        log.config.durability === "page-cache" &&
        !appends.some((append) => append.requiresSync)
      ) {
        paths.set(log, "page-cache");
        continue;
      }
      const logBytes = appends.reduce((sum, append) => sum + append.bytes.length, 0);
      paths.set(log, !log.isJournaled || logBytes > journaledAppendBytesMax ? "direct" : "journal");
      fileCount += 1;
      sizeBytes += logBytes;
    }
    if (fileCount === 0 || !shouldSyncDirectly({ fileCount, sizeBytes })) return paths;
    for (const [log, path] of paths) if (path === "journal") paths.set(log, "direct");
    return paths;
  }

  async #commit(group: Group<Log>): Promise<void> {
    const logs = [...group.byLog.keys()];
    const durable = logs.filter((log) => group.paths.get(log) !== "page-cache");
    await this.#reserve(group.journaled);
    await allEndedOrThrow([this.#writeJournal(group.journaled), this.#writeSegments(group)]);
    // This must precede the direct syncs, whose log states have to reflect the journaled entries.
    for (const control of group.controls) if (control.entry !== null) control.onDurable();
    const direct = durable.filter((log) => group.paths.get(log) === "direct");
    if (direct.length > 0) await this.#syncDirectly(direct);
    for (const log of durable) log.noteDurable((group.byLog.get(log) as QueuedAppend[]).at(-1));
    for (const control of group.controls) if (control.entry === null) control.onDurable();
    if (durable.length > 0) this.#events.onProgress(durable);
  }

  /** Waits for journal space. This happens between groups, so that a checkpoint is consistent. */
  async #reserve(entries: readonly JournalEntry[]): Promise<void> {
    if (entries.length === 0) return;
    while (!this.#journalOrFail.hasCapacityFor(entries)) {
      this.#noteCheckpoint();
      await this.#checkpointerOrFail.run();
      if (this.#refusal !== undefined) throw this.#refusal;
    }
  }

  async #writeJournal(entries: readonly JournalEntry[]): Promise<void> {
    if (entries.length === 0) return;
    if (await this.#journalOrFail.write(entries)) this.#wantsCheckpoint = true;
  }

  async #writeSegments(group: Group<Log>): Promise<void> {
    if (group.appends.length === 0) return;
    const writes: Promise<void>[] = [];
    let synchronousWrites = 0;
    try {
      for (const [segment, appends] of Map.groupBy(group.appends, (each) => each.segment)) {
        const buffers = appends.map((append) => append.bytes);
        const pending = segment.write(buffers, (appends[0] as QueuedAppend).position);
        if (pending instanceof Promise) {
          pending.catch(() => undefined); // The error is thrown below, perhaps some ticks later.
          writes.push(pending);
        } else {
          synchronousWrites += 1;
          if (synchronousWrites % logsPerTickMax === 0) await yieldToEventLoop(this.#ports.timers);
        }
      }
    } finally {
      await allEndedOrThrow(writes);
    }
    for (const append of group.appends) {
      append.log.noteWritten(append, { isCached: group.paths.get(append.log) === "page-cache" });
      this.#queuedBytes -= append.bytes.length;
      this.#bytesSinceCheckpoint += append.bytes.length;
    }
    this.#tail.evict();
    this.#events.onProgress(group.byLog.keys());
  }

  async #syncDirectly(logs: readonly CommittedLog[]): Promise<void> {
    await allEndedOrThrow(logs.map((log) => log.sync()));
    const entries = logs.map((log) => log.syncedEntry());
    await this.#reserve(entries);
    await this.#writeJournal(entries);
    for (const log of logs) log.isJournaled = true;
  }

  #checkpointIfDue(): void {
    if (!this.online) return;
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

function entryOf(
  operation: QueuedAppend | ControlOperation,
  paths: ReadonlyMap<CommittedLog, WritePath>,
): JournalEntry[] {
  if (operation.kind === "control") return operation.entry === null ? [] : [operation.entry];
  return paths.get(operation.log) === "journal" ? [operation] : [];
}
