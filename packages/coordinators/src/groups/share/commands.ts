import type { Epoch, Failure, Millis, Offset } from "@sordini/base";
import type { PartitionRef, TopicPartition } from "@sordini/metadata";
import type { SharePage, ShareProgress } from "@sordini/model";
import type { TopicPartitions } from "../assignment.ts";

export type ShareCommand =
  ShareHeartbeat | LoadShareState | WriteShareState | AlterShareOffsets | DeleteShareOffsets;

export type ShareReply =
  | ShareHeartbeatReply
  | ShareOffsetsReply
  | (LoadedShareState & { readonly kind: "loadShareState" });

/** Joins, stays in or leaves a share group. A null field has not changed. */
export interface ShareHeartbeat {
  readonly kind: "shareHeartbeat";
  readonly groupId: string;
  readonly memberId: string;
  /** 0 joins the group, and -1 leaves it. */
  readonly memberEpoch: number;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly subscribedTopicNames: readonly string[] | null;
  /** A member that fetches from all brokers at once sets this in every heartbeat. */
  readonly wantsAllPartitions?: boolean | undefined;
}

export interface ShareHeartbeatReply {
  readonly kind: "shareHeartbeat";
  readonly memberEpoch: number;
  readonly heartbeatIntervalMs: Millis;
  /** Null if the member already has its assignment. */
  readonly assignment: readonly TopicPartitions[] | null;
}

/** Resets the group's start offsets. The offset -1 deletes a partition's progress. */
export interface AlterShareOffsets {
  readonly kind: "alterShareOffsets";
  readonly groupId: string;
  readonly items: readonly (TopicPartition & { readonly offset: Offset })[];
}

/** Deletes the progress in all partitions of the given topics. */
export interface DeleteShareOffsets {
  readonly kind: "deleteShareOffsets";
  readonly groupId: string;
  readonly items: readonly { readonly topic: string }[];
}

export interface ShareOffsetsReply {
  readonly kind: "shareOffsets";
  /** The result for each item, in request order. */
  readonly results: readonly (Failure | null)[];
}

/** Identifies the state of one share group in one partition. */
export interface SharePartitionRef {
  readonly groupId: string;
  readonly partition: PartitionRef;
}

/** Gives a partition's leader the stored state, which it creates if there is none. */
export interface LoadShareState extends SharePartitionRef {
  readonly kind: "loadShareState";
  readonly leaderEpoch: Epoch;
  /** Where `share.auto.offset.reset` starts. A partition that was added later starts at 0. */
  readonly initialOffset: Offset;
  /** If this is set, a missing group is created, and this principal is charged for it. */
  readonly creator?: string;
}

export interface LoadedShareState {
  /**
   * Identifies this load. Every later load, reset or deletion invalidates it, and no value is used
   * twice, even after the group has been deleted. The values have no order.
   */
  readonly stateEpoch: number;
  readonly progress: ShareProgress;
  /** All pages that have unfinished records, in any order. */
  readonly pages: readonly SharePage[];
}

/** Stores the progress and the changed pages atomically. */
export interface WriteShareState extends SharePartitionRef {
  readonly kind: "writeShareState";
  /** The leader's current epoch, if it has been re-elected and has kept its locks. */
  readonly leaderEpoch?: Epoch;
  readonly stateEpoch: number;
  /**
   * Counts the writes since the load, from 1. A write whose number is not above the stored one
   * changes nothing and succeeds, so a leader also uses it to check its state epoch. A write that
   * skips a number is fenced, so a retry must repeat both the number and the content.
   */
  readonly sequence: number;
  readonly progress: ShareProgress;
  readonly pages: readonly SharePage[];
}
