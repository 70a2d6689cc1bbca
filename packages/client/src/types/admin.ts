import type { ConfigChange, ConfigResource, ReplicaAssignment } from "@sordini/model";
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
import type { TopicPartition } from "./topic.ts";
import type { StartPosition } from "./consumer.ts";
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
import type {
  BrokerLogDirs,
  ClusterDescription,
  DescribedConfig,
  NewQuorumVoter,
  QuorumDescription,
  QuorumVoter,
} from "./cluster-admin.ts";
import type {
  CreatedTopic,
  DeletedRecords,
  ElectionResult,
  ListOffsetsOptions,
  ListedOffset,
  NewTopic,
  RecordDeletion,
  TopicDescription,
  TopicListing,
} from "./topic-admin.ts";
import type { UserAdmin } from "./user-admin.ts";

export type { BrokerMode, ConfigChange, ConfigResource, ReplicaAssignment } from "@sordini/model";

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
   * With a `topicId`, it keeps a later topic of that name, and rejects with `UNKNOWN_TOPIC_ID`.
   */
  deleteTopics(
    topics: readonly (string | Pick<TopicDescription, "name" | "topicId">)[],
  ): Promise<void>;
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
   * `GROUP_SUBSCRIBED_TO_TOPIC` while a member subscribes to the topic (KIP-496), and with
   * `TOPIC_AUTHORIZATION_FAILED` if the client may not read a topic. With no topics, it only checks
   * that the group exists and that the client has the Delete permission on it.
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
