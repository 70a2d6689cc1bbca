import type { BrokerEpoch, Epoch, Failure, NodeId, Rng, TopicId, Uuid } from "@sordini/base";
import type { Image } from "./image.ts";
import type { ConfigResource, MetadataRecord, PartitionState } from "./records.ts";
import type { Registration } from "./session.ts";

// The commands that the active controller accepts, and their replies. `plan` turns a command into
// records and a reply, and the controller sends the reply only after the records have committed. A
// reply has the same `kind` as its command. A command that fails entirely returns a Failure.

export type Command = AdminCommand | LeaderCommand | BrokerCommand;

/** Commands that an administrator sends to any broker, which forwards them to the controller. */
export type AdminCommand =
  | CreateTopics
  | DeleteTopics
  | CreatePartitions
  | AlterConfigs
  | ElectLeaders
  | UnregisterBroker
  | FinalizeMetadataVersion;

/** Commands that a broker sends on its own behalf. */
export type LeaderCommand = AlterPartition | AllocateProducerIds;

/** Commands that the controller submits when a broker registers, sends a heartbeat or times out. */
export type BrokerCommand = RegisterBroker | UnfenceBroker | FenceBroker | ShutDownBroker;

export type CommandKind = Command["kind"];
export type CommandReply = CommandReplies[CommandKind];
export type ReplyTo<C extends Command> = CommandReplies[C["kind"]];

export interface CommandReplies {
  readonly createTopics: CreateTopicsReply;
  readonly deleteTopics: DeleteTopicsReply;
  readonly createPartitions: CreatePartitionsReply;
  readonly alterConfigs: AlterConfigsReply;
  readonly electLeaders: ElectLeadersReply;
  readonly unregisterBroker: UnregisterBrokerReply;
  readonly finalizeMetadataVersion: FinalizeMetadataVersionReply;
  readonly alterPartition: AlterPartitionReply;
  readonly allocateProducerIds: AllocateProducerIdsReply;
  readonly registerBroker: RegisterBrokerReply;
  readonly unfenceBroker: UnfenceBrokerReply;
  readonly fenceBroker: FenceBrokerReply;
  readonly shutDownBroker: ShutDownBrokerReply;
}

/** The result of planning. The caller commits `records` as one batch and then sends `reply`. */
export interface Plan<R extends CommandReply = CommandReply> {
  readonly records: readonly MetadataRecord[];
  readonly reply: R;
  /** The image after the records have been replayed. */
  readonly image: Image;
}

/** The inputs of planning other than the image. */
export interface PlanContext {
  /** The source of randomness for topic ids and replica placement. */
  readonly rng: Rng;
  /** The settings from server.properties, by key. */
  readonly staticConfigs: ReadonlyMap<string, string>;
}

// ------------------------------------------------------------------------------------------ topics

export interface CreateTopics {
  readonly kind: "createTopics";
  readonly topics: readonly NewTopic[];
  /** If true, the request is validated but nothing is changed. */
  readonly validateOnly: boolean;
}

export interface NewTopic {
  readonly name: string;
  /** -1 selects the default. It must be -1 if `assignments` is not empty. */
  readonly partitions: number;
  readonly replicationFactor: number;
  /** If empty, the controller places the replicas. */
  readonly assignments: readonly ReplicaAssignment[];
  readonly configs: readonly ConfigPair[];
}

export interface ReplicaAssignment {
  readonly partition: number;
  /** The first replica is the preferred leader. */
  readonly replicas: readonly NodeId[];
}

export interface ConfigPair {
  readonly key: string;
  /** Null selects the default, as if the key were absent. */
  readonly value: string | null;
}

/** Results in the order of the request. */
export interface CreateTopicsReply {
  readonly kind: "createTopics";
  readonly topics: readonly (CreatedTopic | NamedFailure)[];
}

export interface CreatedTopic {
  readonly name: string;
  /** Null if the request had `validateOnly`. */
  readonly topicId: TopicId | null;
  readonly partitions: number;
  readonly replicationFactor: number;
}

/** The failure of one topic, with the name from the request. */
export interface NamedFailure extends Failure {
  readonly name: string;
}

export interface DeleteTopics {
  readonly kind: "deleteTopics";
  readonly names: readonly string[];
  readonly topicIds: readonly TopicId[];
}

/** The results for `names` come first, then those for `topicIds`, each in request order. */
export interface DeleteTopicsReply {
  readonly kind: "deleteTopics";
  readonly topics: readonly (DeletedTopic | DeleteTopicFailure)[];
}

export interface DeletedTopic {
  readonly name: string;
  readonly topicId: TopicId;
}

/** The identifier that the request did not use is null. */
export interface DeleteTopicFailure extends Failure {
  readonly name: string | null;
  readonly topicId: TopicId | null;
}

export interface CreatePartitions {
  readonly kind: "createPartitions";
  readonly topics: readonly NewPartitions[];
  readonly validateOnly: boolean;
}

export interface NewPartitions {
  readonly name: string;
  /** The total number of partitions after the change. */
  readonly count: number;
  /** The assignments of the new partitions only. If empty, the controller places the replicas. */
  readonly assignments: readonly ReplicaAssignment[];
}

/** Results in the order of the request. */
export interface CreatePartitionsReply {
  readonly kind: "createPartitions";
  readonly topics: readonly (GrownTopic | NamedFailure)[];
}

export interface GrownTopic {
  readonly name: string;
  /** The total number of partitions after the change. */
  readonly partitions: number;
}

// ----------------------------------------------------------------------------------------- configs

/** Sets or deletes individual keys (KIP-339). Other keys of the resource are unchanged. */
export interface AlterConfigs {
  readonly kind: "alterConfigs";
  readonly changes: readonly ConfigChange[];
  /** For these resources, every key that `changes` omits is reset to its default. */
  readonly replaced?: readonly ConfigResource[];
  readonly validateOnly: boolean;
}

export interface ConfigChange {
  readonly resource: ConfigResource;
  readonly key: string;
  /** Null resets the key to its default. */
  readonly value: string | null;
  /** Appends the items of `value` to the effective list, or subtracts them from it. */
  readonly items?: "append" | "subtract";
}

/** One result per resource, in order of first mention. The changes to one resource are atomic. */
export interface AlterConfigsReply {
  readonly kind: "alterConfigs";
  readonly results: readonly (AlteredConfigs | ConfigFailure)[];
}

export interface AlteredConfigs {
  readonly resource: ConfigResource;
}

export interface ConfigFailure extends Failure {
  readonly resource: ConfigResource;
}

// --------------------------------------------------------------------------------------- elections

export interface ElectLeaders {
  readonly kind: "electLeaders";
  /** `unclean` elects a replica outside the ISR if no ISR member is live. This can lose records. */
  readonly election: "preferred" | "unclean";
  /** Null selects all partitions. The reply then lists only those whose leader changed. */
  readonly partitions: readonly TopicPartition[] | null;
}

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

export interface ElectLeadersReply {
  readonly kind: "electLeaders";
  readonly results: readonly (ElectedLeader | ElectionFailure)[];
}

export interface ElectedLeader extends TopicPartition {
  readonly leader: NodeId;
}

export interface ElectionFailure extends Failure, TopicPartition {}

// ---------------------------------------------------------------------------------------- upgrades

/** Raises `metadata.version` after all nodes are upgraded, enabling the records of that level. */
export interface FinalizeMetadataVersion {
  readonly kind: "finalizeMetadataVersion";
  /** 0 selects the newest level that the active controller supports. The reply reports it. */
  readonly level: number;
  /** If true, the request is validated but nothing is changed. */
  readonly validateOnly?: boolean;
}

export interface FinalizeMetadataVersionReply {
  readonly kind: "finalizeMetadataVersion";
  readonly level: number;
}

// --------------------------------------------------------------------------------- broker requests

/** A leader proposes new in-sync replica sets (KIP-497). */
export interface AlterPartition {
  readonly kind: "alterPartition";
  readonly brokerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  /** Authenticates the sender, because only brokers and controllers know this id. */
  readonly incarnationId: Uuid;
  readonly changes: readonly IsrChange[];
}

export interface IsrChange {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly leaderEpoch: Epoch;
  /** The partition epoch that the leader last saw: the change is a compare-and-set (I19). */
  readonly partitionEpoch: number;
  readonly isr: readonly IsrMember[];
}

/**
 * A proposed ISR member, with the broker epoch under which it reported its log end offset
 * (KIP-903). The epoch is -1 for a current member that has not yet reported to this leader.
 */
export interface IsrMember {
  readonly brokerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
}

/** Results in the order of the request. */
export interface AlterPartitionReply {
  readonly kind: "alterPartition";
  readonly results: readonly (PartitionState | IsrChangeFailure)[];
}

export interface IsrChangeFailure extends Failure {
  readonly topicId: TopicId;
  readonly partition: number;
  /** The committed state, on which the leader can base its next change. Null if unknown. */
  readonly current: PartitionState | null;
}

export interface AllocateProducerIds {
  readonly kind: "allocateProducerIds";
  readonly brokerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  /** Authenticates the sender, as in AlterPartition. */
  readonly incarnationId: Uuid;
}

/** The `count` ids starting at `firstProducerId` are never allocated again (I29). */
export interface AllocateProducerIdsReply {
  readonly kind: "allocateProducerIds";
  readonly firstProducerId: number;
  readonly count: number;
}

// --------------------------------------------------------------------------------- broker sessions

/**
 * One batch of records is limited in size (B23), and `remaining` counts the partitions that did not
 * fit. While it is above 0, submit the command again after this plan has committed. Submitting a
 * finished command again is harmless.
 */
export interface Progress {
  readonly remaining: number;
}

/** Registers a broker process. The controller validates the omitted fields before planning. */
export interface RegisterBroker
  extends Omit<
    Registration,
    "clusterId" | "metadataOffset" | "previousBrokerEpoch" | "recordedBrokerEpoch"
  > {
  readonly kind: "registerBroker";
}

export interface RegisterBrokerReply extends Progress {
  readonly kind: "registerBroker";
  /** -1 while `remaining` is above 0, because the broker is not registered yet. */
  readonly brokerEpoch: BrokerEpoch;
}

/** Allows a broker that has caught up with the metadata log to lead partitions and join ISRs. */
export interface UnfenceBroker {
  readonly kind: "unfenceBroker";
  readonly brokerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
}

export interface UnfenceBrokerReply extends Progress {
  readonly kind: "unfenceBroker";
}

/** Moves leadership off a broker and removes it from every ISR that has another member. */
export interface FenceBroker {
  readonly kind: "fenceBroker";
  readonly brokerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
}

export interface FenceBrokerReply extends Progress {
  readonly kind: "fenceBroker";
}

/** Performs a controlled shutdown. Submit it on each heartbeat until `leadershipsLeft` is 0. */
export interface ShutDownBroker {
  readonly kind: "shutDownBroker";
  readonly brokerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
}

export interface ShutDownBrokerReply extends Progress {
  readonly kind: "shutDownBroker";
  /**
   * The number of partitions that the broker still leads and that a live replica could take over
   * once it is in sync. Partitions without another live replica are not counted, because waiting
   * for them would not help. At 0, the broker may stop.
   */
  readonly leadershipsLeft: number;
}

/** Removes a fenced broker permanently. Its replicas stay assigned to its id. */
export interface UnregisterBroker {
  readonly kind: "unregisterBroker";
  readonly brokerId: NodeId;
}

export interface UnregisterBrokerReply extends Progress {
  readonly kind: "unregisterBroker";
}
