import type { LocalStore, StorePartition } from "../contracts/store.ts";
import { MemoryStore } from "../memory/memory-store.ts";

/**
 * - "process": run up to `stepsMax` steps. A task with nothing to process commits instead.
 * - "commit": take a checkpoint, or advance the last one by one phase. The phases are to commit
 *   it, to apply it to each local store, and to release it.
 * - "crash": discard the task with its uncommitted work, and start it again.
 */
export type Action = "process" | "commit" | "crash";

/**
 * Decides when the tasks of a `MemoryApp` process, commit and crash. Tests use it to inject a crash
 * at any point.
 */
export interface Scenario {
  readonly stepsMax: number;
  readonly scanLimit?: number;
  nextAction(): Action;
  /** Returns the copy that a task starts from. The app adds the rest of the changelog to it. */
  openStore(target: StorePartition): LocalStore;
}

/**
 * The scenario of `testDriver`. A task commits only when it has nothing left to process, and
 * restores its stores in full at each restart.
 */
export const noFaults: Scenario = {
  stepsMax: Number.POSITIVE_INFINITY,
  nextAction: () => "process",
  openStore: () => new MemoryStore(),
};
