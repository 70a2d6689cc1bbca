// The history that a workload records, and the checkers of the log's promises. They are pure, so
// simulated runs and runs of real processes are held to the same rules.

export * from "./history.ts";
export * from "./log-checkers.ts";
export * from "./log-history.ts";
export * from "./run-index.ts";
export * from "./transactions/atomic-visibility.ts";
export * from "./transactions/exactly-once.ts";
export type * from "./transactions/history.ts";
