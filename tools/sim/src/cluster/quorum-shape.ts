import type { Millis } from "@sordini/base";
import { type ControllerConfig, defaultControllerConfig } from "@sordini/controller";
import { defaultRaftOptions, type RaftOptions } from "@sordini/raft";
import type { Chance } from "@sordini/toolkit/chance";

/** The timeouts of a server with the default settings. */
export const serverTimeouts = {
  raft: { heartbeatMs: 250, silenceMs: 2_000, electionTimeoutMs: { min: 500, max: 1_000 } },
  controller: { heartbeatIntervalMs: 1_000, sessionTimeoutMs: 6_000, disconnectGraceMs: 100 },
} as const;

export function drawRaft(
  chance: Chance,
  { heartbeatMs, electionMs }: { readonly heartbeatMs: Millis; readonly electionMs: Millis },
): RaftOptions {
  return {
    ...defaultRaftOptions,
    heartbeatMs,
    campaignStaggerMs: heartbeatMs,
    // The wait outlasts many fault phases, so half of the runs omit it and have more elections.
    restartWaitMs: heartbeatMs === 50 ? defaultRaftOptions.restartWaitMs : 0,
    silenceMs: heartbeatMs === 20 ? 2 * electionMs : 0,
    electionTimeoutMs: { min: electionMs, max: 2 * electionMs },
    appendEntriesMax: chance.pick([1, 2, 64]),
    appendsInFlightMax: chance.pick([1, 2, 16]),
    committedEntriesMax: chance.pick([1, 2, 1_000]),
  };
}

export function drawController(chance: Chance): ControllerConfig {
  const heartbeatIntervalMs = chance.pick([50, 100, 500]);
  return {
    ...defaultControllerConfig,
    heartbeatIntervalMs,
    sessionTimeoutMs: heartbeatIntervalMs * chance.pick([4, 6]),
    disconnectGraceMs: chance.pick([10, 100, 100, 1_000]),
    rebalanceLeaders: chance.isHit(0.7),
    rebalanceIntervalMs: chance.pick([60, 300, 1_000, 5_000]),
    snapshotIntervalEntries: chance.pick([2, 5, 20, 10_000]),
    snapshotIntervalBytes: chance.pick([500, 4 * 1024 * 1024]),
  };
}
