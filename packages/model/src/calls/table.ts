// This is "@sordini/model/call-table". The SDK imports only its types, through `../calls.ts`.

import { type Endpoint, entriesPerRequestMax, type Failure, type NodeId } from "@sordini/base";
import * as v from "valibot";
import type { BackupSummary } from "../backups.ts";
import type { NodeVersion } from "../brokers.ts";
import type { BrokerReport } from "../health/facts.ts";
import type { InspectedCluster } from "../health/inspection.ts";
import type { HandledOffsets, JobChange, JobEntries, JobQuery, TopicQueues } from "../jobs.ts";
import type { ObjectStoreStatus, StoredPartition } from "../object-store.ts";
import type { QuarantineListing } from "../quarantine.ts";
import type { NoFields } from "../schemas/operations.ts";
import type { HistorySeries, TrafficSample } from "../traffic.ts";
import {
  type CallRow,
  choice,
  flag,
  groupBackup,
  int32,
  int64,
  json,
  list,
  noFields,
  text,
  userBackup,
} from "./fields.ts";
import { registryCalls } from "./registry.ts";
import type {
  AclDecision,
  BacklogResult,
  BalancePlan,
  ConnectionDescription,
  EventPages,
  GroupPositions,
  LeadershipChange,
  MoveProgress,
  ReplicaChange,
} from "./responses.ts";

/** The groups in one `describeGroupProgress`. Each may have thousands of offsets. */
const groupsPerCallMax = 32;
/** Each list of `listEvents`. It exceeds the number of nodes that a cluster can have. */
const eventFilterEntriesMax = 2_000;

/** `offset` is the first offset that has not been consumed. */
const position = v.object({ topicId: text, partition: int32, leaderEpoch: int32, offset: int64 });
const cursor = v.object({ nodeId: int32, startedAtMs: int64, sequence: int64 });
const jobId = v.pipe(text, v.maxLength(512));
const recordPosition = { topic: text, partition: int32, offset: int64 };

/** One row for each method of the private API `Call`. Run `npm run gen` after a change. */
export const calls = {
  ...registryCalls,
  /** Names the broker that serves the other methods of the registry. It needs no permission. */
  findSchemaRegistry: {
    request: noFields,
    response: json<Endpoint>(),
    feature: "A schema registry without the client option schemaRegistry: { url }",
  },
  /** Describes the metadata, after trying for a moment to confirm that it is current. */
  inspectCluster: {
    // The healthy partitions of this broker, or of all brokers on its host, are listed too.
    request: v.object({ brokerId: v.nullable(int32), wholeHost: flag }),
    response: json<InspectedCluster>(),
  },
  /** Describes the broker that receives the call. It involves no other node. */
  inspectBroker: { request: noFields, response: json<BrokerReport & { hasSession: boolean }>() },
  /** Describes the uploads of the receiving broker, and the topic's partitions that it leads. */
  describeObjectStore: {
    request: v.object({ topic: v.nullable(text) }),
    response: json<{ status: ObjectStoreStatus | null; partitions: readonly StoredPartition[] }>(),
    feature: "Describing the object store",
  },
  /** Returns the receiving broker's counters of records, bytes and latency. */
  describeTraffic: {
    request: v.object({ includeTopics: flag }),
    response: json<{ sample: TrafficSample | null }>(),
    feature: "Describing traffic",
  },
  /** Returns the part that the receiving broker has measured, or null if it keeps no history. */
  describeHistory: {
    request: v.object({
      of: choice<"traffic" | "lag">(),
      topic: v.optional(text),
      group: v.optional(text),
    }),
    response: json<{ series: readonly HistorySeries[] | null }>(),
    feature: "The history of traffic and lag",
  },
  /**
   * Returns the age of the oldest unread record at each position. The leader serves it. An age that
   * it has not found within the call's timeout is null.
   */
  describeBacklogs: {
    request: v.object({ positions: list(position, entriesPerRequestMax) }),
    response: json<readonly BacklogResult[]>(),
  },
  /** Returns the member counts and commits of groups. The coordinator of the groups serves it. */
  describeGroupProgress: {
    request: v.object({ groupIds: list(text, groupsPerCallMax) }),
    response: json<readonly GroupPositions[]>(),
  },
  /** Lists a queue's jobs in one state. Any broker serves the calls for single jobs. */
  listJobs: {
    request: v.object({
      groupId: text,
      topic: text,
      state: choice<JobQuery["state"]>(),
      limit: int32,
      cursor: v.nullable(jobId),
      id: v.nullable(jobId),
    }),
    response: json<JobEntries<string>>(),
    feature: "Listing or changing single jobs",
  },
  /** Retries, promotes or removes one job. */
  changeJob: {
    request: v.object({
      groupId: text,
      topic: text,
      action: choice<JobChange["action"]>(),
      id: jobId,
      topicId: v.nullish(text),
    }),
    response: json<{ isChanged: boolean }>(),
  },
  /** Lists the dead letters whose jobs were retried or removed, so that a redrive skips them. */
  listHandledJobs: {
    request: v.object({
      groupId: text,
      topic: text,
      partition: int32,
      letter: v.object(recordPosition),
    }),
    response: json<HandledOffsets>(),
  },
  /** Lists a topic's repeating jobs, and the queues that delay its retention. */
  describeTopicQueues: { request: v.object({ topic: text }), response: json<TopicQueues>() },
  /** Returns the prefix that the broker demands of dead-letter topics. It needs no permission. */
  findDeadLetterPrefix: { request: noFields, response: json<{ prefix: string }>() },
  /** Collects one page of events from each broker and controller. */
  listEvents: {
    request: v.object({
      /** An empty list selects all nodes. */
      nodeIds: list(int32, eventFilterEntriesMax),
      after: list(cursor, eventFilterEntriesMax),
      /** An empty list selects all types. */
      types: list(text, eventFilterEntriesMax),
      sinceMs: int64,
      topic: v.optional(text),
      group: v.optional(text),
    }),
    response: json<EventPages>(),
    feature: "The event log",
  },
  /** Lists the connections of the receiving broker. */
  listConnections: {
    request: v.object({ plaintextOnly: flag }),
    response: json<{ connections: readonly ConnectionDescription[]; omittedCount: number }>(),
    feature: "Listing connections",
  },
  /** Collects the release that each broker and voting controller runs. */
  listNodeVersions: {
    request: noFields,
    response: json<readonly NodeVersion[]>(),
    feature: "Listing the versions of the nodes",
  },
  /** Collects the quarantines of these brokers and controllers or, if there are none, of all. */
  listQuarantine: {
    request: v.object({ nodeIds: list(int32, eventFilterEntriesMax) }),
    response: json<readonly ({ readonly nodeId: NodeId } & (QuarantineListing | Failure))[]>(),
    feature: "The quarantine",
  },
  /** Deletes one item from a node's quarantine. */
  deleteQuarantined: {
    request: v.object({ nodeId: int32, path: v.pipe(text, v.maxLength(4096)) }),
    response: json<{ sizeBytes: number }>(),
    feature: "The quarantine",
  },
  /** Reports whether a principal may perform an operation, and which rule decides that. */
  checkAcl: {
    request: v.object({
      /** Null stands for the caller. */
      principal: v.nullable(text),
      /**
       * An IP address. Null stands for the caller's address if the check is about the caller, and
       * otherwise for an address to which only the ACLs for the host `*` apply.
       */
      host: v.nullable(text),
      operation: text,
      resourceType: text,
      resourceName: text,
    }),
    response: json<AclDecision>(),
    feature: "Checking an access against the ACLs",
  },
  /**
   * Aborts an open transaction. Only the coordinator of the id serves it. Unlike fencing, it leaves
   * the producer usable.
   */
  abortTransaction: {
    request: v.object({ transactionalId: text }),
    response: json<{ wasOpen: boolean }>(),
  },
  /** Starts the moves that change a topic's number of replicas. */
  alterReplicationFactor: {
    request: v.object({ topic: text, replicationFactor: int32, validateOnly: flag }),
    response: json<readonly (ReplicaChange | (Failure & { topic: string; partition: number }))[]>(),
    feature: "Changing a replication factor without naming the brokers",
  },
  /** Reports the moving partitions that the receiving broker leads. */
  describeMoves: { request: noFields, response: json<{ moves: readonly MoveProgress[] }>() },
  /** Plans the drain of these brokers or, if there are none, a balancing run. */
  planBalance: {
    request: v.object({ drain: list(int32, entriesPerRequestMax) }),
    response: json<BalancePlan>(),
    feature: "Balancing",
  },
  /** Creates a backup, and responds when it is finished. */
  createBackup: {
    request: v.object({ reupload: v.optional(text) }),
    response: json<BackupSummary>(),
    feature: "A backup",
  },
  /** Makes this cluster the owner of its object store. */
  adoptObjectStore: {
    request: noFields,
    response: json<NoFields>(),
    feature: "Adopting an object store",
  },
  /** Makes the cluster forget an object store, without deleting any object. */
  forgetObjectStore: {
    request: v.object({ url: text, loseTieredRecords: v.boolean() }),
    response: json<NoFields>(),
    feature: "Forgetting an object store",
  },
  /** Lists the backups, newest first. */
  listBackups: {
    request: v.object({ limit: int32 }),
    response: json<readonly BackupSummary[]>(),
    feature: "A backup",
  },
  /** Stores a group's positions in topics that are being restored. Send it to the coordinator. */
  restoreGroup: { request: groupBackup, response: json<NoFields>() },
  /** Stores SCRAM credentials. Kafka's API needs the salted password, which a backup lacks. */
  restoreUser: { request: userBackup, response: json<NoFields>() },
  /** Starts or stops a balancing run. */
  setBalancing: {
    request: v.object({ enabled: v.boolean() }),
    response: json<{ wasRunning: boolean }>(),
    feature: "Balancing",
  },
  /** Starts or ends a broker's maintenance or drain. */
  setBrokerMode: {
    request: v.object({ brokerId: int32, mode: text, validateOnly: flag }),
    response: json<LeadershipChange>(),
    feature: "The drain, maintenance or decommission of a broker",
  },
} satisfies Record<string, CallRow>;
