import type { Millis } from "@sordini/base";

/** The maximum number of voters. More than seven rarely add enough safety for their cost. */
export const votersMax = 15;
/** The maximum term or index that a message may carry. It leaves headroom below 2^53. */
export const termMax = 2 ** 48;
/** The maximum number of directory ids per node that a leader tracks: old, new and one spare. */
export const directoriesPerNodeMax = 3;
/** The maximum number of entries in one proposal. */
export const proposalEntriesMax = 1_000;
/** The largest factor by which failed elections lengthen a voter's election timeout. */
export const electionBackoffMax = 8;
/** In its first election, a candidate waits at most this many election timeouts for slow votes. */
export const voteWaitFactorMax = 32;

export interface RaftOptions {
  /** The maximum time between two messages from the leader to each peer. */
  readonly heartbeatMs: Millis;
  /** The delay between nodes that would otherwise campaign together. Allow several round trips. */
  readonly campaignStaggerMs: Millis;
  /**
   * How long a leader and its followers may be silent before the election timeout begins to run.
   * It delays neither an election after a closed connection nor the retry of an election.
   */
  readonly silenceMs: Millis;
  /**
   * A node without a leader campaigns after a random time in [min, max). A leader steps down after
   * `silenceMs` plus `max` without responses from a quorum (check-quorum, I11).
   */
  readonly electionTimeoutMs: { readonly min: Millis; readonly max: Millis };
  /** How long a restarted node waits to hear from all voters before it votes (restart.ts). */
  readonly restartWaitMs: Millis;
  /** The maximum number of entries in one append. */
  readonly appendEntriesMax: number;
  /** The maximum number of appends in flight to one follower. */
  readonly appendsInFlightMax: number;
  /** The maximum number of entries in one page of `output.committed`. */
  readonly committedEntriesMax: number;
  /** The number of uncommitted entries above which proposals are refused as busy. */
  readonly uncommittedEntriesMax: number;
  /** The maximum number of reads waiting for quorum confirmation. */
  readonly readsMax: number;
  /** The maximum number of observers that a leader replicates to. */
  readonly observersMax: number;
}

/** Defaults for a local network. The controller overrides the timings from its settings. */
export const defaultRaftOptions: RaftOptions = {
  heartbeatMs: 50,
  campaignStaggerMs: 50,
  silenceMs: 0,
  electionTimeoutMs: { min: 150, max: 300 },
  restartWaitMs: 3_000,
  appendEntriesMax: 64,
  appendsInFlightMax: 16,
  committedEntriesMax: 1_000,
  uncommittedEntriesMax: 10_000,
  readsMax: 10_000,
  observersMax: 1_000,
};
