// "@sordini/streams/tools" is the entry point for the command line and the console. It loads
// neither the runtime nor LevelDB, and is not published.

export { checkAddedPartitions } from "./admin/added-partitions.ts";
export { findApp } from "./admin/app-groups.ts";
export { checkDeletedTopics } from "./admin/deleted-topics.ts";
export type { DescribedNode } from "./admin/description.ts";
export * from "./admin/inspect.ts";
export type { AppError } from "./admin/last-error.ts";
export * from "./admin/lookup.ts";
export { type ResetSummary, resetApp } from "./admin/reset.ts";
export { ownMetadataOf } from "./contracts/commit-metadata.ts";
export { StreamsError } from "./errors.ts";
export type { StoredValue } from "./operators/stored-values.ts";
export type { NodeCounts } from "./contracts/task.ts";
