import { EpochHistory, type Offset } from "@sordini/base";
import type { LogSnapshot, SnapshotRewind } from "../types.ts";
import type { AbortedStore } from "./aborted-store.ts";
import type { CleanedByAllFile } from "./cleaned-by-all.ts";
import type { LogCompactor } from "./log-compactor.ts";
import type { LogContents, SharedByWriters } from "./log-contents.ts";
import type { LogLifecycle } from "./log-lifecycle.ts";
import type { BatchLocation, LogReader } from "./log-reader.ts";
import type { LogSnapshots } from "./log-snapshots.ts";
import type { LogViews } from "./log-views.ts";
import type { TruncationPoint } from "./segment-index.ts";

/** The parts of a log that a truncation involves. */
interface TruncatedLog {
  readonly lifecycle: LogLifecycle;
  readonly contents: LogContents;
  readonly views: LogViews;
  readonly reader: LogReader;
  readonly snapshots: LogSnapshots;
  readonly aborted: AbortedStore;
  readonly compactor: LogCompactor;
  readonly cleanedByAll: CleanedByAllFile;
}

/**
 * Truncates the end of a log, or all of it. Truncation is the only job that overwrites data that
 * other jobs may be reading, so it first stops the cleaner and excludes all readers.
 *
 * It then waits until all appends are durable, removes the snapshots of the affected records,
 * announces itself in the journal, changes and syncs the files, and journals the new state, which
 * supersedes the log's earlier entries. Recovery finishes a truncation that was only announced.
 */
export class LogTruncator {
  readonly #shared: SharedByWriters;
  readonly #log: TruncatedLog;
  #pendingCount = 0;

  constructor(shared: SharedByWriters, log: TruncatedLog) {
    this.#shared = shared;
    this.#log = log;
  }

  /** True from a request until its truncation has ended. Nothing may be appended meanwhile. */
  get isTruncating(): boolean {
    return this.#pendingCount > 0;
  }

  /** See `PartitionLog.truncateTo`. */
  truncateTo(offset: Offset, rewind?: SnapshotRewind): Promise<void> {
    const { contents } = this.#log;
    if (offset >= contents.logEnd) return Promise.resolve();
    return this.#truncate(async () => {
      if (offset >= contents.logEnd) return; // An earlier truncation has gone further.
      await this.#removeFrom(offset, rewind);
    });
  }

  /** See `PartitionLog.truncateFullyAndStartAt`. */
  truncateFullyAndStartAt(offset: Offset, snapshot: LogSnapshot | null): Promise<void> {
    const { contents, snapshots } = this.#log;
    return this.#truncate(async () => {
      const { logEnd } = contents;
      // A crash must not leave the old log without the producers of its deleted records (I27). If
      // they are about to go, recovery must leave an empty log at offset 0, which needs none.
      if (await snapshots.needsOneAbove(offset)) await this.#reset(0);
      // A snapshot beyond the log end came from the leader, and its records are still to be copied.
      if (offset < logEnd) await snapshots.removeAbove(offset, { upTo: logEnd });
      // The snapshot is stored first: after a crash in between, the leader would not send it again.
      if (snapshot !== null) await snapshots.storeAhead(snapshot);
      await this.#reset(offset);
    });
  }

  async #truncate(changeFiles: () => Promise<void>): Promise<void> {
    const { lifecycle, compactor, views } = this.#log;
    const apply = () => views.withoutReaders(() => this.#changeDurably(changeFiles));
    this.#pendingCount += 1;
    try {
      await lifecycle.run(async () => {
        // The cleaner is stopped first, because it may be waiting to make a change of its own.
        await compactor.stop();
        await lifecycle.changeWithinJob({ apply });
      });
    } finally {
      this.#pendingCount -= 1;
    }
  }

  async #changeDurably(changeFiles: () => Promise<void>): Promise<void> {
    const { contents } = this.#log;
    const { commits } = this.#shared;
    await commits.commit(null);
    await changeFiles();
    await contents.sync();
    contents.pendingTruncation = null;
    this.#shared.noteDirty(contents); // The last checkpoint may have the truncation as pending.
    await commits.commit(contents.syncedEntry());
    contents.isJournaled = true;
    contents.isChangeUnfinished = false;
  }

  async #removeFrom(offset: Offset, rewind?: SnapshotRewind): Promise<void> {
    const { contents, views, reader, snapshots } = this.#log;
    // The log start may have risen above the offset meanwhile, or into its batch.
    const { logStart } = contents;
    const batch = offset < logStart ? null : await reader.locateBatch(views.current(), offset);
    await snapshots.removeAbove(Math.max(offset, logStart), { rewind });
    if (batch === null || batch.offset < logStart) return this.#reset(logStart);
    return this.#truncateAt(batch);
  }

  async #truncateAt(end: BatchLocation & TruncationPoint): Promise<void> {
    const { segment, offset } = end;
    const { contents } = this.#log;
    await this.#log.aborted.removeAbove(offset);
    await this.#announce("truncate", offset);
    const removed = contents.segments.takeAfter(segment);
    contents.setEnd(offset, contents.epochs.truncateTo(offset));
    await contents.segments.unlink(removed);
    segment.isSealed = false;
    await segment.truncate(end);
  }

  async #reset(offset: Offset): Promise<void> {
    const { contents } = this.#log;
    await this.#log.aborted.removeAbove(0);
    await this.#announce("reset", offset);
    contents.logStart = offset;
    contents.setEnd(offset, EpochHistory.empty);
    await contents.segments.unlink(contents.segments.takeAll());
  }

  async #announce(kind: "truncate" | "reset", offset: Offset): Promise<void> {
    const { contents, cleanedByAll } = this.#log;
    await cleanedByAll.lower(offset);
    contents.isChangeUnfinished = true;
    return this.#shared.commits.commit({ kind, id: contents.id, offset }, () => {
      contents.pendingTruncation = { offset, isReset: kind === "reset" };
      this.#shared.noteDirty(contents);
    });
  }
}
