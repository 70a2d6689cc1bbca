import type { Millis } from "@sordini/base";

/** The backoff after a rejected or lost ISR proposal, which protects a busy controller. */
export const proposalPauseMs: Millis = 100;

/** The high watermark waits for a follower outside the ISR if it lags by at most this much. */
export const awaitedLagMsMax: Millis = 500;

/** How many producers of a snapshot are encoded or restored in one event-loop tick. */
export const producersPerTickMax = 2_000;
