// The contracts of the private API `Call`. This module has only types.

import type { Endpoint, Failure, Millis, NodeId, Offset, TopicId } from "@sordini/base";
import type { Acl } from "./acls/acl.ts";
import type { BackupSummary, GroupBackup, UserBackup } from "./backups.ts";
import type { EventCursor, EventPage, EventSubject, RecordedEvent } from "./events/index.ts";
import type { BrokerReport } from "./health/facts.ts";
import type { InspectedCluster } from "./health/inspection.ts";
import type {
  HandledOffsets,
  JobChange,
  JobEntries,
  JobQuery,
  LetterQuery,
  TopicQueues,
} from "./jobs.ts";
import type { ObjectStoreStatus, StoredPartition } from "./object-store.ts";
import type { NodeVersion } from "./brokers.ts";
import type { QuarantineListing } from "./quarantine.ts";
import type { Exchange, NoFields, RegistryOperations } from "./schemas/operations.ts";
import type { HistoryQuery, HistorySeries, TrafficSample } from "./traffic.ts";

/** The request and the response of each method, as JSON. */
export interface Calls extends Omit<RegistryOperations, "findSchemaRegistry"> {
  /** Names the broker that serves the other methods of the registry. It needs no permission. */
  findSchemaRegistry: Exchange<NoFields, Endpoint>;
  /** Describes the metadata, after trying for a moment to confirm that it is current. */
  inspectCluster: Exchange<BrokerSelection, InspectedCluster>;
  /** Describes the broker that receives the call. It involves no other node. */
  inspectBroker: Exchange<NoFields, BrokerReport & { hasSession: boolean }>;
  /** Describes the uploads of the receiving broker, and the topic's partitions that it leads. */
  describeObjectStore: Exchange<
    { topic: string | null },
    { status: ObjectStoreStatus | null; partitions: readonly StoredPartition[] }
  >;
  /** Returns the receiving broker's counters of records, bytes and latency. */
  describeTraffic: Exchange<{ includeTopics: boolean }, { sample: TrafficSample | null }>;
  /** Returns the part that the receiving broker has measured, or null if it keeps no history. */
  describeHistory: Exchange<HistoryQuery, { series: readonly HistorySeries[] | null }>;
  /**
   * Returns the age of the oldest unread record at each position. The leader serves it. An age that
   * it has not found within the call's timeout is null.
   */
  describeBacklogs: Exchange<{ positions: readonly ReadPosition[] }, readonly BacklogResult[]>;
  /** Returns the member counts and commits of groups. The coordinator of the groups serves it. */
  describeGroupProgress: Exchange<{ groupIds: readonly string[] }, readonly GroupPositions[]>;
  /** Lists a queue's jobs in one state. Any broker serves the calls for single jobs. */
  listJobs: Exchange<JobQuery, JobEntries<string>>;
  /** Retries, promotes or removes one job. */
  changeJob: Exchange<JobChange, { isChanged: boolean }>;
  /** Lists the dead letters whose jobs were retried or removed, so that a redrive skips them. */
  listHandledJobs: Exchange<LetterQuery, HandledOffsets>;
  /** Lists a topic's repeating jobs, and the queues that delay its retention. */
  describeTopicQueues: Exchange<{ topic: string }, TopicQueues>;
  /** Returns the prefix that the broker demands of dead-letter topics. It needs no permission. */
  findDeadLetterPrefix: Exchange<NoFields, { prefix: string }>;
  /** Collects one page of events from each broker and controller. */
  listEvents: Exchange<EventSelection, EventPages>;
  /** Lists the connections of the receiving broker. */
  listConnections: Exchange<
    { plaintextOnly: boolean },
    { connections: readonly ConnectionDescription[]; omittedCount: number }
  >;
  /** Collects the release that each broker and voting controller runs. */
  listNodeVersions: Exchange<NoFields, readonly NodeVersion[]>;
  /** Collects the quarantines of these brokers and controllers or, if there are none, of all. */
  listQuarantine: Exchange<
    { nodeIds: readonly NodeId[] },
    readonly ({ readonly nodeId: NodeId } & (QuarantineListing | Failure))[]
  >;
  /** Deletes one item from a node's quarantine. */
  deleteQuarantined: Exchange<{ nodeId: NodeId; path: string }, { sizeBytes: number }>;
  /** Reports whether a principal may perform an operation, and which rule decides that. */
  checkAcl: Exchange<AccessQuery, AclDecision>;
  /**
   * Aborts an open transaction. Only the coordinator of the id serves it. Unlike fencing, it leaves
   * the producer usable.
   */
  abortTransaction: Exchange<{ transactionalId: string }, { wasOpen: boolean }>;
  /** Starts the moves that change a topic's number of replicas. */
  alterReplicationFactor: Exchange<
    { topic: string; replicationFactor: number; validateOnly: boolean },
    readonly (ReplicaChange | (Failure & { topic: string; partition: number }))[]
  >;
  /** Reports the moving partitions that the receiving broker leads. */
  describeMoves: Exchange<NoFields, { moves: readonly MoveProgress[] }>;
  /** Plans the drain of these brokers or, if there are none, a balancing run. */
  planBalance: Exchange<{ drain: readonly NodeId[] }, BalancePlan>;
  /** Creates a backup, and responds when it is finished. */
  createBackup: Exchange<{ readonly reupload?: string | undefined }, BackupSummary>;
  /** Makes this cluster the owner of its object store. */
  adoptObjectStore: Exchange<NoFields, NoFields>;
  /** Makes the cluster forget an object store, without deleting any object. */
  forgetObjectStore: Exchange<{ url: string; loseTieredRecords: boolean }, NoFields>;
  /** Lists the backups, newest first. */
  listBackups: Exchange<{ limit: number }, readonly BackupSummary[]>;
  /** Stores a group's positions in topics that are being restored. Send it to the coordinator. */
  restoreGroup: Exchange<GroupBackup, NoFields>;
  /** Stores SCRAM credentials. Kafka's API needs the salted password, which a backup lacks. */
  restoreUser: Exchange<UserBackup, NoFields>;
  /** Starts or stops a balancing run. */
  setBalancing: Exchange<{ enabled: boolean }, { wasRunning: boolean }>;
  /** Starts or ends a broker's maintenance or drain. */
  setBrokerMode: Exchange<
    { brokerId: NodeId; mode: string; validateOnly: boolean },
    LeadershipChange
  >;
}

export type CallName = keyof Calls;
export type CallRequest<Name extends CallName> = Calls[Name]["request"];
export type CallResponse<Name extends CallName> = Calls[Name]["response"];

/** Selects a broker, or all brokers on its host, whose healthy partitions are listed too. */
export interface BrokerSelection {
  readonly brokerId: NodeId | null;
  readonly wholeHost: boolean;
}

export interface ReadPosition {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly leaderEpoch: number;
  /** The first offset that has not been consumed. */
  readonly offset: Offset;
}

export type BacklogResult =
  | Failure
  | { readonly logStart: Offset; readonly highWatermark: Offset; readonly ageMs: Millis | null };

/** Each part can fail on its own. */
export interface GroupPositions {
  readonly members: Failure | { readonly count: number; readonly topics: readonly string[] };
  readonly commits: Failure | readonly TimedCommit[];
}

export interface TimedCommit {
  readonly topic: string;
  readonly partition: number;
  readonly offset: Offset;
  /** By the coordinator's wall clock, or 0 if it is unknown. */
  readonly committedAtMs: Millis;
}

export interface EventSelection extends EventSubject {
  /** An empty list selects all nodes. */
  readonly nodeIds: readonly NodeId[];
  readonly after: readonly (EventCursor & { readonly nodeId: NodeId })[];
  readonly sinceMs: Millis;
  /** An empty list selects all types. */
  readonly types: readonly string[];
}

export interface EventPages {
  readonly events: readonly RecordedEvent[];
  readonly nodes: readonly ({ readonly nodeId: NodeId } & (Omit<EventPage, "events"> | Failure))[];
}

export interface AccessQuery {
  /** Null stands for the caller. */
  readonly principal: string | null;
  /**
   * An IP address. Null stands for the caller's address if the check is about the caller, and
   * otherwise for an address to which only the ACLs for the host `*` apply.
   */
  readonly host: string | null;
  readonly operation: string;
  readonly resourceType: string;
  readonly resourceName: string;
}

/** The result of `checkAcl`. */
export interface AclDecision {
  readonly allowed: boolean;
  /** "allowEveryone" stands for the setting `allow.everyone.if.no.acl.found`. */
  readonly reason: "acl" | "superUser" | "allowEveryone" | "noMatchingAcl";
  /** The ACL that decided, if `reason` is "acl". */
  readonly acl: Acl | null;
  /** The deciding ACL or setting in words, as the audit log shows it. */
  readonly rule: string;
  /** The principal that was checked. */
  readonly principal: string;
  /** The address that was checked, if any. */
  readonly host: string | null;
  /** False if the broker has `sordini.acl.audit.only=true`, and so serves denied requests too. */
  readonly enforced: boolean;
}

/** A connection from a client or from another node. */
export interface ConnectionDescription {
  /** The client's `host:port`. */
  readonly address: string;
  /** The name of the listener, which can be the controller listener of a node with both roles. */
  readonly listener: string;
  readonly protocol: "kafka" | "grpc";
  /** The name that the client reports, such as `sordini-node-2`. Empty before a first request. */
  readonly clientId: string;
  /** The authenticated identity, such as `User:alice`, or null before a login. */
  readonly principal: string | null;
  /** Whether the connection uses TLS. */
  readonly encrypted: boolean;
  /** False for a plaintext client that has disconnected within the last day. */
  readonly open: boolean;
  /** When the connection was last in use, in milliseconds since the epoch. */
  readonly lastSeenMs: number;
  /**
   * The quota that has delayed the connection within the last few seconds, such as
   * `producer_byte_rate`, or null if none has.
   */
  readonly throttledBy: string | null;
}

/** A partition's replicas before and after a change. Each list starts with the preferred leader. */
export interface ReplicaChange {
  readonly topic: string;
  readonly partition: number;
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/** What balancing or draining would do to the cluster as it is now. */
export interface BalancePlan {
  /** The moves, most urgent first. */
  readonly moves: readonly PlannedMove[];
  /** The moves that are not listed: there are too many, or you may not describe their topics. */
  readonly omittedCount: number;
  /** The bytes that all of the moves copy. */
  readonly bytes: number;
  /** What no move can fix, such as too few racks, as sentences. */
  readonly obstacles: readonly string[];
  /** The load of each broker before and after all of the moves. */
  readonly brokers: readonly PlannedBroker[];
}

/**
 * One move of a `BalancePlan`. If the partition is moving, `from` is the target of that move. If
 * `to` only reorders `from`, the move changes the preferred leader and copies nothing.
 */
export interface PlannedMove extends ReplicaChange {
  /** The bytes to copy, summed over the new replicas. */
  readonly bytes: number;
  /** Why the planner chose the move. */
  readonly reason: string;
}

/** The effect of a `BalancePlan` on one broker. */
export interface PlannedBroker {
  readonly nodeId: number;
  readonly before: BrokerLoad;
  readonly after: BrokerLoad;
}

/** What one broker holds. */
export interface BrokerLoad {
  readonly replicas: number;
  readonly leaders: number;
  readonly bytes: number;
}

/** What starting or ending a broker's maintenance did. */
export interface LeadershipChange {
  /** The number of partitions that got another leader. */
  readonly leadersMoved: number;
  /** The number that the broker leads now. In maintenance, these have no other eligible leader. */
  readonly leadersLeft: number;
}

/** The progress of one reassignment, as the partition's leader sees it. */
export interface MoveProgress {
  readonly topic: string;
  readonly partition: number;
  /** One entry for each replica that the reassignment adds. */
  readonly replicas: readonly ReplicaProgress[];
}

export interface ReplicaProgress {
  readonly brokerId: NodeId;
  /** An estimate of what the replica lacks. It is 0 once the replica is in the ISR. */
  readonly bytesLeft: number;
  /** The size of the leader's log. */
  readonly bytesTotal: number;
  /** The rate at which the leader has sent it records during the last few seconds. */
  readonly bytesPerSecond: number;
  /** Null if the replica is in sync or about to be. */
  readonly waitingFor: MoveWait | null;
}

/**
 * Why a new replica is not in sync yet.
 * - `brokerDown`: its broker is fenced, shutting down or not registered.
 * - `diskFull`, `directoryOffline`: a log directory of its broker is full or has failed.
 * - `notConnected`: its broker is alive, but has not started to replicate from the leader.
 * - `queued`: the leader is copying another partition to the same broker first.
 * - `throttle`: it is being copied as fast as the throttle allows.
 * - `throttleBelowInflow`: producers write faster than it is copied, so the move cannot end.
 */
export type MoveWait =
  | "brokerDown"
  | "diskFull"
  | "directoryOffline"
  | "notConnected"
  | "queued"
  | "throttle"
  | "throttleBelowInflow";
