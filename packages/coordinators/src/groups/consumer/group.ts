import type { Millis, PartitionKey, TopicId } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import { type Assignment, noPartitions } from "../assignment.ts";
import type { Protocol } from "../commands.ts";

/**
 * A KIP-848 group, whose partitions the coordinator assigns. Each member moves towards its target
 * assignment on its own and revokes only the partitions that change owner. Several records describe
 * one member, and compaction can leave them in any order.
 */
export interface ConsumerGroup {
  readonly type: "consumer";
  /** The group epoch. It increases whenever members, subscriptions or topics change. */
  readonly epoch: number;
  /** The group epoch for which the target assignment was computed. */
  readonly assignmentEpoch: number;
  /** The wall-clock time at which the target assignment was computed, or 0 if unknown. */
  readonly assignedAt: Millis;
  /** The subscribed topics by name, as they were when the epoch began. */
  readonly topics: ReadonlyMap<string, SubscribedTopic>;
  readonly members: PersistentMap<string, ConsumerMember>;
  /** The target assignment of each member. */
  readonly targets: PersistentMap<string, Assignment>;
  /** The current assignment of each member. */
  readonly assignments: PersistentMap<string, MemberAssignment>;
  /** Index: the one member that owns each partition or has yet to revoke it (I39). */
  readonly owners: PersistentMap<PartitionKey, string>;
  /** Index: the member id of each static member, by instance id. */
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
  /** Null unless the member uses the classic protocol. */
  readonly classicMemberMetadata: ClassicMemberMetadata | null;
}

/** The JoinGroup fields of a member that uses the classic protocol in a consumer group. */
export interface ClassicMemberMetadata {
  readonly sessionTimeoutMs: Millis;
  readonly supportedProtocols: readonly Protocol[];
}

export interface MemberAssignment {
  /** The member epoch, or -2 for a static member that has left temporarily. */
  readonly epoch: number;
  /** The epoch that the member still sends if it lost the response with the new one. */
  readonly previousEpoch: number;
  readonly state: MemberState;
  readonly assigned: Assignment;
  /** The partitions that the member was told to revoke and has not yet confirmed as revoked. */
  readonly revoking: Assignment;
  /** For each partition in `assigned` and `revoking`: the epoch in which the member got it. */
  readonly assignmentEpochs: ReadonlyMap<PartitionKey, number>;
}

export type MemberState =
  /** The member has its full target assignment for its epoch. */
  | "stable"
  /** The member must revoke partitions before it can advance to the next epoch. */
  | "unrevoked"
  /** The member is waiting for partitions that other members must revoke first. */
  | "unreleased";

export const emptyConsumerGroup: ConsumerGroup = {
  type: "consumer",
  epoch: 0,
  assignmentEpoch: 0,
  assignedAt: 0,
  topics: new Map(),
  members: PersistentMap.empty(),
  targets: PersistentMap.empty(),
  assignments: PersistentMap.empty(),
  owners: PersistentMap.empty(),
  instances: PersistentMap.empty(),
  memberBytes: 0,
};

export const initialAssignment: MemberAssignment = {
  epoch: 0,
  previousEpoch: 0,
  state: "stable",
  assigned: noPartitions,
  revoking: noPartitions,
  assignmentEpochs: new Map(),
};

/** The member epoch with which a static member leaves temporarily (KIP-848). */
export const staticLeaveEpoch = -2;
