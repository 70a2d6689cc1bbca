import { type PartitionKey, partitionKey } from "@sordini/base";
import {
  checkpointSyncsMax,
  hurriedCheckpointSyncsMax,
  lastCheckpointSyncsMax,
} from "../limits.ts";
import { JobSet } from "../ports/job-set.ts";
import { yieldToEventLoop } from "../ports/event-loop.ts";
import { FileError } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { LogId } from "../types.ts";
import { shouldYield, writeCheckpoint } from "./checkpoint.ts";
import { allEndedOrThrow, inParallel } from "./concurrency.ts";
import type { Journal } from "./journal.ts";
import type { Salt } from "./journal-format.ts";
import { decodeLogState, encodeLogState, type LogState } from "./log-state.ts";
import type { CommittedLog } from "./queued-append.ts";

/**
 * Takes checkpoints, which bound recovery time and free journal space. It captures the states of
 * the dirty logs between two groups, syncs their segments in the background, writes the checkpoint,
 * and then lets the journal overwrite the older groups.
 *
 * This order is essential. A checkpoint written before the segments are synced would refer to bytes
 * that a power loss can destroy. A journal file released before the checkpoint is durable may hold
 * the only durable copy of acknowledged records.
 */
export class Checkpointer {
  readonly #ports: StoragePorts;
  readonly #directory: string;
  readonly #journal: Journal;
  readonly #salt: Salt;
  readonly #onFailed: (error: FileError) => void;
  /** Each state is encoded when it changes, so that a checkpoint encodes only the dirty logs. */
  readonly #states: Map<PartitionKey, Uint8Array>;
  #dirty = new Set<CommittedLog>();
  /** The states that the running checkpoint will record once their logs are synced. */
  #captured = new Map<CommittedLog, LogState>();
  /** The renames of removed logs' directories that are still in progress. */
  readonly #renames = new JobSet();
  #running: Promise<void> | undefined;
  /** Starts the additional syncs of the running checkpoint. See `hurry`. */
  #startMoreSyncs: (() => void) | undefined;
  #onSynced: (() => void) | undefined;
  /**
   * True once a checkpoint has failed. Its logs are no longer marked dirty, so a later checkpoint
   * would record their outdated states and make recovery skip their journal entries (I13, I26).
   */
  #hasFailed = false;

  constructor(options: {
    readonly ports: StoragePorts;
    readonly directory: string;
    readonly journal: Journal;
    readonly salt: Salt;
    /** The log states in the last checkpoint. */
    readonly states: readonly LogState[];
    readonly onFailed: (error: FileError) => void;
  }) {
    this.#ports = options.ports;
    this.#directory = options.directory;
    this.#journal = options.journal;
    this.#salt = options.salt;
    this.#onFailed = options.onFailed;
    this.#states = new Map(
      options.states.map((state) => [partitionKey(state.id), encodeLogState(state)]),
    );
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** The number of logs that have changed since the last checkpoint. */
  get dirtyCount(): number {
    return this.#dirty.size;
  }

  /** Marks the log as changed since the last checkpoint. */
  noteDirty(log: CommittedLog): void {
    this.#dirty.add(log);
  }

  /**
   * Leaves a removed log out of the checkpoints that are written from now on. They wait until its
   * directory has been `renamed`, because until then only the journal says what must become of it.
   */
  forget(id: LogId, renamed: Promise<void>): void {
    void this.#renames.add(renamed);
    this.#states.delete(partitionKey(id));
  }

  /** Ensures that no checkpoint, including the running one, syncs or records this closed log. */
  forgetChanges(log: CommittedLog): void {
    this.#dirty.delete(log);
    this.#captured.delete(log);
  }

  stateOf(id: LogId): LogState | undefined {
    const bytes = this.#states.get(partitionKey(id));
    return bytes === undefined ? undefined : decodeLogState(bytes);
  }

  setState(state: LogState): void {
    this.#states.set(partitionKey(state.id), encodeLogState(state));
  }

  /** Takes a checkpoint, or waits for the running one. It must be called between two groups. */
  run(): Promise<void> {
    this.#running ??= this.#take(false).finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  /**
   * Makes the running checkpoint, if there is one, sync more logs at a time, because the journal is
   * filling up. It calls `onSynced` after each of its remaining logs.
   */
  hurry(onSynced: () => void): void {
    this.#onSynced = onSynced;
    this.#startMoreSyncs?.();
  }

  /** Resolves when the running checkpoint, if there is one, has ended. */
  async ended(): Promise<void> {
    await this.#running;
  }

  /**
   * Takes the final checkpoint, unless an earlier one has failed. `isClean` sets the clean-shutdown
   * flag. Appends must have stopped.
   */
  async runLast({ isClean }: { readonly isClean: boolean }): Promise<void> {
    await this.#running;
    await this.#take(isClean);
  }

  async #take(isClean: boolean): Promise<void> {
    if (this.#hasFailed) return;
    const firstGroup = this.#journal.lastNumber + 1;
    const logs = [...this.#dirty];
    const captured = new Map(logs.map((log) => [log, log.writtenState()]));
    this.#dirty = new Set();
    this.#captured = captured;
    const syncsMax = isClean ? lastCheckpointSyncsMax : checkpointSyncsMax;
    try {
      await this.#syncLogs(captured.keys(), syncsMax);
      let index = 0;
      for (const state of captured.values()) {
        this.setState(state);
        if (shouldYield(index++)) await yieldToEventLoop(this.#ports.timers);
      }
      captured.clear();
      await this.#renames.currentEnded();
      const bounds = { salt: this.#salt, firstGroup, durableGroup: this.#journal.lastNumber };
      await writeCheckpoint(
        { ...this.#ports, directory: this.#directory },
        { ...bounds, isClean, logs: [...this.#states.values()] },
      );
      this.#journal.release(firstGroup);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.#hasFailed = true;
      this.#onFailed(error);
    }
  }

  async #syncLogs(logs: MapIterator<CommittedLog>, syncsMax: number): Promise<void> {
    const sync = async (log: CommittedLog): Promise<void> => {
      try {
        await log.checkpoint();
      } catch (error) {
        this.#captured.clear(); // This ends `logs`, so that no further sync starts.
        throw error;
      }
      this.#onSynced?.();
    };
    const hurried = Promise.withResolvers<void>();
    this.#startMoreSyncs = hurried.resolve;
    this.#onSynced = undefined;
    const moreSyncsMax = Math.max(0, hurriedCheckpointSyncsMax - syncsMax);
    await allEndedOrThrow([
      inParallel(logs, syncsMax, sync).finally(hurried.resolve),
      hurried.promise.then(() => inParallel(logs, moreSyncsMax, sync)),
    ]);
  }
}
