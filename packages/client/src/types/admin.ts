import type { BrokerMode, ConfigChange, ConfigResource, ReplicaAssignment } from "@sordini/model";
import type { SordiniError } from "../errors.ts";
import type { AclAdmin } from "./acl-admin.ts";
import type { ChangeOptions, CreateTopicsOptions } from "./change-options.ts";
import type { EventAdmin } from "./event-admin.ts";
import type { BatchPosition, ReadBatchesOptions, StoredBatches } from "./batch-admin.ts";
import type { MoveAdmin } from "./move-admin.ts";
import type { QuotaAdmin } from "./quota-admin.ts";
import type { BrokerConnections, ConnectionFilter } from "./connection-admin.ts";
import type {
  NodeQuarantineListing,
  QuarantinedPath,
  QuarantineFilter,
} from "./quarantine-admin.ts";
import type { TopicDefinition, TopicPartition } from "./topic.ts";
import type { Isolation, StartPosition } from "./consumer.ts";
import type {
  GroupDescription,
  GroupFilter,
  GroupLag,
  GroupListing,
  GroupOffset,
  GroupReset,
  ResetOffset,
} from "./group-admin.ts";
import type { BackupAdmin } from "./backup-admin.ts";
import type { JobAdmin } from "./jobs.ts";
import type { HealthAdmin, LeaderlessQuorum } from "./health-admin.ts";
import type { QueueAdmin } from "./queue-admin.ts";
import type {
  BrokerTraffic,
  ClusterHistory,
  HistoryQuery,
  TrafficOptions,
} from "./traffic-admin.ts";
import type { TransactionDescription, TransactionFilter } from "./transaction-admin.ts";
import type { UserAdmin } from "./user-admin.ts";

export type { BrokerMode, ConfigChange, ConfigResource, ReplicaAssignment } from "@sordini/model";

/**
 * A topic to create. You can spread a typed topic into it: `{ ...orders, partitions: 3 }`. Its
 * serdes are not sent to the cluster.
 */
export interface NewTopic extends TopicDefinition {
  /** The number of partitions. Default: the broker's `num.partitions`. */
  readonly partitions?: number;
  /** The number of replicas per partition. Default: the broker's `default.replication.factor`. */
  readonly replicationFactor?: number;
  /** An explicit replica placement, instead of `partitions` and `replicationFactor`. */
  readonly assignments?: readonly ReplicaAssignment[];
  /** Topic settings, such as `{ "min.insync.replicas": "2" }`. */
  readonly config?: Readonly<Record<string, string>>;
}

/** A result of `createTopics`. */
export interface CreatedTopic {
  readonly name: string;
  /** The topic's id, or null with `validateOnly`. */
  readonly topicId: string | null;
  readonly partitions: number;
  readonly replicationFactor: number;
}

/** A result of `listTopics`. */
export interface TopicListing {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: number;
  readonly replicationFactor: number;
}

/** A result of `describeTopics`. */
export interface TopicDescription {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly PartitionDescription[];
}

/** The leader and replicas of a partition. */
export interface PartitionDescription {
  readonly partition: number;
  /** The leader's broker id, or null if the partition has no leader. */
  readonly leader: number | null;
  readonly leaderEpoch: number;
  /** The broker ids of all replicas, starting with the preferred leader. */
  readonly replicas: readonly number[];
  /** The broker ids of the in-sync replicas. */
  readonly isr: readonly number[];
  /** The eligible leader replicas: those outside `isr` with all committed records (KIP-966). */
  readonly elr: readonly number[];
  /** The replicas that were eligible until they may have lost unsynced or corrupt records. */
  readonly lastKnownElr: readonly number[];
  /** The `replicas` that a running move is adding. They are not expected to be in sync. */
  readonly adding: readonly number[];
  /** The `replicas` that a running move will remove. */
  readonly removing: readonly number[];
}

/** A result of `describeConfigs`. */
export interface DescribedConfig {
  readonly resource: ConfigResource;
  readonly entries: readonly ConfigEntry[];
}

/** A setting and its effective value. */
export interface ConfigEntry {
  readonly key: string;
  /** The effective value. Only a broker setting can be null, which means that it is unset. */
  readonly value: string | null;
  /**
   * Where the value comes from: "topic", "group", "broker", "cluster", "static" (the server's
   * startup configuration) or "default".
   */
  readonly source: string;
  /** A description of the setting. */
  readonly documentation: string;
  /** "boolean", "int", "long", "double", "string", "list" or "password". Kafka has more. */
  readonly type: string;
  /** Whether changing the setting requires a server restart. */
  readonly readOnly: boolean;
  /** All values that apply to the setting, in order of precedence. The first is effective. */
  readonly synonyms: readonly Pick<ConfigEntry, "key" | "value" | "source">[];
  /** @internal If a topic or group sets the value itself, the one that a reset would revert to. */
  readonly overriddenValue?: string;
}

/** A result of `electLeaders`. */
export interface ElectionResult extends TopicPartition {
  /** The new leader's broker id, or null if `error` is set. */
  readonly leader: number | null;
  /** Why no leader was elected. `ELECTION_NOT_NEEDED` means that the right broker already leads. */
  readonly error: SordiniError | null;
}

/** The result of `describeCluster`. */
export interface ClusterDescription {
  readonly clusterId: string;
  /** The node id of the active controller, or null if none is known. */
  readonly controllerId: number | null;
  readonly brokers: readonly BrokerDescription[];
  /** The finalized level of `metadata.version`. See `finalizeMetadataVersion`. */
  readonly metadataVersion: number;
  /** The number of partitions without a leader. On Kafka, only visible topics count. */
  readonly offlinePartitions: number;
}

/** A registered broker. */
export interface BrokerDescription {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  /** Names the broker's machine (`sordini.host.id`). Null if unknown, as on Kafka. */
  readonly hostId: string | null;
  /**
   * True while the broker is down, starting or shutting down. Only an active controller fences
   * brokers, so this can be out of date while `controllerId` is null.
   */
  readonly fenced: boolean;
  readonly mode: BrokerMode;
  /** The number of replicas on this broker. */
  readonly partitions: number;
  /** The number of partitions that this broker leads. */
  readonly leaders: number;
}

/** The state of the controllers' Raft quorum. */
export interface QuorumDescription {
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly voters: readonly QuorumReplica[];
  readonly observers: readonly QuorumReplica[];
  /**
   * How many controllers the leader's `controller.quorum.voters` lists, or null if unknown.
   * @internal
   */
  readonly configuredVoterCount: number | null;
}

/** A voting controller. A node with a new metadata directory counts as a different voter. */
export interface QuorumVoter {
  readonly nodeId: number;
  /**
   * The id of the metadata directory. Results contain only its first few characters, and requests
   * accept any prefix of it.
   */
  readonly directoryId: string;
}

/** A controller that is to become a voter. */
export interface NewQuorumVoter extends QuorumVoter {
  /** `host:port`. If it is given, the controller is added only if it advertises this endpoint. */
  readonly endpoint?: string;
}

/** A voter or observer, as the quorum's leader sees it. */
export interface QuorumReplica {
  readonly nodeId: number;
  readonly directoryId: string;
  /** The `host:port` of its controller listener, or null if the leader does not know it. */
  readonly endpoint: string | null;
  readonly logEndOffset: number;
  /** Milliseconds since the leader last heard from it: 0 for the leader, and null for never. */
  readonly lastContactMs: number | null;
  /** Milliseconds since it was last fully caught up with the leader, or null for never. */
  readonly lastCaughtUpMs: number | null;
  /** True while this controller holds committed entries that the leader lacks. */
  readonly hasDiverged?: boolean;
}

/** Options for `listOffsets`. */
export interface ListOffsetsOptions {
  /**
   * With "read_uncommitted" (the default), a partition ends at its high watermark. With
   * "read_committed", it ends at its last stable offset, where its oldest open transaction begins.
   */
  readonly isolation?: Isolation | undefined;
}

/** A result of `listOffsets`. */
export interface ListedOffset extends TopicPartition {
  /** The offset, or null if no record is as recent as the requested time. */
  readonly offset: number | null;
  /** The timestamp of the record at `offset`. Null for "earliest" and "latest". */
  readonly timestampMs: number | null;
  readonly leaderEpoch: number;
}

/** A request to delete a partition's oldest records. */
export interface RecordDeletion extends TopicPartition {
  /** The first offset to keep. "latest" deletes all records committed before the call. */
  readonly beforeOffset: number | "latest";
  /**
   * The id that the topic must have. If it was deleted and created again, nothing is deleted, and
   * the error is `UNKNOWN_TOPIC_ID`. Default: the topic that has the name at the time of the call.
   * Kafka cannot check the id, so there the client checks it just before it sends the request.
   */
  readonly topicId?: string;
}

/** A result of `deleteRecords`. */
export interface DeletedRecords extends TopicPartition {
  /** The lowest log start offset among the in-sync replicas. */
  readonly lowWatermark: number;
}

/** A result of `describeLogDirs`. */
export interface BrokerLogDirs {
  readonly nodeId: number;
  /** The broker's log directories. Empty if `error` is set. */
  readonly logDirs: readonly LogDirDescription[];
  /** Why the broker could not be queried, or null. */
  readonly error: SordiniError | null;
}

/** One log directory of a broker. */
export interface LogDirDescription {
  readonly path: string;
  /** False if the disk is full or has failed. */
  readonly online: boolean;
  /** The size of the file system, or null if unknown. */
  readonly totalBytes: number | null;
  /** The free space that the broker can use, or null if unknown. */
  readonly usableBytes: number | null;
  /** The replicas in this directory, sorted by topic and partition. */
  readonly replicas: readonly (TopicPartition & { readonly sizeBytes: number })[];
}

/**
 * Manages topics, settings, consumer groups and the cluster. The methods follow Kafka's Java admin
 * client, and results are in request order.
 *
 * Any call can reject with a `SordiniError`: `TimeoutError` or `ConnectionError` in an outage (a
 * change may still take effect), `AuthenticationError`, a code that ends in `AUTHORIZATION_FAILED`,
 * `INVALID_CONFIG` or `INVALID_REQUEST` for a bad argument, `UNKNOWN_TOPIC_OR_PARTITION`,
 * `CLIENT_CLOSED`, `BROKER_ID_NOT_REGISTERED`, `POLICY_VIOLATION` if it exceeds a limit, or
 * `UNSUPPORTED_VERSION` if the cluster lacks the feature. Each method names its other common
 * errors.
 *
 * The items of a call succeed or fail individually. If any item fails, the call rejects with the
 * first error, whose `items` lists every result. The exceptions are calls whose results have their
 * own `error` field: those resolve.
 *
 * On Kafka, a change waits up to 5 s until every running broker has applied it. That needs Describe
 * on the cluster; without it, the call waits for half a second instead.
 */
export interface Admin
  extends AclAdmin,
    BackupAdmin,
    JobAdmin,
    EventAdmin,
    QueueAdmin,
    HealthAdmin,
    MoveAdmin,
    UserAdmin,
    QuotaAdmin {
  /**
   * Creates topics, and waits up to 5 s for their partitions to have leaders. Rejects with
   * `TOPIC_ALREADY_EXISTS` if a name is taken, unless `ifNotExists` is set, and with
   * `INVALID_REPLICATION_FACTOR` if there are too few brokers.
   */
  createTopics(topics: readonly NewTopic[], options?: CreateTopicsOptions): Promise<CreatedTopic[]>;
  /**
   * Deletes topics and their records for good. Rejects with `TOPIC_DELETION_DISABLED` if
   * `delete.topic.enable` is false, and with `INVALID_TOPIC_EXCEPTION` for an internal topic.
   */
  deleteTopics(names: readonly string[]): Promise<void>;
  /** Lists the cluster's topics. Rejects like any `Admin` call. */
  listTopics(): Promise<TopicListing[]>;
  /** Returns the partitions, leaders and replicas of each topic. Rejects if one is unknown. */
  describeTopics(names: readonly string[]): Promise<TopicDescription[]>;
  /**
   * Grows topics to a total of `count` partitions. Rejects with `INVALID_PARTITIONS` unless that is
   * more than they have.
   */
  createPartitions(
    topics: readonly {
      readonly name: string;
      readonly count: number;
      /** The placement of the new partitions. By default, the controller chooses. */
      readonly assignments?: readonly ReplicaAssignment[];
    }[],
    options?: ChangeOptions,
  ): Promise<void>;
  /** Changes only the listed settings, at run time. A bad one rejects with `INVALID_CONFIG`. */
  alterConfigs(changes: readonly ConfigChange[], options?: ChangeOptions): Promise<void>;
  /**
   * Returns all settings of each resource. For the cluster, returns only those that are set.
   * Rejects for an unknown topic.
   */
  describeConfigs(resources: readonly ConfigResource[]): Promise<DescribedConfig[]>;
  /**
   * Moves leadership to the preferred replicas, by default for all partitions that need it. With
   * `unclean`, a partition without a live in-sync replica elects an out-of-sync one, which can lose
   * acknowledged records. Each partition's result has its own `error`.
   */
  electLeaders(options?: {
    readonly partitions?: readonly TopicPartition[];
    /** Allows an out-of-sync replica to lead if no in-sync one is alive. May lose records. */
    readonly unclean?: boolean;
  }): Promise<ElectionResult[]>;
  /**
   * Removes the registration of a broker that is gone for good or has lost its disk. Rejects with
   * `BROKER_ID_NOT_REGISTERED`, or with `INVALID_REQUEST` while the broker runs.
   */
  unregisterBroker(nodeId: number): Promise<void>;
  /**
   * Completes an upgrade by raising `metadata.version` to `level` (default: the latest), and
   * returns the new level. This cannot be undone. Rejects with `INVALID_UPDATE_VERSION` if a node
   * does not support that level.
   */
  finalizeMetadataVersion(level?: number): Promise<number>;
  /** Returns the cluster's id, active controller and brokers. Rejects like any `Admin` call. */
  describeCluster(): Promise<ClusterDescription>;
  /** Returns the controllers' leader, voters and observers. Rejects like any `Admin` call. */
  describeQuorum(): Promise<QuorumDescription>;
  /** @internal Like `describeQuorum`, but it waits only a few seconds for a leader. */
  surveyQuorum(): Promise<{ kind: "described"; quorum: QuorumDescription } | LeaderlessQuorum>;
  /**
   * Promotes a running observer to a voter, and returns all voters. Only one change can run at a
   * time. The voter's endpoint is stored in the Raft log, so other nodes need no new settings.
   *
   * Rejects with `DUPLICATE_VOTER` if the node is already a voter, with `TimeoutError` if it does
   * not catch up in time, and with `INVALID_REQUEST` if it advertises a different endpoint.
   */
  addQuorumVoter(voter: NewQuorumVoter): Promise<QuorumVoter[]>;
  /**
   * Demotes a voter to an observer, and returns the remaining voters. Rejects with
   * `VOTER_NOT_FOUND` if there is no such voter, and with `INVALID_REQUEST` if the remaining voters
   * could not form a quorum.
   */
  removeQuorumVoter(voter: QuorumVoter): Promise<QuorumVoter[]>;
  /**
   * Returns each partition's offset at the given position, which must not itself be an offset. A
   * topic name means all partitions. `{ endOfEpoch }` returns the log's latest leader epoch that is
   * at most the given one, and the offset at which it ends, which reveals a truncation (KIP-320).
   * Rejects with `INVALID_TIMESTAMP` for an invalid time.
   */
  listOffsets(
    sources: readonly (string | TopicPartition)[],
    at: StartPosition | "maxTimestamp" | { readonly endOfEpoch: number },
    options?: ListOffsetsOptions,
  ): Promise<ListedOffset[]>;
  /**
   * Permanently deletes the records before an offset, on all replicas. Rejects if any partition
   * fails, with each result in the error's `items`. After `OFFSET_OUT_OF_RANGE` (the offset is
   * above the high watermark) or `POLICY_VIOLATION` (`cleanup.policy` is only `compact`), that
   * partition is unchanged.
   */
  deleteRecords(deletions: readonly RecordDeletion[]): Promise<DeletedRecords[]>;
  /** Returns the disk usage of brokers, by default all. Each result has its own `error`. */
  describeLogDirs(nodeIds?: readonly number[]): Promise<BrokerLogDirs[]>;
  /**
   * Lists who is connected to each broker, and who has used plaintext recently. Each result has its
   * own `error`. @beta
   */
  listConnections(filter?: ConnectionFilter): Promise<BrokerConnections[]>;
  /**
   * Lists the data that each broker and controller keeps but does not serve, such as stray and
   * corrupt logs. It needs Describe on the cluster. Each result has its own `error`. @beta
   */
  listQuarantine(filter?: QuarantineFilter): Promise<NodeQuarantineListing[]>;
  /**
   * Permanently deletes one quarantined item, which may be the only copy of its records, and
   * returns its size. It needs Alter on the cluster. Rejects with INVALID_REQUEST for a path that
   * is not in the node's quarantine. @beta
   */
  deleteQuarantined(item: QuarantinedPath): Promise<{ readonly sizeBytes: number }>;
  /**
   * Returns each broker's cumulative counters of records, bytes and latency. It needs Describe on
   * the cluster. Each result has its own `error`.
   * @internal
   */
  describeTraffic(options?: TrafficOptions): Promise<BrokerTraffic[]>;
  /**
   * Returns the last hour of traffic or lag, which brokers that serve the console keep in memory.
   * Traffic needs Describe on the topic, or else on the cluster. Lag includes only the groups and
   * topics that the caller may describe. Rejects if every broker fails.
   * @internal
   */
  describeHistory(query: HistoryQuery): Promise<ClusterHistory>;
  /**
   * Reads a few batches at one position in each of many partitions, without decompressing or
   * decoding them. It needs Read on the topics. Each result has its own `error`.
   * @internal
   */
  readBatches(
    positions: readonly BatchPosition[],
    options?: ReadBatchesOptions,
  ): Promise<StoredBatches[]>;

  /**
   * Lists consumer groups by name. Rejects instead of returning a partial list. Without Describe on
   * `__consumer_offsets`, it can miss a group whose coordinator is changing, as Kafka's clients do.
   */
  listGroups(filter?: GroupFilter): Promise<GroupListing[]>;
  /**
   * Returns each group's members and assignments. Rejects with `GROUP_ID_NOT_FOUND` if a group does
   * not exist.
   */
  describeGroups(groups: readonly string[]): Promise<GroupDescription[]>;
  /** Adds each partition's lag to the result of `describeGroups`, and rejects like it. */
  describeGroupLag(groups: readonly string[]): Promise<GroupLag[]>;
  /**
   * Returns a group's committed offsets, sorted by partition, or none for an unknown group. Rejects
   * like any `Admin` call.
   */
  listGroupOffsets(group: string): Promise<GroupOffset[]>;
  /**
   * Sets a group's committed offsets, and creates the group if needed. Changes nothing and rejects
   * if the group has members (`NON_EMPTY_GROUP`) or an offset is outside the log
   * (`OFFSET_OUT_OF_RANGE`). With `validateOnly`, the group may have members.
   */
  resetGroupOffsets(
    group: string,
    reset: GroupReset,
    options?: ChangeOptions,
  ): Promise<ResetOffset[]>;
  /**
   * Deletes committed offsets, and returns the partitions that had one. Rejects with
   * `GROUP_SUBSCRIBED_TO_TOPIC` while a member subscribes to the topic (KIP-496). With no topics,
   * it only checks that the group exists and that the client has the Delete permission on it.
   */
  deleteGroupOffsets(
    group: string,
    topics: readonly (string | TopicPartition)[],
  ): Promise<TopicPartition[]>;
  /**
   * Deletes groups and their offsets. Rejects with `NON_EMPTY_GROUP` if a group has members, and
   * with `GROUP_ID_NOT_FOUND` if it does not exist.
   */
  deleteGroups(groups: readonly string[]): Promise<void>;

  /**
   * Lists the transactional ids in sorted order. Rejects instead of returning a partial list.
   * Without Describe on `__transaction_state`, it can miss an id whose coordinator is changing.
   */
  listTransactions(filter?: TransactionFilter): Promise<TransactionDescription[]>;
  /**
   * Describes an id's latest transaction. Rejects with `TRANSACTIONAL_ID_NOT_FOUND` if no producer
   * has used the id, or if it has expired.
   */
  describeTransaction(transactionalId: string): Promise<TransactionDescription>;
  /**
   * Aborts the id's open transaction, so that its producer can neither add to it nor commit it.
   * `wasOpen` is false if none was open, which includes the case that an earlier attempt aborted it
   * and its response was lost. Rejects with `TRANSACTIONAL_ID_NOT_FOUND` for an unknown id.
   * On Kafka, this also fences the producer.
   */
  abortTransaction(transactionalId: string): Promise<{ readonly wasOpen: boolean }>;
}
