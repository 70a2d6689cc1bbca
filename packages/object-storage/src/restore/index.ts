export * from "./choose.ts";
export * from "./plan.ts";
export * from "./ports.ts";
export * from "./run.ts";
export * from "./verify.ts";
export { copyRecords, fillersOf, plainBatchOf } from "./copy-records.ts";
export { contentOf, isAppHeaderBatch, withNewTopicIds } from "./streams.ts";
export { storedPartitionsOf } from "./read-partition.ts";
export { listClusterIds } from "../format/cluster-ids.ts";
