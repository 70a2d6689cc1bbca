import type { Millis } from "@sordini/base";

/** Pause after an ISR proposal that was rejected or lost, so that a busy controller gets air. */
export const proposalPauseMs: Millis = 100;

/** A follower that may join the ISR is waited for when it is no further behind than this. */
export const awaitedLagMsMax: Millis = 500;

/** How many producers of a snapshot are encoded or restored in one event-loop tick. */
export const producersPerTickMax = 2_000;
