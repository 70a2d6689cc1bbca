import type { SordiniError } from "../errors.ts";
import type { TopicDefinition, TopicPartition } from "./topic.ts";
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

// Java's verbs and semantics. Results come in the order of the request. Items succeed or fail one
// by one: if any fails, the call rejects with the code of the first, and `items` of that error
// tells what became of each. Only where a result has an `error` of its own, the call resolves.

/** A typed topic is one, too: `{ ...orders, partitions: 3 }`. Brokers are not told its types. */
export interface NewTopic extends TopicDefinition {
  /** Default: the broker's `num.partitions`. */
  readonly partitions?: number;
  /** Default: the broker's `default.replication.factor`. */
  readonly replicationFactor?: number;
  /** Replicas by partition, the preferred leader first; instead of the two numbers. */
  readonly assignments?: readonly ReplicaAssignment[];
  readonly config?: Readonly<Record<string, string>>;
}

export interface ReplicaAssignment {
  readonly partition: number;
  readonly replicas: readonly number[];
}

export interface CreatedTopic {
  readonly name: string;
  /** Null with `validateOnly`. */
  readonly topicId: string | null;
  readonly partitions: number;
  readonly replicationFactor: number;
}

export interface TopicListing {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: number;
  readonly replicationFactor: number;
}

export interface TopicDescription {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly PartitionDescription[];
}

export interface PartitionDescription {
  readonly partition: number;
  /** Null while there is no leader. */
  readonly leader: number | null;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

export interface ConfigResource {
  readonly type: "topic" | "group" | "broker" | "cluster";
  /** Topic name, group id or node id; empty for the cluster's defaults. */
  readonly name: string;
}

export interface ConfigChange {
  readonly resource: ConfigResource;
  readonly key: string;
  /** Null: back to the default. */
  readonly value: string | null;
  /** Of a list: add the items of `value` to those in force, or take them from it. */
  readonly items?: "append" | "subtract";
}

export interface DescribedConfig {
  readonly resource: ConfigResource;
  readonly entries: readonly ConfigEntry[];
}

export interface ConfigEntry {
  readonly key: string;
  /** Null: it has none, which only settings of brokers may. */
  readonly value: string | null;
  /** Its source: "topic", "group", "broker", "cluster", "static" (the file) or "default". */
  readonly source: string;
  readonly documentation: string;
  /** "boolean", "int", "long", "double", "string" or "list". */
  readonly type: string;
  /** To change it, a server must be started anew. */
  readonly readOnly: boolean;
  /** Every value that it was given, by the name under which it was; the first is in force. */
  readonly synonyms: readonly Pick<ConfigEntry, "key" | "value" | "source">[];
}

export interface ElectionResult extends TopicPartition {
  /** Null when there was no election; `error` says why. */
  readonly leader: number | null;
  /** ELECTION_NOT_NEEDED where the leader is the right one already. */
  readonly error: SordiniError | null;
}

export interface ClusterDescription {
  readonly clusterId: string;
  /** Node id of the active controller; null while none is known. */
  readonly controllerId: number | null;
  readonly brokers: readonly BrokerDescription[];
  /** The finalized level of metadata.version; see `finalizeMetadataVersion`. */
  readonly metadataVersion: number;
}

export interface BrokerDescription {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  /** Not part of the cluster's work at the moment: down, starting or shutting down. */
  readonly fenced: boolean;
  /** Replicas and leaders on this broker. */
  readonly partitions: number;
  readonly leaders: number;
}

export interface QuorumDescription {
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly voters: readonly QuorumReplica[];
  readonly observers: readonly QuorumReplica[];
  /** How many controllers the leader's `controller.quorum.voters` lists; null if unknown. */
  readonly configuredVoterCount: number | null;
}

/** A controller that votes. A new directory makes it another voter: replace the old one by it. */
export interface QuorumVoter {
  readonly nodeId: number;
  /** Of what is told, the first characters; they are enough to name it by, as are fewer. */
  readonly directoryId: string;
}

/** A controller that is to become a voter. */
export interface NewQuorumVoter extends QuorumVoter {
  /** `host:port`. If it is given, the controller is added only if it advertises this endpoint. */
  readonly endpoint?: string;
}

export interface QuorumReplica {
  readonly nodeId: number;
  readonly directoryId: string;
  /** `host:port` of its controller listener; null if the leader does not know it. */
  readonly endpoint: string | null;
  readonly logEndOffset: number;
  /** Since the leader last heard of it; 0 for the leader, null for never. */
  readonly lastContactMs: number | null;
  /** Since it last held everything that the leader holds; null for never. */
  readonly lastCaughtUpMs: number | null;
}

export interface ListedOffset extends TopicPartition {
  /** Null when no record is that new. */
  readonly offset: number | null;
  /** Of that record; null for earliest and latest. */
  readonly timestampMs: number | null;
  readonly leaderEpoch: number;
}

export interface RecordDeletion extends TopicPartition {
  /** The first offset to keep; "latest": all that is committed when the call begins goes. */
  readonly beforeOffset: number | "latest";
}

export interface DeletedRecords extends TopicPartition {
  /** Where every replica in sync starts by now, or later. Null when there is an `error`. */
  readonly lowWatermark: number | null;
  /**
   * Nothing was deleted with OFFSET_OUT_OF_RANGE, since so much is not committed yet, and with
   * POLICY_VIOLATION, since `cleanup.policy` is `compact` alone.
   */
  readonly error: SordiniError | null;
}

export interface BrokerLogDirs {
  readonly nodeId: number;
  /** Empty when there is an `error`. */
  readonly logDirs: readonly LogDirDescription[];
  /** Why the broker did not answer. */
  readonly error: SordiniError | null;
}

export interface LogDirDescription {
  readonly path: string;
  /** False: its disk is full, or has failed. */
  readonly online: boolean;
  /** The size of its file system; null if the broker does not know it. */
  readonly totalBytes: number | null;
  /** How much of the file system the broker may still use; null if it does not know. */
  readonly usableBytes: number | null;
  /** In order of topic and partition. */
  readonly replicas: readonly (TopicPartition & { readonly sizeBytes: number })[];
}

export interface ChangeOptions {
  /** Check everything, change nothing. */
  readonly validateOnly?: boolean;
}

/** Any broker takes these calls; what only the active controller can do is forwarded there. */
export interface Admin extends AsyncDisposable {
  /** Resolves once the controllers have committed the topics and this client can see them. */
  createTopics(topics: readonly NewTopic[], options?: ChangeOptions): Promise<CreatedTopic[]>;
  deleteTopics(names: readonly string[]): Promise<void>;
  listTopics(): Promise<TopicListing[]>;
  describeTopics(names: readonly string[]): Promise<TopicDescription[]>;
  /** `count` is the new total. */
  createPartitions(
    topics: readonly {
      readonly name: string;
      readonly count: number;
      /** For the added partitions; default: placed by the controller. */
      readonly assignments?: readonly ReplicaAssignment[];
    }[],
    options?: ChangeOptions,
  ): Promise<void>;
  alterConfigs(changes: readonly ConfigChange[], options?: ChangeOptions): Promise<void>;
  /** Every setting of a topic or a broker; of the cluster those that are set for all brokers. */
  describeConfigs(resources: readonly ConfigResource[]): Promise<DescribedConfig[]>;
  /** Preferred leaders, or with `unclean` any live replica. Default: all that need one. */
  electLeaders(options?: {
    readonly partitions?: readonly TopicPartition[];
    /** A replica outside the ISR may lead where no member of it lives: records may be lost. */
    readonly unclean?: boolean;
  }): Promise<ElectionResult[]>;
  unregisterBroker(nodeId: number): Promise<void>;
  /**
   * Lets the cluster use what came with `level` of metadata.version, default the newest, and
   * answers with that level. To be called once every node runs the new version:
   * INVALID_UPDATE_VERSION names one that does not. There is no way back.
   */
  finalizeMetadataVersion(level?: number): Promise<number>;
  describeCluster(): Promise<ClusterDescription>;
  describeQuorum(): Promise<QuorumDescription>;
  /**
   * A controller that runs and follows, one of `observers`, becomes a voter, and the call answers
   * with all voters. One change at a time. Rejects with DUPLICATE_VOTER when that node is a voter
   * already, with TimeoutError when it does not catch up in time, and with INVALID_REQUEST when it
   * advertises another endpoint than the given one. Its endpoint is stored in the Raft log, so no
   * other node needs new settings.
   */
  addQuorumVoter(voter: NewQuorumVoter): Promise<QuorumVoter[]>;
  /**
   * A voter stops voting; it goes on as an observer while it runs. Rejects with VOTER_NOT_FOUND,
   * and with INVALID_REQUEST for the last voter and where no quorum would be left.
   */
  removeQuorumVoter(voter: QuorumVoter): Promise<QuorumVoter[]>;
  /** One offset a partition, from the partitions' leaders. A bare name means all its partitions. */
  listOffsets(
    sources: readonly (string | TopicPartition)[],
    at: StartPosition | "maxTimestamp",
  ): Promise<ListedOffset[]>;
  /**
   * Deletes the oldest records of partitions, for good: whoever leads next does not have them
   * either. Each deletion has its own result.
   */
  deleteRecords(deletions: readonly RecordDeletion[]): Promise<DeletedRecords[]>;
  /** What these brokers, by default all, keep on their disks. Each has its own result. */
  describeLogDirs(nodeIds?: readonly number[]): Promise<BrokerLogDirs[]>;

  /** In order of name. Never a part only: it rejects if a coordinator does not answer in time. */
  listGroups(filter?: GroupFilter): Promise<GroupListing[]>;
  /** Members and their partitions, of either protocol. Rejects with GROUP_ID_NOT_FOUND. */
  describeGroups(groups: readonly string[]): Promise<GroupDescription[]>;
  /** As `describeGroups`, and how far each group is behind in each of its partitions. */
  describeGroupLag(groups: readonly string[]): Promise<GroupLag[]>;
  /** What a group has committed, in order of topic and partition; nothing for an unknown group. */
  listGroupOffsets(group: string): Promise<GroupOffset[]>;
  /**
   * Sets where a group goes on, and creates it if need be; `validateOnly` is a dry run. Rejects,
   * with nothing changed, with NON_EMPTY_GROUP while it has members and with OFFSET_OUT_OF_RANGE.
   */
  resetGroupOffsets(
    group: string,
    reset: GroupReset,
    options?: ChangeOptions,
  ): Promise<ResetOffset[]>;
  /**
   * Deletes committed offsets, and resolves to the partitions that had one. Rejects with
   * GROUP_SUBSCRIBED_TO_TOPIC while a member subscribes to the topic (KIP-496).
   */
  deleteGroupOffsets(
    group: string,
    topics: readonly (string | TopicPartition)[],
  ): Promise<TopicPartition[]>;
  /** Deletes groups with their offsets. NON_EMPTY_GROUP while one has members. */
  deleteGroups(groups: readonly string[]): Promise<void>;
  close(): Promise<void>;
}
