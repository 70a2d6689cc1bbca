import type { RaftOptions } from "./types.ts";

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
