import type { ReplicationHello, SenderEvents, SenderStream } from "./replication-stream.ts";
import type { Call, Caller } from "./admission/caller.ts";
import type {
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
  Command,
  ConfigResource,
  DescribedConfig,
  DynamicKey,
  DynamicValue,
  PartitionRef,
  PartitionState,
  QuorumChange,
  QuorumDescription,
  QuorumVoters,
  ReplyTo,
} from "@sordini/metadata";
import type { DiskSpace } from "@sordini/storage";
import type { RecordError } from "@sordini/records";
import type { GroupsApi } from "./groups/api.ts";
import type { Endpoint } from "./ports.ts";
import type { LargeRequestLimits } from "./admission/large-requests.ts";

// The broker core as its listeners see it. A listener translates its protocol into these values and
// back; nothing here knows of gRPC, of Kafka's wire protocol or of a protocol version.

/** What a listener may call. `Broker` is the one implementation; listeners' tests have others. */
export interface BrokerApi {
  /**
   * Prepares a request whose protocol has no topic ids or no leader epochs, from which the broker
   * could tell that the client has newer metadata. If a partition is not assigned to this broker,
   * the broker first catches up with the controller; then it waits for the logs that it is opening.
   * Both waits are bounded. Returns null when there is nothing to wait for. Never rejects.
   *
   * The listener resolves topic names afterwards. `produce`, cursors, `listOffsets` and
   * `deleteRecords` wait in the same way for the topic ids and leader epochs that they are given.
   */
  awaitLeaders(topics: readonly RequestedTopic[], call: Call): Promise<void> | null;
  /**
   * Appends each partition's batches and calls `done` once for each of them, when they are as safe
   * as `acks` asks or cannot become so. Takes the batches' memory over.
   */
  produce(request: ProduceRequest, done: ProduceDone): void;
  /** False: grant the producer no further credit until `onceAccepting` calls back. */
  canAccept(caller: Caller): boolean;
  /**
   * Never calls back from within the core. Memory is released in the middle of appends, and a
   * request that a listener started there would overtake the batches being appended (I49).
   */
  onceAccepting(caller: Caller, callback: () => void): void;
  /** One round of a reader that does not come back. */
  fetch(request: FetchRequest): FetchHandle;
  /**
   * For a reader that fetches again and again. THROTTLING_QUOTA_EXCEEDED: the caller, or all of
   * them together, have as many as there may be. `rack`: see `FetchRequest`.
   */
  openCursor<P extends FetchPartition>(caller: Caller, rack?: string): FetchCursor<P> | Failure;
  /** Answers in the order of `partitions`. Never rejects. */
  listOffsets(
    partitions: readonly ListOffsetsPartition[],
    call: Call,
  ): Promise<readonly (ListedOffset | PartitionFailure)[]>;
  /**
   * The largest epoch of the partition's log that is not above `epoch`, and where it ends: a reader
   * that was given more of it read what an unclean election lost (KIP-320).
   */
  endOfEpoch(requested: EpochPartition, caller: Caller): EpochEnd | PartitionFailure;
  /**
   * Deletes the records below an offset, for good, and answers when no replica that may lead has
   * them any more. In the order of `partitions`. Never rejects. OFFSET_OUT_OF_RANGE: the offset
   * lies above the high watermark (I43). POLICY_VIOLATION: the topic is only compacted.
   * REQUEST_TIMED_OUT: they are deleted here, and not yet, or not for certain, on the others.
   */
  deleteRecords(
    partitions: readonly DeleteRecordsPartition[],
    call: Call,
  ): Promise<readonly DeletedRecords[]>;
  /**
   * The idempotent producers that a partition remembers, those that wrote longest ago first. Never
   * rejects.
   */
  producersOf(
    requested: PartitionRef,
    caller: Caller,
  ): Promise<readonly ActiveProducer[] | PartitionFailure>;
  /** The log directories of this broker. */
  describeDirectories(caller: Caller): Promise<readonly DirectoryDescription[]>;
  /**
   * An identity for an idempotent producer: a new one, or the next epoch of `known`. Never rejects.
   * COORDINATOR_LOAD_IN_PROGRESS: not now.
   */
  initProducer(known: ProducerIdentity | null, call: Call): Promise<ProducerIdentity | Failure>;
  /** Consumer groups and their committed offsets. */
  readonly groups: GroupsApi;
  /** A follower broker has opened its replication stream to us. */
  acceptReplication(hello: ReplicationHello, stream: SenderStream): SenderEvents | Failure;
  /**
   * Forwards a command to the active controller, and resolves when this broker's own metadata shows
   * its effect. Never rejects.
   */
  submit<C extends Command>(command: C, call: Call): Promise<ReplyTo<C> | Failure>;
  describeQuorum(call: Call): Promise<QuorumDescription | Failure>;
  /** Adds or removes one of the controllers' voters. Never rejects. */
  changeQuorum(change: QuorumChange, call: Call): Promise<QuorumVoters | Failure>;
  readonly metadata: MetadataView;
  /** Where listeners work at requests that name very much. */
  readonly wide: LargeRequestLimits;
  /** The same for those that the active controller answers, and may let wait. */
  readonly wideCommands: LargeRequestLimits;
}

/** The partitions of one topic that a request names. */
export interface RequestedTopic {
  /** Empty if the request names the topic by its id. */
  readonly name: string;
  readonly topicId?: TopicId;
  readonly partitions: readonly number[];
  /** Whether a follower may serve the request (KIP-392). */
  readonly allowsFollower?: boolean;
}

/** The cluster as this broker knows it: reads of its metadata image. */
export interface MetadataView {
  readonly clusterId: Uuid;
  /** The active controller as far as known, else -1. */
  readonly controllerId: NodeId;
  /** The finalized level. */
  readonly metadataVersion: number;
  /** Another object whenever anything has changed but `controllerId`. */
  readonly version: object;
  /** How much of the metadata log this view holds. */
  readonly metadataOffset: Offset;
  /** No controller has told this broker anything: it starts, or they refuse it. */
  readonly isEmpty: boolean;
  brokers(): readonly BrokerDescription[];
  /** Sorted by name. */
  topics(): readonly TopicState[];
  topicState(name: string): TopicState | Failure;
  /** In the order of their numbers. */
  partitionsOf(topic: TopicState): readonly PartitionDescription[];
  topic(name: string): TopicDescription | Failure;
  topicById(topicId: TopicId): TopicDescription | Failure;
  /** Undefined where there is no such topic. */
  topicName(topicId: TopicId): string | undefined;
  /**
   * Every setting in force and where it comes from; of the cluster those that are set there. A
   * broker answers for no other one.
   */
  configsOf(resource: ConfigResource): readonly DescribedConfig[] | Failure;
  /** The configs of a topic that overrides none of them. */
  topicDefaults(): readonly DescribedConfig[];
  /** The name of the controllers' listener: the first of `controller.listener.names`. */
  readonly controllerListenerName: string;
  /** The groups that have at least one group config, sorted by name. */
  configuredGroups(): readonly string[];
  /** How long a member of this consumer group (KIP-848) may be silent. */
  consumerSessionTimeoutMs(groupId: string): Millis;
  /** A setting of this broker that may change at any time: ask each time that it is needed. */
  setting<K extends DynamicKey>(key: K): DynamicValue<K>;
  /** Where a broker listens under a listener name; undefined for one that does not. */
  endpointOf(nodeId: NodeId, listener: string): Endpoint | undefined;
}

export interface BrokerDescription {
  readonly nodeId: NodeId;
  readonly rack: string | null;
  readonly fenced: boolean;
  readonly endpoints: readonly ({ readonly listener: string } & Endpoint)[];
}

/**
 * A topic as it stands, until one of its partitions changes: then it is another object. So what was
 * made of it can be kept for as long as it is true.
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
  /** The topic's own settings, without the defaults. */
  readonly configs: ReadonlyMap<string, string>;
}

/** A partition of the metadata, as far as clients are told of it. */
export type PartitionDescription = Pick<
  PartitionState,
  "partition" | "leader" | "leaderEpoch" | "replicas" | "isr"
>;

export type Acks = -1 | 0 | 1;

/** Who leads now; a listener adds the endpoint under its own name (`MetadataView.endpointOf`). */
export interface CurrentLeader {
  readonly leaderId: NodeId;
  readonly leaderEpoch: Epoch;
}

/** A partition's error as a value; names the current leader when the client should go there. */
export interface PartitionFailure extends Failure {
  /** Of a batch that was refused: the records to blame. None of the others was taken either. */
  readonly recordErrors?: readonly RecordError[];
  readonly currentLeader?: CurrentLeader;
  /**
   * Of a fetch: what the reader has is not what this log has there. They may agree up to the end of
   * this epoch, the largest here that is not above the reader's.
   */
  readonly diverging?: EpochEnd;
  /** The offsets of the partition, present together with `diverging`. */
  readonly bounds?: Pick<FetchedPartition, "highWatermark" | "lastStable" | "logStart">;
}

export interface ProduceRequest extends Call {
  /** Any other number than Acks is answered with INVALID_REQUIRED_ACKS. */
  readonly acks: Acks | number;
  readonly partitions: readonly ProducePartition[];
}

export interface ProducePartition extends PartitionRef {
  /** -1: do not check. */
  readonly leaderEpoch: Epoch;
  /** Whole record batches. The core stamps offset and epoch into these bytes and keeps them. */
  readonly batches: Uint8Array;
}

/**
 * By which an idempotent producer's batches are told from others. A partition takes the first batch
 * of an epoch with sequence 0, and after that none of an earlier epoch (I27).
 */
export interface ProducerIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface ActiveProducer extends ProducerIdentity {
  /** Of its last record; -1: it has written none in this epoch. */
  readonly lastSequence: number;
  /** The largest record timestamp of its last batch; -1 if that is not known. */
  readonly lastTimestamp: Millis;
}

export interface DirectoryDescription {
  readonly path: string;
  /** False: its disk failed or is full. */
  readonly isOnline: boolean;
  /** The size of its file system; null if the disk has failed or does not respond. */
  readonly space: DiskSpace | null;
  readonly logs: readonly (PartitionRef & { readonly sizeBytes: number })[];
}

export interface ProduceSuccess {
  /** Of the first record; those of all batches follow each other from here. */
  readonly baseOffset: Offset;
  readonly logStart: Offset;
  /** What all its records have as their time; -1: their producer's, or it was there already. */
  readonly appendTimeMs: Millis;
}

/**
 * Called exactly once for each partition of a produce request, in any order, perhaps before
 * `produce` returns.
 */
export type ProduceDone = (index: number, result: ProduceSuccess | PartitionFailure) => void;

export interface FetchRequest {
  readonly caller: Caller;
  /**
   * Where the reader is, if he wants to read nearby (KIP-392): then followers in his rack serve
   * him, too, and a leader elsewhere may name one (`preferredReplica`).
   */
  readonly rack?: string;
  readonly partitions: readonly FetchPartition[];
  /** The broker responds once this many bytes are available. With 0 it does not wait. */
  readonly minBytes: number;
  /** The longest wait for `minBytes`. An error in any partition ends the wait at once. */
  readonly maxWaitMs: Millis;
  /**
   * The size limit of the response, at most the broker's `fetch.max.bytes`. Only the first batch of
   * the first partition that has one may exceed it or the partition's own limit (KIP-74).
   */
  readonly bytesMax: number;
  readonly isolation: Isolation;
}

/** How far a reader may read: to the high watermark, or only what no open transaction holds up. */
export type Isolation = "readUncommitted" | "readCommitted";

export interface FetchPartition extends PartitionRef {
  readonly leaderEpoch: Epoch;
  readonly offset: Offset;
  /** Epoch of the record before `offset`, where the reader knows it (KIP-595): see `diverging`. */
  readonly lastEpoch?: Epoch;
  readonly bytesMax: number;
  /**
   * The position in a cursor's read order, for all of its partitions or for none. By default they
   * are read in the order of assignment, and a partition that returns batches moves to the back.
   */
  readonly rank?: number;
}

export interface FetchedPartition {
  readonly highWatermark: Offset;
  /** Where `readCommitted` ends: the high watermark, until there are transactions. */
  readonly lastStable: Offset;
  readonly logStart: Offset;
  /** Whole batches below the high watermark, views that must not be changed. */
  readonly runs: readonly Uint8Array[];
  readonly sizeBytes: number;
  /** Where the next fetch continues. */
  readonly nextOffset: Offset;
  /** A follower in the reader's rack has it, too: go on there. Here there are no batches then. */
  readonly preferredReplica?: NodeId;
}

/** Results in the order of the request's partitions. */
export type FetchResponse = readonly (FetchedPartition | PartitionFailure)[];

/** A fetch that may be parked; `cancel` drops it without an answer (the connection went away). */
export interface FetchHandle {
  readonly response: Promise<FetchResponse>;
  cancel(): void;
}

/**
 * The fetches of one reader. It knows what has news, so that a round costs what changed and not
 * what is assigned.
 */
export interface FetchCursor<P extends FetchPartition> {
  readonly size: number;
  /** False: neither this caller nor all together may read more partitions. */
  readonly hasCapacity: boolean;
  /** Adds a partition, or moves it to another offset; its `bytesMax` is for one round. */
  assign(partition: P): void;
  forget(partition: PartitionRef): void;
  /** Where a partition stands, or why it cannot be read, without any of its batches. */
  standing(partition: P): FetchedPartition | PartitionFailure;
  /**
   * Begins a round, one at a time, and calls `done` once, never before this has returned: with what
   * there is to read and what failed, perhaps with nothing when the time is over. What failed is
   * forgotten. What was answered counts as held until `sent` says that it is not.
   */
  next(round: FetchRound, done: (results: readonly CursorResult<P>[]) => void): void;
  /** So many bytes of answers have left the memory: a reader that pauses then holds nothing. */
  sent(bytes: number): void;
  /** Nothing is answered any more. */
  close(): void;
}

export interface FetchRound
  extends Pick<FetchRequest, "minBytes" | "maxWaitMs" | "bytesMax" | "isolation"> {
  /** If true, partitions whose offsets may have changed are returned even without batches. */
  readonly includesEmpty?: boolean;
}

export interface CursorResult<P extends FetchPartition> {
  /** The very object that was assigned. */
  readonly requested: P;
  readonly result: FetchedPartition | PartitionFailure;
}

export interface ListOffsetsPartition extends PartitionRef {
  readonly leaderEpoch: Epoch;
  /** >= 0: first record at or after it; -1 latest, -2 earliest, -3 largest timestamp (KIP-734). */
  readonly timestampMs: Millis;
}

export interface ListedOffset {
  /** -1 when no record is that new. */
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
  /** The first offset to keep; -1: the high watermark, so that all that is committed goes. */
  readonly beforeOffset: Offset;
}

export type DeletedRecords =
  /** KIP-107: every replica that may lead starts there or later. */
  { readonly lowWatermark: Offset } | PartitionFailure;
