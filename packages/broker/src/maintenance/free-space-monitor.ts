import type { Timer, Timers } from "@sordini/base";
import type { LogDirectory } from "@sordini/storage";
import { slowRetryMs } from "../limits.ts";

/**
 * Polls the log directories that ran out of space or file descriptors until all have recovered,
 * and deletes what it may meanwhile (docs/design/storage.md#full-disks). They are not reopened in
 * place: records that leaders counted on may have been lost, so the broker must discard all replica
 * state and register with a new broker epoch.
 */
export class FreeSpaceMonitor {
  readonly #exhausted: () => readonly LogDirectory[];
  readonly #deleteRecords: () => Promise<void>;
  readonly #timers: Timers;
  readonly #onSpaceFreed: () => void;
  #timer: Timer | undefined;
  #isFreeing = false;
  #stopped = false;

  constructor(options: {
    readonly exhausted: () => readonly LogDirectory[];
    /** Raises the log start offsets of the full logs as far as their leaders allow. */
    readonly deleteRecords: () => Promise<void>;
    readonly timers: Timers;
    /** Called once, when every exhausted directory has recovered. */
    readonly onSpaceFreed: () => void;
  }) {
    this.#exhausted = options.exhausted;
    this.#deleteRecords = options.deleteRecords;
    this.#timers = options.timers;
    this.#onSpaceFreed = options.onSpaceFreed;
  }

  start(): void {
    if (this.#stopped || this.#timer !== undefined) return;
    this.#timer = this.#timers.after(slowRetryMs, () => {
      void this.#check();
    });
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
  }

  async #check(): Promise<void> {
    const results = await Promise.all(
      this.#exhausted().map((directory) => directory.hasFreeSpace()),
    );
    this.#timer = undefined;
    // With no results, the directories have failed permanently in the meantime.
    if (this.#stopped || results.length === 0) return;
    if (!results.every(Boolean)) {
      this.start();
      if (!this.#isFreeing) void this.#freeSpace();
      return;
    }
    this.stop();
    this.#onSpaceFreed();
  }

  /** The checks do not wait for this, because it calls other brokers, which may not respond. */
  async #freeSpace(): Promise<void> {
    this.#isFreeing = true;
    await this.#deleteRecords();
    for (const directory of this.#exhausted()) await directory.reclaimSpace();
    this.#isFreeing = false;
  }
}
