import type { Epoch, Failure, Millis, Offset } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import type { SharePage, ShareProgress } from "@sordini/model";

// The interfaces through which partition leaders, the group coordinator and the scheduler call each
// other. No method rejects, and each resolves within its timeout.

/** Identifies the state of one share group in one partition. */
export interface SharePartitionRef {
  readonly groupId: string;
  readonly partition: PartitionRef;
}

/** Takes over the stored state, and creates it if there is none. */
export interface LoadShareState extends SharePartitionRef {
  readonly kind: "loadShareState";
  readonly leaderEpoch: Epoch;
  /** Where `share.auto.offset.reset` starts. A partition that was added later starts at 0. */
  readonly initialOffset: Offset;
}

export interface LoadedShareState {
  /**
   * Identifies this load. Every later load, reset or deletion invalidates it, and no value is used
   * twice, even after the group has been deleted.
   */
  readonly stateEpoch: number;
  readonly progress: ShareProgress;
  /** All pages that have unfinished records, in any order. */
  readonly pages: readonly SharePage[];
}

/** Stores the progress and the changed pages atomically. */
export interface WriteShareState extends SharePartitionRef {
  readonly kind: "writeShareState";
  readonly stateEpoch: number;
  /**
   * Counts the writes since the load, from 1. A write whose number is not above the stored one
   * changes nothing and succeeds, so a leader also uses it to check its state epoch.
   */
  readonly sequence: number;
  readonly progress: ShareProgress;
  readonly pages: readonly SharePage[];
}

/** The group coordinator's store. Both methods respond after the commit. */
export interface ShareStateStore {
  /**
   * Fails with FENCED_LEADER_EPOCH if a later leader has loaded the state, and with
   * GROUP_ID_NOT_FOUND if there is no such share group.
   */
  loadShareState(request: LoadShareState, timeoutMs: Millis): Promise<LoadedShareState | Failure>;
  /** Fails with FENCED_STATE_EPOCH, which is final. The leader retries all other errors. */
  writeShareState(request: WriteShareState, timeoutMs: Millis): Promise<Failure | null>;
}

/** Makes one attempt to call the leader of a partition, which may be this broker. */
export interface PartitionLeaders {
  /**
   * Appends one batch without a producer id, with the broker's own rights and `acks=all`. The topic
   * validates it like any other. After an error, it may still be stored.
   */
  append(partition: PartitionRef, batch: Uint8Array, timeoutMs: Millis): Promise<Failure | null>;
  offsetsOf(partition: PartitionRef, timeoutMs: Millis): Promise<LogOffsets | Failure>;
}

export interface LogOffsets {
  readonly logStart: Offset;
  readonly highWatermark: Offset;
}
