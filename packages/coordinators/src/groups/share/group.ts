import {
  type Epoch,
  type Millis,
  type Offset,
  type PartitionKey,
  partitionKey,
  type TopicId,
} from "@sordini/base";
import type { PartitionRef, PersistentMap } from "@sordini/metadata";
import { firstLastingSharePage, type ShareProgress } from "@sordini/model";
import type { TopicPartitions } from "../assignment.ts";

/** A share group (KIP-932). The group and its progress never expire. */
export interface ShareGroup {
  readonly type: "share";
  /** Increases whenever a member joins, leaves or changes. */
  readonly epoch: number;
  readonly members: PersistentMap<string, ShareMember>;
  /** Each topic's partition count at its first use. Partitions added later start at offset 0. */
  readonly topics: PersistentMap<TopicId, number>;
  readonly partitions: PersistentMap<PartitionKey, SharePartition>;
  /** Index: the sum of the members' footprints. */
  readonly memberBytes: number;
  /** Index: the sum of the pages' footprints. */
  readonly pageBytes: number;
}

export interface ShareMember {
  /** The group's epoch when this member last changed. */
  readonly memberEpoch: number;
  /** The epoch that the member still sends if it has missed the response with `memberEpoch`. */
  readonly previousEpoch: number;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  /** The names are sorted and distinct. */
  readonly subscribedTopicNames: readonly string[];
  /** The subscribed topics that existed at `memberEpoch`. */
  readonly topics: readonly { readonly topicId: TopicId; readonly partitionCount: number }[];
  /** The partitions at `memberEpoch`, or null if the member has asked for all of `topics`. */
  readonly assigned: readonly TopicPartitions[] | null;
}

export interface SharePartition extends PartitionRef {
  /** Null if the progress has been deleted but some of its pages remain. */
  readonly state: SharePartitionState | null;
  readonly pages: PersistentMap<number, { readonly resetId: number; readonly content: Uint8Array }>;
}

export interface SharePartitionState {
  /**
   * Selects the valid pages (`isValidPage`). A reset is therefore one atomic record, even if the
   * tombstones of the old pages need many batches.
   */
  readonly resetId: number;
  /** Identifies the only load whose writes are accepted. */
  readonly stateEpoch: number;
  /** The leader epoch of the latest load. */
  readonly leaderEpoch: Epoch;
  /** The number of writes since that load. */
  readonly sequence: number;
  readonly progress: ShareProgress;
  /** The Unix time at which a leader last raised the count of expired records, or 0. */
  readonly expiredAtMs: Millis;
}

/** Returns the stored state of a partition, or null if the group has none. */
export function shareStateOf(
  group: ShareGroup | undefined,
  ref: PartitionRef,
): SharePartitionState | null {
  return group?.partitions.get(partitionKey(ref))?.state ?? null;
}

/** Returns whether the partition was created after the group first used its topic. */
export function isAddedLater(group: ShareGroup | undefined, ref: PartitionRef): boolean {
  return ref.partition >= (group?.topics.get(ref.topicId) ?? Number.POSITIVE_INFINITY);
}

/** Returns the progress of a group that starts at `offset`. */
export function progressAt(offset: Offset): ShareProgress {
  const counts = { ready: 0, active: 0, retrying: 0, deadLettering: 0, dead: 0, expired: 0 };
  return { start: offset, next: offset, lastEpoch: -1, counts };
}

/** Lists the partitions that a member has been assigned. */
export function assignedTo({ topics, assigned }: ShareMember): readonly TopicPartitions[] {
  if (assigned !== null) return assigned;
  return topics.map(({ topicId, partitionCount }) => ({
    topicId,
    partitions: Array.from({ length: partitionCount }, (_, partition) => partition),
  }));
}

/** Returns whether a stored page is part of a partition's state, or only awaits its deletion. */
export function isValidPage(
  [index, { resetId }]: readonly [number, { readonly resetId: number }],
  state: SharePartitionState | null,
): boolean {
  return state !== null && (resetId === state.resetId || index >= firstLastingSharePage);
}
