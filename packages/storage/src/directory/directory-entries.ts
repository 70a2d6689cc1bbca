import { Budget } from "@sordini/base";
import { concurrentLogJobsMax } from "../limits.ts";
import { deletedName, renameUnsynced } from "../log/removed-logs.ts";
import type { SharedByLogs } from "../log/segmented-log.ts";
import { FileError } from "../ports/files.ts";
import { runWithin } from "../ports/run-within.ts";
import type { LogId } from "../types.ts";

type Context = Pick<SharedByLogs, "files" | "directory" | "commits">;

/**
 * Syncs the entries of a data directory, and removes those of deleted logs. Removing a large log
 * takes too long for a checkpoint to wait, so its directory is renamed first. If the disk has
 * failed, both steps are left to recovery (I26).
 */
export class DirectoryEntries {
  readonly #shared: Context;
  readonly #renameLimiter = new Budget<null>({ total: concurrentLogJobsMax });
  readonly #removalLimiter = new Budget<null>({ total: concurrentLogJobsMax });
  #entrySync: Promise<void> = Promise.resolve();
  /** The directory sync that starts when the current one ends. */
  #nextEntrySync: Promise<void> | undefined;

  constructor(shared: Context) {
    this.#shared = shared;
  }

  /** Durably gives a log's directory the name that records its deletion. */
  async renameAsDeleted(id: LogId): Promise<void> {
    await runWithin(this.#renameLimiter, async () => {
      if (!this.#hasFailed) await renameUnsynced(this.#shared, { id, name: deletedName(id) });
    });
    if (!this.#hasFailed) await this.sync();
  }

  /** Durably removes the renamed directory. The log must not be created again until then. */
  removeDeleted(id: LogId): Promise<void> {
    const { files, directory } = this.#shared;
    return runWithin(this.#removalLimiter, async () => {
      if (this.#hasFailed) return;
      await files.remove(`${directory}/${deletedName(id)}`);
      await this.sync();
    });
  }

  /**
   * Syncs the data directory. A new log's directory entry must be durable before the journal refers
   * to it: if the journal or the checkpoint is corrupt, these entries are the only record of which
   * logs existed (I13). Calls that arrive during a sync share the next one.
   */
  sync(): Promise<void> {
    this.#nextEntrySync ??= this.#entrySync.then(() => {
      this.#nextEntrySync = undefined;
      const { files, directory, commits } = this.#shared;
      const syncing = files.syncDirectory(directory).catch((error: unknown) => {
        // A failed sync is never retried (I26).
        if (error instanceof FileError) commits.goOffline(error);
        throw error;
      });
      // The callers receive the error from `syncing`.
      this.#entrySync = syncing.catch(() => undefined);
      return syncing;
    });
    return this.#nextEntrySync;
  }

  get #hasFailed(): boolean {
    return this.#shared.commits.outage === "failed";
  }
}
