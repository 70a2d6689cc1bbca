import type { Brokers } from "../cluster/brokers.ts";
import { callAny } from "../cluster/calls.ts";
import type { Metadata } from "../cluster/metadata.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { listOffsets, timestampOf } from "../cluster/offsets.ts";
import { SordiniError } from "../errors.ts";
import { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { Acl, AclCheck, AclDecision, AclFilter, NewAcl } from "../types/acl-admin.ts";
import type {
  Admin,
  BrokerDescription,
  BrokerLogDirs,
  ClusterDescription,
  ConfigChange,
  ConfigResource,
  CreatedTopic,
  DeletedRecords,
  DescribedConfig,
  ElectionResult,
  ListedOffset,
  ListOffsetsOptions,
  NewTopic,
  NewQuorumVoter,
  QuorumDescription,
  QuorumVoter,
  RecordDeletion,
  TopicDescription,
  TopicListing,
} from "../types/admin.ts";
import type { BackupAdmin } from "../types/backup-admin.ts";
import type { BatchPosition, ReadBatchesOptions } from "../types/batch-admin.ts";
import type { ChangeOptions, CreateTopicsOptions } from "../types/change-options.ts";
import type { BrokerConnections, ConnectionFilter } from "../types/connection-admin.ts";
import type { QuarantinedPath, QuarantineFilter } from "../types/quarantine-admin.ts";
import type { EventFilter, EventListing } from "../types/event-admin.ts";
import type {
  GroupDescription,
  GroupFilter,
  GroupLag,
  GroupListing,
  GroupOffset,
  GroupReset,
  ResetOffset,
} from "../types/group-admin.ts";
import type { GroupSummaryFilter, HealthOptions, StopOptions } from "../types/health-admin.ts";
import type { MoveAdmin } from "../types/move-admin.ts";
import type { JobAdmin, QueueName } from "../types/jobs.ts";
import type { DescribeQueueOptions } from "../types/queue-admin.ts";
import type { QuotaChange, QuotaDescription, QuotaEntity } from "../types/quota-admin.ts";
import type {
  BrokerTraffic,
  ClusterHistory,
  HistoryQuery,
  TrafficOptions,
} from "../types/traffic-admin.ts";
import type { TransactionDescription, TransactionFilter } from "../types/transaction-admin.ts";
import type { NewUser, UserDescription } from "../types/user-admin.ts";
import type { StartPosition } from "../types/consumer.ts";
import type { TopicPartition } from "../types/topic.ts";
import * as is from "../option-schemas.ts";
import { checkArray, checkOptions } from "../options.ts";
import { Wait, WaitReporter } from "../wait-reporter.ts";
import { checkAcl, createAcls, deleteAcls, describeAcls } from "./acls.ts";
import { backupAdmin } from "./backups.ts";
import type { AdminCalls } from "./calls.ts";
import { deleteRecords } from "./delete-records.ts";
import { alterConfigs, describeConfigs } from "./configs.ts";
import { describeLogDirs } from "./describe-log-dirs.ts";
import { type ElectionOptions, electLeaders } from "./elect-leaders.ts";
import { listEpochEnds } from "./epoch-ends.ts";
import { listEvents } from "./events.ts";
import { readBatches } from "./read-batches.ts";
import { listConnections } from "./list-connections.ts";
import { listNodeVersions } from "./node-versions.ts";
import { deleteQuarantined, listQuarantine } from "./quarantine.ts";
import { describeObjectStore } from "./object-store.ts";
import { describeHistory, describeTraffic } from "./traffic.ts";
import { deleteGroupOffsets, isCommitted, storedOffsets } from "./group-offsets.ts";
import { deleteGroup, describeGroup, eachGroup, listGroups } from "./groups.ts";
import { expandPartitions } from "../cluster/topic-partitions.ts";
import { brokerWaitMs } from "../limits.ts";
import { moveAdmin } from "./moves/move-admin.ts";
import { describeQueue, listQueues } from "./queues/describe.ts";
import { jobAdmin } from "./queues/jobs.ts";
import { pauseQueue, resumeQueue } from "./queues/pause.ts";
import { deleteQueueOffsets, startOffsetStore } from "./queues/share-groups.ts";
import { alterQuotas, describeQuotas } from "./quotas.ts";
import { describeGroupLag } from "./group-lag.ts";
import { summarizeGroups } from "./group-survey.ts";
import { checkHealth, checkStop } from "./health.ts";
import { summarizeTopics } from "./topic-summaries.ts";
import { resetOffsets } from "./reset-offsets.ts";
import { abortTransaction, describeTransaction, listTransactions } from "./transactions.ts";
import { brokerIn, isValidateOnly, type NewPartitions } from "./translate.ts";
import { deleteUser, describeUsers, setUser } from "./users.ts";
import {
  createPartitions,
  createTopics,
  deleteTopics,
  describeTopics,
  listTopics,
} from "./topics.ts";
import { describeCluster, finalizeMetadataVersion, unregisterBroker } from "./cluster.ts";
import { addQuorumVoter, describeQuorum, removeQuorumVoter } from "./quorum.ts";
import { isSordini } from "./requests.ts";

export interface AdminContext {
  readonly runtime: Runtime;
  readonly brokers: Brokers;
  readonly metadata: Metadata;
  readonly leaders: LeadersContext;
}

/** Read-only calls can safely be retried on another broker when one is slow. */
const readOnlyCall = { isReadOnly: true };

/** Implements `Admin` on top of the client's shared connections and metadata. */
export class ClusterAdmin implements Omit<Admin, keyof (MoveAdmin & BackupAdmin & JobAdmin)> {
  readonly #context: AdminContext;
  readonly #waits: WaitReporter;
  readonly #calls: AdminCalls = {
    query: (name, request) =>
      this.#withRequestContext((context) => callAny(context, { name, request }, readOnlyCall)),
    command: (name, request) =>
      this.#withRequestContext((context) => callAny(context, { name, request })),
    run: (send) => this.#withRequestContext(send),
  };

  /** Returns an admin that also has the methods which are implemented outside this class. */
  static create(context: AdminContext): Admin {
    const admin = new ClusterAdmin(context);
    const calls = admin.#calls;
    const moves = moveAdmin({ ...context, admin, calls });
    const jobs = jobAdmin((send) => admin.#withRequestContext(send));
    return Object.assign(admin, moves, backupAdmin(calls), jobs);
  }

  private constructor(context: AdminContext) {
    const { runtime } = context;
    this.#context = context;
    // A failure while reporting a wait must not fail the admin call.
    const timers = new Guard(() => undefined).timers(runtime.timers);
    this.#waits = new WaitReporter({ ...runtime, timers });
  }

  createTopics(
    topics: readonly NewTopic[],
    options: CreateTopicsOptions = {},
  ): Promise<CreatedTopic[]> {
    return this.#withRequestContext((context) => createTopics(context, topics, options));
  }

  deleteTopics(names: readonly string[]): Promise<void> {
    return this.#withRequestContext((context) => deleteTopics(context, names));
  }

  listTopics(): Promise<TopicListing[]> {
    return this.#withRequestContext(listTopics);
  }

  describeTopics(names: readonly string[]): Promise<TopicDescription[]> {
    return this.#withRequestContext((context) => describeTopics(context, names));
  }

  createPartitions(topics: readonly NewPartitions[], options: ChangeOptions = {}): Promise<void> {
    return this.#withRequestContext((context) => createPartitions(context, topics, options));
  }

  alterConfigs(changes: readonly ConfigChange[], options: ChangeOptions = {}): Promise<void> {
    return this.#withRequestContext((context) => alterConfigs(context, changes, options));
  }

  describeConfigs(resources: readonly ConfigResource[]): Promise<DescribedConfig[]> {
    return this.#withRequestContext((context) => describeConfigs(context, resources));
  }

  electLeaders(options: ElectionOptions = {}): Promise<ElectionResult[]> {
    return this.#withRequestContext((context) => electLeaders(context, options));
  }

  unregisterBroker(nodeId: number): Promise<void> {
    return this.#withRequestContext((context) => unregisterBroker(context, nodeId));
  }

  finalizeMetadataVersion(level = 0): Promise<number> {
    return this.#withRequestContext((context) => finalizeMetadataVersion(context, level));
  }

  describeCluster(): Promise<ClusterDescription> {
    return this.#withRequestContext(describeCluster);
  }

  listNodeVersions() {
    return this.#withRequestContext(listNodeVersions);
  }

  describeQuorum(): Promise<QuorumDescription> {
    return this.#withRequestContext(describeQuorum);
  }

  addQuorumVoter(voter: NewQuorumVoter): Promise<QuorumVoter[]> {
    return this.#withRequestContext((context) => addQuorumVoter(context, voter));
  }

  removeQuorumVoter(voter: QuorumVoter): Promise<QuorumVoter[]> {
    return this.#withRequestContext((context) => removeQuorumVoter(context, voter));
  }

  async listOffsets(
    sources: readonly (string | TopicPartition)[],
    at: StartPosition | "maxTimestamp" | { readonly endOfEpoch: number },
    options: ListOffsetsOptions = {},
  ): Promise<ListedOffset[]> {
    checkOptions(options, {
      subject: "listOffsets",
      fields: { isolation: is.oneOf(["read_committed", "read_uncommitted"]) },
    });
    if (typeof at === "object" && at !== null && "endOfEpoch" in at) {
      return this.#withRequestContext(async (context) =>
        listEpochEnds(context, await expandPartitions(context, sources), at.endOfEpoch),
      );
    }
    const readsCommitted = options.isolation === "read_committed";
    const timestampMs = timestampOf(at);
    if (timestampMs === undefined) {
      throw new SordiniError(
        "INVALID_REQUEST",
        'listOffsets takes a time, "earliest", "latest" or "maxTimestamp", not an offset',
      );
    }
    const found = await this.#withRequestContext(async (context) => {
      const requested = (await expandPartitions(context, sources)).map((topicPartition) => ({
        ...topicPartition,
        timestampMs,
      }));
      return listOffsets({ ...context, readsCommitted }, requested);
    });
    return found.map(({ topic, partition, offset, timestampMs: time, leaderEpoch }) => ({
      topic,
      partition,
      offset: offset < 0 ? null : offset,
      timestampMs: time < 0 ? null : time,
      leaderEpoch,
    }));
  }

  readBatches(positions: readonly BatchPosition[], options?: ReadBatchesOptions) {
    return this.#withRequestContext((context) => readBatches(context, positions, options));
  }

  deleteRecords(deletions: readonly RecordDeletion[]): Promise<DeletedRecords[]> {
    return this.#withRequestContext((context) => deleteRecords(context, deletions));
  }

  async describeLogDirs(nodeIds?: readonly number[]): Promise<BrokerLogDirs[]> {
    const requested = await this.#describeBrokers(nodeIds);
    return Promise.all(
      requested.map((broker) => describeLogDirs(this.#context.brokers, broker, brokerWaitMs)),
    );
  }

  async listConnections(filter: ConnectionFilter = {}): Promise<BrokerConnections[]> {
    checkOptions(filter, {
      subject: "listConnections",
      fields: { nodeIds: is.anything, plaintextOnly: is.boolean },
    });
    const { nodeIds, plaintextOnly = false } = filter;
    const { brokers } = this.#context;
    const requested = await this.#describeBrokers(nodeIds);
    return Promise.all(requested.map((each) => listConnections(brokers, each, { plaintextOnly })));
  }

  listQuarantine(filter: QuarantineFilter = {}) {
    return listQuarantine(this.#calls, filter);
  }

  deleteQuarantined(item: QuarantinedPath) {
    return deleteQuarantined(this.#calls, item);
  }

  async describeObjectStore(filter: { readonly topic?: string } = {}) {
    checkOptions(filter, { subject: "describeObjectStore", fields: { topic: is.string } });
    const { topic = null } = filter;
    const { brokers } = this.#context;
    const all = await this.#describeBrokers(undefined);
    return Promise.all(all.map((each) => describeObjectStore(brokers, each, { topic })));
  }

  async describeTraffic(options: TrafficOptions = {}): Promise<BrokerTraffic[]> {
    checkOptions(options, {
      subject: "describeTraffic",
      fields: { nodeIds: is.anything, includeTopics: is.boolean },
    });
    const { nodeIds, includeTopics = false } = options;
    const { brokers } = this.#context;
    const requested = await this.#describeBrokers(nodeIds);
    return Promise.all(requested.map((each) => describeTraffic(brokers, each, { includeTopics })));
  }

  async describeHistory(query: HistoryQuery): Promise<ClusterHistory> {
    checkOptions(query, {
      subject: "describeHistory",
      fields: { of: is.string, topic: is.string, group: is.string },
    });
    return describeHistory(this.#context.brokers, await this.#describeBrokers(undefined), query);
  }

  /** Returns the brokers with these ids, or all brokers. */
  async #describeBrokers(nodeIds?: readonly number[]): Promise<readonly BrokerDescription[]> {
    if (nodeIds !== undefined) checkArray(nodeIds, "brokers");
    const cluster = await this.describeCluster();
    return nodeIds?.map((nodeId) => brokerIn(cluster, nodeId)) ?? cluster.brokers;
  }

  isSordini(): Promise<boolean> {
    return this.#withRequestContext(isSordini);
  }

  checkHealth(options: HealthOptions = {}) {
    return checkHealth({ ...this.#context.leaders, admin: this }, options);
  }

  checkStop(nodeId: number, options: StopOptions = {}) {
    return checkStop({ ...this.#context.leaders, admin: this }, nodeId, options);
  }

  summarizeTopics() {
    return this.#withRequestContext(summarizeTopics);
  }

  summarizeGroups(filter: GroupSummaryFilter = {}) {
    return this.#withRequestContext((context) => summarizeGroups(context, filter));
  }

  createAcls(acls: readonly NewAcl[]): Promise<void> {
    return this.#withRequestContext((context) => createAcls(context, acls));
  }

  describeAcls(filter: AclFilter = {}): Promise<Acl[]> {
    return this.#withRequestContext((context) => describeAcls(context, filter));
  }

  deleteAcls(filters: readonly AclFilter[]): Promise<Acl[]> {
    return this.#withRequestContext((context) => deleteAcls(context, filters));
  }

  checkAcl(check: AclCheck): Promise<AclDecision> {
    return checkAcl(this.#calls, check);
  }

  listGroups(filter: GroupFilter = {}): Promise<GroupListing[]> {
    return this.#withRequestContext((context) => listGroups(context, filter));
  }

  describeGroups(groups: readonly string[]): Promise<GroupDescription[]> {
    return this.#withRequestContext((context) => eachGroup(context, groups, describeGroup));
  }

  describeGroupLag(groups: readonly string[]): Promise<GroupLag[]> {
    return this.#withRequestContext((context) => describeGroupLag(context, groups));
  }

  async listGroupOffsets(group: string): Promise<GroupOffset[]> {
    return (await this.#withRequestContext((context) => storedOffsets(context, group))).filter(
      isCommitted,
    );
  }

  async resetGroupOffsets(
    group: string,
    reset: GroupReset,
    options: ChangeOptions = {},
  ): Promise<ResetOffset[]> {
    const validateOnly = isValidateOnly(options);
    return this.#withRequestContext((context) =>
      resetOffsets(context, group, { reset, validateOnly }),
    );
  }

  deleteGroupOffsets(
    group: string,
    topics: readonly (string | TopicPartition)[],
  ): Promise<TopicPartition[]> {
    return this.#withRequestContext((context) => deleteGroupOffsets(context, group, topics));
  }

  async deleteGroups(groups: readonly string[]): Promise<void> {
    await this.#withRequestContext((context) => eachGroup(context, groups, deleteGroup));
  }

  listQueues() {
    return this.#withRequestContext(listQueues);
  }

  describeQueue(group: string, options: DescribeQueueOptions = {}) {
    return this.#withRequestContext((context) => describeQueue(context, group, options));
  }

  async resetQueue(group: string, reset: GroupReset, options: ChangeOptions = {}) {
    const request = { reset, validateOnly: isValidateOnly(options), store: startOffsetStore };
    return this.#withRequestContext((context) => resetOffsets(context, group, request));
  }

  pauseQueue(queue: QueueName): Promise<void> {
    return this.#withRequestContext((context) => pauseQueue(context, queue));
  }

  resumeQueue(queue: QueueName): Promise<void> {
    return this.#withRequestContext((context) => resumeQueue(context, queue));
  }

  deleteQueueOffsets(group: string, topics: readonly string[]): Promise<void> {
    return this.#withRequestContext((context) => deleteQueueOffsets(context, group, topics));
  }

  listEvents(filter: EventFilter = {}): Promise<EventListing> {
    return listEvents(this.#calls, filter);
  }

  describeUsers(names?: readonly string[]): Promise<UserDescription[]> {
    return this.#withRequestContext((context) => describeUsers(context, names));
  }

  setUser(user: NewUser): Promise<void> {
    return this.#withRequestContext((context) => setUser(context, user));
  }

  deleteUser(name: string): Promise<void> {
    return this.#withRequestContext((context) => deleteUser(context, name));
  }

  describeQuotas(filter: QuotaEntity = {}): Promise<QuotaDescription[]> {
    return this.#withRequestContext((context) => describeQuotas(context, filter));
  }

  alterQuotas(changes: readonly QuotaChange[], options: ChangeOptions = {}): Promise<void> {
    return this.#withRequestContext((context) => alterQuotas(context, changes, options));
  }

  listTransactions(filter: TransactionFilter = {}): Promise<TransactionDescription[]> {
    return this.#withRequestContext((context) => listTransactions(context, filter));
  }

  describeTransaction(transactionalId: string): Promise<TransactionDescription> {
    return this.#withRequestContext((context) => describeTransaction(context, transactionalId));
  }

  abortTransaction(transactionalId: string): Promise<{ readonly wasOpen: boolean }> {
    return this.#withRequestContext((context) => abortTransaction(context, transactionalId));
  }

  /** Runs a call, and reports it to the logger if it is slow. */
  #withRequestContext<T>(call: (context: LeadersContext) => Promise<T>): Promise<T> {
    const wait = new Wait(this.#context.runtime.clock);
    return this.#waits.during(wait, call({ ...this.#context.leaders, wait }));
  }
}
