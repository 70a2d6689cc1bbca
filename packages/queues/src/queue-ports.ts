import type { Failure, Millis, Offset } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import type { AppendOnceResult, IntendedBatch } from "./append-once.ts";

export type { ShareStateStore } from "@sordini/broker/feature";
export type {
  LoadedShareState,
  LoadShareState,
  SharePartitionRef,
  WriteShareState,
} from "@sordini/coordinators";

// The interfaces through which partition leaders, the group coordinator and the scheduler call each
// other. No method rejects, and each resolves within its timeout.

/** Makes one attempt to call the leader of a partition, which may be this broker. */
export interface PartitionLeaders {
  /** Appends an intent's batch, unless the partition has it already. */
  appendOnce(request: IntendedBatch, timeoutMs: Millis): Promise<AppendOnceResult>;
  offsetsOf(partition: PartitionRef, timeoutMs: Millis): Promise<LogOffsets | Failure>;
}

export interface LogOffsets {
  readonly logStart: Offset;
  readonly highWatermark: Offset;
}
