import type { Millis, PartitionKey, TopicId } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import { type Assignment, noPartitions } from "../assignment.ts";
import type { Protocol } from "../commands.ts";

/**
 * A group whose coordinator assigns (KIP-848), as its log describes it. Members are not stopped for
 * each other: each is led from its present part to the one that it is to have, and only what moves
 * is let go of. Several records tell of one member, in any order once the log is compacted.
 */
export interface ConsumerGroup {
  /** Grows by one whenever members, subscriptions or topics change. */
  readonly epoch: number;
  /** For which epoch the targets are. */
  readonly assignmentEpoch: number;
  /** When the targets were computed, by the wall clock. 0: the record does not say. */
  readonly assignedAt: Millis;
  /** The topics that members subscribe to, as they were when the epoch began; by name. */
  readonly topics: ReadonlyMap<string, SubscribedTopic>;
  readonly members: PersistentMap<string, ConsumerMember>;
  /** By member: what it is to have. */
  readonly targets: PersistentMap<string, Assignment>;
  /** By member: what it has. */
  readonly parts: PersistentMap<string, MemberPart>;
  /** Index: which member has a partition, or has yet to let go of it. One at most (I39). */
  readonly owners: PersistentMap<PartitionKey, string>;
  /** Index: static members, by instance id. */
  readonly instances: PersistentMap<string, string>;
  /** Index: the sum of the members' footprints. */
  readonly memberBytes: number;
}

export interface SubscribedTopic {
  readonly topicId: TopicId;
  readonly partitions: number;
}

export interface ConsumerMember {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: Millis;
  readonly subscribedTopicNames: readonly string[];
  readonly subscribedTopicRegex: string | null;
  readonly serverAssignor: string | null;
  /** Null: it speaks the consumer protocol itself. */
  readonly classicMemberMetadata: ClassicMemberMetadata | null;
}

/** What a member says that joined by the classic protocol, and does not know that this is none. */
export interface ClassicMemberMetadata {
  readonly sessionTimeoutMs: Millis;
  readonly supportedProtocols: readonly Protocol[];
}

export interface MemberPart {
  /** How far the member has followed the group. -2: a static member that is away for a moment. */
  readonly epoch: number;
  /** It still speaks in this one when the answer with the new one was lost. */
  readonly previousEpoch: number;
  readonly state: PartState;
  readonly assigned: Assignment;
  /** What it was told to let go of, and has not said to have. */
  readonly revoking: Assignment;
  /** For each partition in `assigned` and `revoking`: the epoch in which the member got it. */
  readonly assignmentEpochs: ReadonlyMap<PartitionKey, number>;
}

export type PartState =
  /** It has all that it is to have in its epoch. */
  | "stable"
  /** It has to let go of something before it goes on. */
  | "unrevoked"
  /** It waits for what others have to let go of. */
  | "unreleased";

export const emptyConsumerGroup: ConsumerGroup = {
  epoch: 0,
  assignmentEpoch: 0,
  assignedAt: 0,
  topics: new Map(),
  members: PersistentMap.empty(),
  targets: PersistentMap.empty(),
  parts: PersistentMap.empty(),
  owners: PersistentMap.empty(),
  instances: PersistentMap.empty(),
  memberBytes: 0,
};

export const newPart: MemberPart = {
  epoch: 0,
  previousEpoch: 0,
  state: "stable",
  assigned: noPartitions,
  revoking: noPartitions,
  assignmentEpochs: new Map(),
};

export const awayEpoch = -2;
