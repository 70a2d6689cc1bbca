import type { LocalStore, StorePartition } from "../contracts/store.ts";
import { MemoryStore } from "../memory/memory-store.ts";

/**
 * - "process": run up to `stepsMax` steps. A task with nothing to process commits instead.
 * - "commit": take a checkpoint, or move the last one on by one phase. The phases are to commit
 *   it, to apply it to each local store, and to release it.
 * - "crash": discard the task with its uncommitted work, and start it again.
 */
export type Move = "process" | "commit" | "crash";

/** Decides what happens to the tasks of a `MemoryApp`. Tests use it to disturb them anywhere. */
export interface Scenario {
  readonly stepsMax: number;
  readonly scanLimit?: number;
  nextMove(): Move;
  /** Returns the copy that a task starts from. The app adds the rest of the changelog to it. */
  openStore(target: StorePartition): LocalStore;
}

/** Commits only when a task has nothing left to process, and keeps no local store. */
export const undisturbed: Scenario = {
  stepsMax: Number.POSITIVE_INFINITY,
  nextMove: () => "process",
  openStore: () => new MemoryStore(),
};
