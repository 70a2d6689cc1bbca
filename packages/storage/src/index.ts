export { dirtyRatioOf } from "./cleaning/dirty-part.ts";
export { fillerBatch } from "./cleaning/fillers.ts";
export { diskSpaceOf } from "./directory/disk-space.ts";
export { findKafkaLogs, kafkaLogsMessage } from "./directory/kafka-logs.ts";
export { LogOperations } from "./directory/log-operations.ts";
export { type MetaProperties, readMetaProperties } from "./directory/meta-properties.ts";
export * from "./directory/open-log-directory.ts";
export { releaseReserveIfFull } from "./directory/reserve.ts";
export {
  DirectoryOfflineError,
  LogClosedError,
  LogCorruptError,
  asStorageError,
} from "./errors.ts";
export type * from "./directory-types.ts";
export type * from "./integrity-types.ts";
export { defaultLimits, noArrivalMs, segmentBytesMaxOn, type StorageLimits } from "./limits.ts";
export { logDirectoryName, parseLogDirectoryName, parseSegmentName } from "./log/names.ts";
export { isJournalFileName } from "./journal/journal.ts";
export { isQuarantinedCopyOf, repairDirectoryName } from "./log/removed-logs.ts";
export { expiredBeforeMs } from "./log/retention.ts";
export { yieldToEventLoop } from "./ports/event-loop.ts";
export { adviceFor } from "./ports/advice.ts";
export * from "./ports/files.ts";
export * from "./ports/key-value.ts";
export * from "./ports/quarantined-files.ts";
export * from "./ports/record-inspector.ts";
export type { StoragePorts } from "./ports/storage-ports.ts";
export type { StoredTime } from "./stored-time.ts";
export * from "./types.ts";
export { runWithin } from "./ports/run-within.ts";
