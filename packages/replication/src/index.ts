export { epochEndForConsumer, recordsAtRisk } from "./divergence.ts";
export { AbortedIndex, type OffsetSpan } from "./aborted-index.ts";
export * from "./push.ts";
export * from "./follower.ts";
export { effectiveMinIsr, isUnderMinIsr, membersDelaying } from "./high-watermark.ts";
export * from "./isr.ts";
export * from "./leader.ts";
export * from "./lifecycle.ts";
export * from "./limits.ts";
export * from "./producer-codec.ts";
export type { ProducerEntry } from "./producer-entry.ts";
export * from "./producer-state.ts";
export * from "./replica.ts";
export * from "./client-checks.ts";
export * from "./tombstone-bounds.ts";
export * from "./transaction-checks.ts";
export * from "./transaction-index.ts";
export * from "./types.ts";
export {
  type Acknowledgement,
  checkAcknowledgements,
  type PartitionAcknowledgements,
} from "./share/acknowledgements.ts";
export * from "./share/share-window.ts";
export type { Delivery } from "./share/delivery.ts";
export type { RecordRange } from "./share/unfinished-ranges.ts";
export { pageSpanOf } from "./share/offset-sets.ts";
export type { LetterIntent } from "./share/letter-intent.ts";
export { only, WindowJobs } from "./share/window-jobs.ts";
