// "@sordini/streams/internal" lets the simulator run an instance on its own runtime. It is not
// published.

export type * from "./contracts/local-state.ts";
export * from "./admin/prepare.ts";
export * from "./contracts/operator.ts";
export type * from "./contracts/plan.ts";
export * from "./contracts/store.ts";
export type * from "./contracts/task.ts";
export { MemoryStore } from "./memory/memory-store.ts";
export { type InstanceOptions, startInstance } from "./runtime/instance.ts";
export { addCounts, noCounts } from "./task/results.ts";
export { checkStages } from "./task/stages.ts";
export { createTask } from "./task/task.ts";
export { buildPlan } from "./topology/build-plan.ts";
export { resolvePartitionCounts } from "./topology/partition-counts.ts";
export { planOf } from "./topology/plans.ts";
export * from "./queries/service.ts";
export { MemoryStoreProvider } from "./memory/memory-provider.ts";
export { LocalState } from "./restore/local-state.ts";
export { openStateDirectory } from "./stores/state-directory.ts";
