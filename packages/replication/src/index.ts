export { epochEndForConsumer, recordsAtRisk } from "./divergence.ts";
export { AbortedIndex, type OffsetSpan } from "./aborted-index.ts";
export * from "./push.ts";
export * from "./follower.ts";
export {
  acknowledgedEnd,
  effectiveMinIsr,
  hasTooFewInSync,
  isUnderMinIsr,
  membersDelaying,
} from "./high-watermark.ts";
export * from "./isr.ts";
export * from "./leader.ts";
export * from "./lifecycle.ts";
export * from "./limits.ts";
export * from "./producer-codec.ts";
export type { ProducerEntry } from "./producer-entry.ts";
export * from "./producer-state.ts";
export * from "./replica.ts";
export * from "./succession.ts";
export * from "./client-checks.ts";
export * from "./tombstone-bounds.ts";
export * from "./transaction-checks.ts";
export * from "./transaction-index.ts";
export * from "./types.ts";
