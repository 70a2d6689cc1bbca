import type { Millis } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import type { CommittedOffset } from "./committed-offset.ts";
import type { ConsumerGroup } from "./consumer/group.ts";
import type { BytesByGroup } from "./footprint.ts";
import { noPendingOffsets, type PendingOffsets } from "./pending-offsets.ts";
import type { ShareGroup } from "./share/group.ts";

/**
 * The state that one partition of `__consumer_offsets` describes. It is immutable, and successive
 * images share everything that did not change, so a change to one group copies no other group.
 */
export interface Image {
  readonly groups: PersistentMap<string, Group>;
  /** The committed offsets by group id. A group that only stores offsets is not in `groups`. */
  readonly offsets: PersistentMap<string, GroupOffsets>;
  /** Index: the sum of the committed offsets' footprints and of what pending ones have reserved. */
  readonly offsetBytes: BytesByGroup;
  /** The offsets of open transactions. */
  readonly pending: PendingOffsets;
}

export type Group = ClassicGroup | ConsumerGroup | ShareGroup;

/** A group's committed offsets, by topic name and partition. */
export type GroupOffsets = PersistentMap<string, TopicOffsets>;
export type TopicOffsets = PersistentMap<number, CommittedOffset>;

/** A group that uses the classic protocol, in which one member computes the assignment. */
export interface ClassicGroup {
  readonly type: "classic";
  /** The kind of application, such as "consumer" or "connect". */
  readonly protocolType: string;
  /** The generation id, which increases with every rebalance (I40). */
  readonly generation: number;
  /** The selected assignment protocol, or null if the generation is empty. */
  readonly protocol: string | null;
  /** The member that computes the assignment, or null if the generation is empty. */
  readonly leader: string | null;
  /** The wall-clock time at which the group became stable or empty, or -1 before the assignment. */
  readonly settledAt: Millis;
  /** The members, sorted by id. */
  readonly members: ReadonlyMap<string, ClassicMember>;
  /** Index: the sum of the members' footprints. */
  readonly memberBytes: number;
}

/** A member of one generation, as it is stored in the log. */
export interface ClassicMember {
  readonly memberId: string;
  /** The `group.instance.id` of a static member (KIP-345), or null for a dynamic member. */
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: Millis;
  readonly sessionTimeoutMs: Millis;
  /** The member's metadata for the selected protocol. */
  readonly subscription: Uint8Array;
  /** The assignment that the leader computed for the member. */
  readonly assignment: Uint8Array;
}

export const emptyImage: Image = {
  groups: PersistentMap.empty(),
  offsets: PersistentMap.empty(),
  offsetBytes: PersistentMap.empty(),
  pending: noPendingOffsets,
};

/** Returns whether the group has committed or pending offsets. */
export function hasOffsets({ offsets, pending }: Image, groupId: string): boolean {
  return offsets.has(groupId) || pending.byGroup.has(groupId);
}

/** Returns the group if it exists and is a classic group. */
export function classicGroupOf({ groups }: Image, groupId: string): ClassicGroup | undefined {
  const group = groups.get(groupId);
  return group?.type === "classic" ? group : undefined;
}

/** Returns the group if it exists and is a consumer group. */
export function consumerGroupOf({ groups }: Image, groupId: string): ConsumerGroup | undefined {
  const group = groups.get(groupId);
  return group?.type === "consumer" ? group : undefined;
}

/** Returns the group if it exists and is a share group. */
export function shareGroupOf({ groups }: Image, groupId: string): ShareGroup | undefined {
  const group = groups.get(groupId);
  return group?.type === "share" ? group : undefined;
}
