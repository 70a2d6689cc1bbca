import type { Call, Caller } from "./admission/caller.ts";
import type {
  Endpoint,
  Epoch,
  EpochEnd,
  Failure,
  Millis,
  NodeId,
  Offset,
  TopicId,
  Uuid,
} from "@sordini/base";
import type {
  AbortedTransaction,
  ProducerIdentity,
  QueueTopic,
  TransactionVersion,
} from "@sordini/model";
import type { BatchCounts } from "@sordini/records";
import type {
  BrokerMode,
  ConfigResource,
  DescribedConfig,
  DynamicKey,
  DynamicValue,
  PartitionRef,
  PartitionState,
} from "@sordini/metadata";
import type { DiskSpace, Outage } from "@sordini/storage";
import type { RecordError } from "@sordini/records";
import type { Acks } from "@sordini/replication";

export type { Acks } from "@sordini/replication";

// The values that the listeners and the broker core exchange. None of them depends on gRPC, on
// Kafka's wire protocol or on a protocol version. The operations are in `requests/`.

/** The partitions of one topic that a request names. */
export interface RequestedTopic {
  /** Empty if the request names the topic by its id. */
  readonly name: string;
  readonly topicId?: TopicId;
  readonly partitions: readonly number[];
  /** Whether a follower may serve the request (KIP-392). */
  readonly allowsFollower?: boolean;
}

/** This broker's current view of the cluster's metadata. */
export interface MetadataView {
  /** The id of this node. */
  readonly nodeId: NodeId;
  readonly clusterId: Uuid;
  /** The active controller, or -1 if this broker knows none. */
  readonly controllerId: NodeId;
  /** The finalized level of `metadata.version`. */
  readonly metadataVersion: number;
  /** The finalized level of `transaction.version`. */
  readonly transactionVersion: number;
  /** The offset up to which this broker has replayed the metadata log. */
  readonly metadataOffset: Offset;
  /** True until metadata arrives, because the broker is starting or the controllers reject it. */
  readonly isEmpty: boolean;
  /** False until the broker has replayed what was committed when it first reached a controller. */
  readonly isCaughtUp: boolean;
  /** Whether a balancing run is in progress. */
  readonly isBalancing: boolean;
  /** Calls `listener` after each change of the ACLs. Returns a function that removes it. */
  onAclsChanged(listener: () => void): () => void;
  brokers(): readonly BrokerDescription[];
  readonly topicCount: number;
  /** Returns all topics, sorted by name. */
  topics(): readonly TopicState[];
  topicState(name: string): TopicState | Failure;
  /** Returns the topic's partitions, sorted by index. */
  partitionsOf(topic: TopicState): readonly PartitionDescription[];
  topic(name: string): TopicDescription | Failure;
  topicStateById(topicId: TopicId): TopicState | Failure;
  /** Returns undefined if no topic has this id. */
  topicName(topicId: TopicId): string | undefined;
  /**
   * Returns every effective config of the resource and its source. For the cluster it returns only
   * the configs that are set. A broker cannot describe the configs of another broker.
   */
  configsOf(resource: ConfigResource): readonly DescribedConfig[] | Failure;
  /** The configs of a topic that overrides none of them. */
  topicDefaults(): readonly DescribedConfig[];
  /** The name of the controllers' listener: the first of `controller.listener.names`. */
  readonly controllerListenerName: string;
  /** The groups that have at least one group config, sorted by name. */
  configuredGroups(): readonly string[];
  /** Returns the topics for which a share group is a job queue. */
  queueTopicsOf(groupId: string): readonly QueueTopic[];
  /** Returns where a restored or mirrored topic came from (`restoreSourceKey`). */
  restoreSourceOf(topic: string): string | undefined;
  /** Returns the session timeout of the members of a consumer group (KIP-848). */
  consumerSessionTimeoutMs(groupId: string): Millis;
  /** Returns a dynamic setting of this broker. It may change at any time, so do not cache it. */
  setting<K extends DynamicKey>(key: K): DynamicValue<K>;
  /** Returns the factor to request for an internal topic, or -1 to leave it to the controller. */
  internalFactorOf(topic: string): number;
  /** Returns a broker's endpoint on a listener, or undefined if it has no such listener. */
  endpointOf(nodeId: NodeId, listener: string): Endpoint | undefined;
}

export interface BrokerDescription {
  readonly nodeId: NodeId;
  readonly rack: string | null;
  /** `sordini.host.id`, or null if the broker has not reported it. */
  readonly hostId: string | null;
  readonly fenced: boolean;
  readonly mode: BrokerMode;
  readonly endpoints: readonly ({ readonly listener: string } & Endpoint)[];
}

/**
 * An immutable snapshot of a topic. A change to any of its partitions creates a new object, so the
 * object can be the key of a cache.
 */
export interface TopicState {
  readonly name: string;
  readonly topicId: TopicId;
  readonly partitions: { readonly size: number };
}

export interface TopicDescription {
  readonly name: string;
  readonly topicId: TopicId;
  readonly partitions: readonly PartitionDescription[];
  /** The topic's overrides, without the defaults. */
  readonly configs: ReadonlyMap<string, string>;
}

/** The part of a partition's metadata that clients see. */
export type PartitionDescription = Pick<
  PartitionState,
  | "partition"
  | "leader"
  | "leaderEpoch"
  | "replicas"
  | "isr"
  | "elr"
  | "lastKnownElr"
  | "reassignment"
>;

/** A partition's current leader. The listener adds its endpoint (`MetadataView.endpointOf`). */
export interface CurrentLeader {
  readonly leaderId: NodeId;
  readonly leaderEpoch: Epoch;
}

/** The error of one partition. It names the current leader if the client should retry there. */
export interface PartitionFailure extends Failure {
  /** The invalid records of a refused batch. The valid records were not appended either. */
  readonly recordErrors?: readonly RecordError[];
  readonly currentLeader?: CurrentLeader;
  /**
   * Set by a fetch if the consumer's records diverge from this log. It holds the log's largest
   * epoch that is not above the consumer's, and the end offset of that epoch. The two can match
   * only up to that offset.
   */
  readonly diverging?: EpochEnd;
  /** The offsets of the partition, present together with `diverging`. */
  readonly bounds?: Pick<FetchedPartition, "highWatermark" | "lastStable" | "logStart">;
}

export interface ProduceRequest extends Call {
  /**
   * Any value outside `Acks` fails with INVALID_REQUIRED_ACKS. Even 0 completes only once the
   * leader has written the batches, so that the next request of a connection sees them.
   */
  readonly acks: Acks | number;
  readonly partitions: readonly ProducePartition[];
  /** Required for transactional batches, and invalid with any others (B56). */
  readonly transaction?: ProduceTransaction | undefined;
}

/** The transaction to which the batches of a produce request belong. */
export interface ProduceTransaction {
  readonly transactionalId: string;
  readonly version: TransactionVersion;
}

export interface ProducePartition extends PartitionRef {
  /** With -1 the epoch is not checked. */
  readonly leaderEpoch: Epoch;
  /**
   * One record batch. The broker keeps these bytes and writes the offset and epoch into them.
   */
  readonly batches: Uint8Array;
  /**
   * True if a broker has already checked the sizes and keys against the topic's settings, and can
   * no longer withdraw the batch. Settings that have become stricter since then do not apply.
   */
  readonly isAccepted?: boolean;
}

export interface ActiveProducer extends ProducerIdentity {
  /** The sequence of its last record, or -1 if it has written none in this epoch. */
  readonly lastSequence: number;
  /** The largest record timestamp of its last batch; -1 if that is not known. */
  readonly lastTimestamp: Millis;
  /** The coordinator epoch of its last marker, or -1 if it has none. */
  readonly coordinatorEpoch: number;
  /** The first offset of its open transaction, or null if none is open. */
  readonly transactionStart: Offset | null;
}

export interface DirectoryDescription {
  readonly path: string;
  /** False if its disk has failed or is full. */
  readonly isOnline: boolean;
  /** Why the directory is offline, or null if it is online. */
  readonly outage: Outage | null;
  /** See `LogDirectory.isOutOfSpace`. */
  readonly isOutOfSpace: boolean;
  /** The size of its file system; null if the disk has failed or does not respond. */
  readonly space: DiskSpace | null;
  readonly logs: readonly (PartitionRef & { readonly sizeBytes: number })[];
}

export interface ProduceSuccess {
  /** The offset of the first record. The records of all batches follow it without a gap. */
  readonly baseOffset: Offset;
  readonly logStart: Offset;
  /** The log append time of the records, or -1 if they keep their create time or are duplicates. */
  readonly appendTimeMs: Millis;
}

/**
 * Called exactly once for each partition of a produce request, in any order, and possibly before
 * `produce` returns.
 */
export type ProduceDone = (index: number, result: ProduceSuccess | PartitionFailure) => void;

export interface FetchRequest {
  readonly caller: Caller;
  /**
   * The consumer's rack (KIP-392). Followers in that rack serve the consumer too, and a leader in
   * another rack may redirect it to one (`preferredReplica`).
   */
  readonly rack?: string;
  readonly partitions: readonly FetchPartition[];
  /** The broker responds once this many bytes are available. With 0 it does not wait. */
  readonly minBytes: number;
  /** The longest wait for `minBytes`. An error in any partition ends the wait early. */
  readonly maxWaitMs: Millis;
  /**
   * The size limit of the response, at most the broker's `fetch.max.bytes`. Only the first batch of
   * the first partition that has one may exceed it or the partition's own limit (KIP-74).
   */
  readonly bytesMax: number;
  readonly isolation: Isolation;
}

/** Whether a consumer reads up to the high watermark or only up to the last stable offset. */
export type Isolation = "readUncommitted" | "readCommitted";

export interface FetchPartition extends PartitionRef {
  readonly leaderEpoch: Epoch;
  readonly offset: Offset;
  /**
   * The epoch of the record before `offset`, if the consumer knows it (KIP-595). See `diverging`.
   */
  readonly lastEpoch?: Epoch;
  readonly bytesMax: number;
  /**
   * The partition's position in the cursor's read order. Set it for all partitions or for none. By
   * default partitions are read in the order of assignment, and one that returns batches moves to
   * the back.
   */
  readonly rank?: number;
}

export interface FetchedPartition {
  readonly highWatermark: Offset;
  /**
   * The offset below which every transaction has ended. It is at most the high watermark, and -1 if
   * the replica does not know it yet.
   */
  readonly lastStable: Offset;
  readonly logStart: Offset;
  /**
   * Whole batches below the high watermark. They are views of shared memory: do not modify them.
   */
  readonly recordSets: readonly Uint8Array[];
  readonly sizeBytes: number;
  /** See `ReadResult.counts`. */
  readonly counts?: BatchCounts | undefined;
  /**
   * The aborted transactions that have batches in `recordSets`, in the order in which they appear
   * there. Only a `readCommitted` fetch reports them, and the field is absent if there are none.
   */
  readonly aborted?: readonly AbortedTransaction[];
  /** The offset at which the next fetch continues. */
  readonly nextOffset: Offset;
  /** A follower in the consumer's rack to fetch from instead. If set, there are no batches. */
  readonly preferredReplica?: NodeId;
}

/** Results in the order of the request's partitions. */
export type FetchResponse = readonly (FetchedPartition | PartitionFailure)[];

/** A fetch that may be waiting for records. After `cancel` its promise never settles. */
export interface FetchHandle {
  readonly response: Promise<FetchResponse>;
  cancel(): void;
}

/**
 * The fetch state of one consumer. It tracks which partitions have changed, so the cost of a round
 * does not depend on how many are assigned.
 */
export interface FetchCursor<P extends FetchPartition> {
  readonly size: number;
  /** False if this connection or the whole broker has reached its limit of assigned partitions. */
  readonly hasCapacity: boolean;
  /** Adds a partition, or moves it to another offset. Its `bytesMax` applies to each round. */
  assign(partition: P): void;
  /**
   * Returns the assigned partitions if one was added or the ACLs have changed since the previous
   * call, and otherwise none.
   */
  takeUnchecked(): P[];
  forget(partition: PartitionRef): void;
  /** Returns the offsets of a partition or its error, without reading any batches. */
  describe(partition: P): FetchedPartition | PartitionFailure;
  /**
   * Starts a round; only one may run at a time. Calls `done` once, never synchronously, with the
   * batches and errors that it found, or with nothing if `maxWaitMs` has passed. A partition that
   * fails is unassigned. The returned bytes count against the caller's budget until `sent`.
   */
  next(round: FetchRound, done: (results: readonly CursorResult<P>[]) => void): void;
  /** Makes the running round, or else the next one, respond without waiting for `minBytes`. */
  endWait(): void;
  /** Releases bytes of earlier rounds from the budget once the listener has sent them. */
  sent(bytes: number): void;
  /** Releases the cursor's resources. A running round never calls back. */
  close(): void;
}

export interface FetchRound
  extends Pick<FetchRequest, "minBytes" | "maxWaitMs" | "bytesMax" | "isolation"> {
  /** If true, partitions whose offsets may have changed are returned even without batches. */
  readonly includesEmpty?: boolean;
  /** Called when the ACLs change during the round. If it returns true, the round stops waiting. */
  readonly recheckPermissions?: (() => boolean) | undefined;
  /** Called whenever the round stops waiting and has work to do. */
  readonly onWake?: (() => void) | undefined;
}

export interface CursorResult<P extends FetchPartition> {
  /** The same object that was passed to `assign`. */
  readonly requested: P;
  readonly result: FetchedPartition | PartitionFailure;
}

export interface ListOffsetsPartition extends PartitionRef {
  readonly leaderEpoch: Epoch;
  /**
   * A timestamp selects the first record at or after it. -1 selects the latest offset, -2 the
   * earliest, and -3 the record with the largest timestamp (KIP-734).
   */
  readonly timestampMs: Millis;
  /** Where the log ends for this lookup. The default is `readUncommitted`. */
  readonly isolation?: Isolation;
}

export interface ListedOffset {
  /** -1 if no record has such a timestamp. */
  readonly offset: Offset;
  readonly timestampMs: Millis;
  readonly leaderEpoch: Epoch;
}

export interface EpochPartition extends PartitionRef {
  readonly leaderEpoch: Epoch;
  readonly epoch: Epoch;
}

export interface DeleteRecordsPartition extends PartitionRef {
  readonly leaderEpoch: Epoch;
  /** The first offset to keep. -1 means the high watermark, which deletes all committed records. */
  readonly beforeOffset: Offset;
}

export type DeletedRecords =
  /** Every replica that may become the leader starts at or after this offset (KIP-107). */
  { readonly lowWatermark: Offset } | PartitionFailure;
