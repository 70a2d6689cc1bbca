import type { NodeId } from "../types.ts";

/**
 * A log that this node leads, as a `CommandPipeline` sees it: the controller's metadata log or a
 * broker's partition. The implementation also replays the entries that commit.
 */
export interface ReplicatedLog<State> {
  /** Returns the state after the last committed entry. */
  committed(): State;
  /**
   * Appends an entry and calls `done` exactly once. Commits are reported in log order, after
   * `committed()` includes the entry. If an entry fails, so do all entries that were appended after
   * it and before its `done` was called.
   */
  append(entry: Uint8Array, done: (end: AppendOutcome) => void, effect: Effect<State>): void;
  /**
   * Confirms a reply that appends nothing. The controller's log resolves to null once it is certain
   * that this node was still the leader at the time of the call, and that `committed()` includes
   * everything that had been committed by then. A log whose replies may safely be stale can check
   * less (see `CoordinatorLog.confirm`).
   */
  confirm(): Promise<Refused | null>;
}

/** Replaying an entry on `before` gives `after`, so a log that has `before` need not replay it. */
export interface Effect<State> {
  readonly before: State;
  readonly after: State;
}

export type AppendOutcome = { readonly outcome: "committed" } | Refused | InDoubt;

/** The entry is not in the log and never will be. */
export interface Refused {
  readonly outcome: "refused";
  readonly reason: "busy" | "notLeading";
  /** The current leader, if it is known. */
  readonly leaderId: NodeId | null;
}

/** Leadership was lost after the append, so the entry may or may not commit. */
export interface InDoubt {
  readonly outcome: "inDoubt";
  readonly leaderId: NodeId | null;
}
