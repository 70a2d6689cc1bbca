import type { Epoch, Millis, Offset, TopicId } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import type { ConsumerGroup } from "./consumer/group.ts";

// What the log of one coordinator says: an immutable value, of which two neighbours share all that
// did not change. So a change of one group costs nothing for the others.

export interface Image {
  readonly groups: PersistentMap<string, ClassicGroup>;
  /** A group is in one of the two at most. */
  readonly consumerGroups: PersistentMap<string, ConsumerGroup>;
  /** By group, also of those without members or a protocol: they only keep offsets here. */
  readonly offsets: PersistentMap<string, GroupOffsets>;
}

/** By topic and partition. */
export type GroupOffsets = PersistentMap<string, TopicOffsets>;
export type TopicOffsets = PersistentMap<number, CommittedOffset>;

export interface CommittedOffset {
  /** Of the record that is to be read next. */
  readonly offset: Offset;
  /** Of the last record that was read; -1: not said. */
  readonly leaderEpoch: Epoch;
  /** What the client wanted to keep with it. */
  readonly metadata: string;
  /** Wall clock. */
  readonly committedAt: Millis;
  /** Wall clock; null: as the settings say. Only old clients ask for anything else. */
  readonly expiresAt: Millis | null;
  /** Null: not known. Another topic of the same name has another one. */
  readonly topicId: TopicId | null;
}

/** A group whose members agree among themselves who reads what: one of them assigns. */
export interface ClassicGroup {
  /** "consumer", "connect" and the like: what the members' protocols are about. */
  readonly protocolType: string;
  /** Grows by one whenever the members change or share out anew (I40). */
  readonly generation: number;
  /** That of the members' protocols by which this generation shares out; null: it is empty. */
  readonly protocol: string | null;
  /** The member that assigns; null: the generation is empty. */
  readonly leader: string | null;
  /** Since when it is stable or empty, by the wall clock; -1: its leader has yet to assign. */
  readonly settledAt: Millis;
  /** In order of id. */
  readonly members: ReadonlyMap<string, ClassicMember>;
  /** Index: the sum of the members' footprints. */
  readonly memberBytes: number;
}

/** Of one generation. */
export interface ClassicMember {
  readonly memberId: string;
  /** Given by whoever runs the member: it survives a restart (KIP-345). Null: a dynamic member. */
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: Millis;
  readonly sessionTimeoutMs: Millis;
  /** What it said to the leader, in the form of the generation's protocol. */
  readonly subscription: Uint8Array;
  /** What the leader said to it. */
  readonly assignment: Uint8Array;
}

export const emptyImage: Image = {
  groups: PersistentMap.empty(),
  consumerGroups: PersistentMap.empty(),
  offsets: PersistentMap.empty(),
};
