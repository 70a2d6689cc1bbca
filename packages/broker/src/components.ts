import { type BrokerEpoch, FairScheduler } from "@sordini/base";
import { topicResource } from "@sordini/metadata";
import { DeadlineWheel } from "./admission/deadlines.ts";
import { Backups } from "./backup/backups.ts";
import { serveBackupCall } from "./backup/peer-calls.ts";
import type { BrokerOptions } from "./broker-options.ts";
import { ActiveController } from "./controller/active-controller.ts";
import { ClusterClock } from "./controller/cluster-clock.ts";
import { ClusterView } from "./controller/cluster-view.ts";
import { ControllerClient } from "./controller/controller-client.ts";
import { CredentialStore } from "./controller/credential-store.ts";
import { EventCollector } from "./controller/event-collector.ts";
import { MetadataSync } from "./controller/metadata-sync.ts";
import type { CoordinatorLifecycle } from "./coordinator/lifecycle.ts";
import { BacklogReader } from "./fetch/backlogs.ts";
import { FetchPath } from "./fetch/fetch.ts";
import { OffsetLister } from "./fetch/list-offsets.ts";
import { TimeLookupQueue } from "./admission/time-lookup-queue.ts";
import { Groups } from "./groups/groups.ts";
import type { MayDescribe } from "./groups/member-permissions.ts";
import { AclAuthorizer } from "./requests/acl-authorizer.ts";
import { offsetsTopic } from "./groups/offsets-topic.ts";
import { HealthCollector } from "./health/collector.ts";
import { queueFacts } from "./queue-facts.ts";
import { objectStoreStatusOf } from "./remote/object-store-status.ts";
import { costPerTickMax, offsetsDelayForReadersMsMax, offsetsDelayMsMax } from "./limits.ts";
import { OtherReplicas } from "./maintenance/other-replicas.ts";
import type { ReplicaLogs } from "./maintenance/replica-logs.ts";
import { PartitionMarkerWriter } from "./produce/marker-writer.ts";
import { ProducePath } from "./produce/produce.ts";
import { ProducerIds } from "./produce/producer-ids.ts";
import { ClientQuotas } from "./quotas/client-quotas.ts";
import { defaultRemoteLimits, type RemoteContext } from "./remote/context.ts";
import { RemoteStorage } from "./remote/remote-storage.ts";
import { Tiering } from "./remote/tiering.ts";
import { RecordDeleter } from "./replicas/delete-records.ts";
import { LeaderWaits } from "./replicas/leader-waits.ts";
import { PartitionTable } from "./replicas/partition-table.ts";
import { ProducerBudget } from "./replicas/producer-budget.ts";
import { IsrManager } from "./replicate/isr-manager.ts";
import { MoveReporter } from "./replicate/move-progress.ts";
import { ReplicationReceivers } from "./replicate/receivers.ts";
import { ReplicationThrottle } from "./replicate/replication-throttle.ts";
import { ReplicationSenders } from "./replicate/senders.ts";
import { TopicCreator } from "./requests/topic-creator.ts";
import { Scheduler } from "./scheduler/scheduler.ts";
import { LazySchemaRegistry } from "./schemas/lazy-registry.ts";
import { QueueCalls } from "./share/queue-calls.ts";
import { SharePath } from "./share/share-path.ts";
import { TransactionExchange } from "./transactions/exchange.ts";
import { MarkerRouter } from "./transactions/marker-router.ts";
import { createBudgets } from "./quotas/budgets.ts";

/** The state that exists only after `Broker.start`. Components read it whenever they need it. */
export interface StartedState {
  readonly brokerEpoch: () => BrokerEpoch;
  /** Whether the broker has a session with the active controller. */
  readonly hasSession: () => boolean;
  readonly logs: () => ReplicaLogs | undefined;
}

export type Components = ReturnType<typeof createComponents>;
type Shared = ReturnType<typeof createShared>;

/** Creates the components that exist for the whole life of a broker. None of them does I/O yet. */
export function createComponents(options: BrokerOptions, state: StartedState) {
  const shared = createShared(options, state);
  const paths = createRequestPaths(options, shared, state);
  shared.view.onAclsChanged(() => paths.fetch.recheckPermissions());
  const coordinators: CoordinatorLifecycle[] = [
    paths.groups,
    paths.exchange,
    paths.schemas,
    paths.scheduler,
  ];
  if (shared.remote !== undefined) coordinators.push(shared.remote);
  const tiering = shared.remote && new Tiering({ ...options, ...shared, remote: shared.remote });
  if (tiering !== undefined) coordinators.push(tiering);
  if (paths.backups !== undefined) coordinators.push(paths.backups);
  const restore = { ...options, ...shared, deleter: paths.deleter };
  const replication = createReplication(options, shared, state);
  const parts = { ...shared, ...paths, nodeId: options.config.nodeId };
  const health = new HealthCollector(parts);
  if (options.configReport !== undefined) health.add(options.configReport);
  health.add(() => ({ objectStore: objectStoreStatusOf(parts) }));
  health.add((scope) => queueFacts(parts, scope));
  return { ...parts, coordinators, tiering, restore, health, ...replication };
}

function createShared(options: BrokerOptions, { hasSession, brokerEpoch }: StartedState) {
  const { config, timers, rng, peers, log } = options;
  const clock = new ClusterClock({ nodeId: config.nodeId, local: options.clock, log });
  const { clusterId, nodeId, staticConfigs, produceInFlightBytesMax } = config;
  const partitions = new PartitionTable();
  const active = new ActiveController(config.controllers);
  const view = new ClusterView(clusterId, active, { brokerId: nodeId, staticConfigs });
  const wheel = new DeadlineWheel({ clock, timers });
  const client = new ControllerClient({ peers, active, clock, timers, rng });
  const sync = new MetadataSync({ client, clock, timers, hasSession });
  const budgets = createBudgets(view, produceInFlightBytesMax);
  return {
    clock,
    timers,
    partitions,
    active,
    view,
    wheel,
    client,
    sync,
    remote: createRemoteStorage(options, { view, client, sync, clock, partitions }, brokerEpoch),
    eventCollector: new EventCollector({
      ...options,
      nodeId,
      view,
      active,
      listener: config.replicationListener,
    }),
    credentials: new CredentialStore(view),
    authorizer: options.authorizer ?? createAuthorizer(options, view),
    waits: new LeaderWaits({ partitions, view, timers, wheel, nodeId, sync }),
    timeLookups: new TimeLookupQueue({ clock, timers }),
    quotas: new ClientQuotas({ view, clock, timers, meter: options.meter }),
    budgets,
    produceBudget: budgets.produceBytes,
    producerBudget: new ProducerBudget({
      budget: budgets.producerEntries,
      settings: view,
      clock,
      log,
    }),
  };
}

function createRemoteStorage(
  options: BrokerOptions,
  parts: Pick<RemoteContext, "view" | "client" | "sync" | "clock"> & { partitions: PartitionTable },
  brokerEpoch: () => BrokerEpoch,
): RemoteStorage | undefined {
  const { objectStore: store, crc32c, timers, rng, log } = options;
  if (store === undefined) return undefined;
  const { nodeId: brokerId, incarnationId } = options.config;
  const limits = { ...defaultRemoteLimits, ...options.remoteLimits };
  const sender = () => ({ brokerId, brokerEpoch: brokerEpoch(), incarnationId });
  const context = { ...parts, store, crc32c, timers, rng, log, limits, sender };
  return new RemoteStorage(context, parts.partitions);
}

/** Creates the coordinators, and the produce path that they call and that calls them. */
function createCoordinators(options: BrokerOptions, shared: Shared, state: StartedState) {
  const { clusterId, nodeId, incarnationId, replicationListener } = options.config;
  const { view, client, timers } = shared;
  const producerIds = new ProducerIds({
    allocate: (timeoutMs) => {
      const sender = { brokerId: nodeId, brokerEpoch: state.brokerEpoch(), incarnationId };
      return client.submit({ kind: "allocateProducerIds", ...sender }, timeoutMs);
    },
    nextProducerId: () => view.image.nextProducerId,
  });
  const coordinatorPorts = {
    ...options,
    ...shared,
    nodeId,
    hasControllerSession: state.hasSession,
  };
  // The coordinator and the partitions call each other, so these callbacks refer to later lines.
  const exchange: TransactionExchange = new TransactionExchange({
    ...coordinatorPorts,
    listener: replicationListener,
    identity: () => ({
      clusterId,
      brokerId: nodeId,
      brokerEpoch: state.brokerEpoch(),
      directoryIds: state.logs()?.directoryIds ?? [],
    }),
    takeProducerId: () => producerIds.tryTake(),
    partitionOfGroup: (groupId, call) => groups.partitionOf(groupId, call),
    writeMarker: (request, timeoutMs) => markers.writeMarker(request, timeoutMs),
    serveBackupRequest: (json, timeoutMs) => serveBackupCall(backups?.context, json, timeoutMs),
    serveQueueRequest: (request, timeoutMs) => queueCalls.serve(request, timeoutMs),
  });
  const { coordinator: transactions, verifier, callBroker } = exchange;
  const path = new ProducePath({ ...options, ...shared, budget: shared.produceBudget, verifier });
  const queueCalls: QueueCalls = new QueueCalls({
    ...shared,
    callBroker,
    produce: path,
    groups: () => groups,
  });
  const groups = new Groups({
    ...coordinatorPorts,
    verifier,
    mayDescribe: createMayDescribe(shared),
  });
  const markers = new MarkerRouter({
    ...shared,
    data: new PartitionMarkerWriter({ ...options, ...shared }),
    offsets: { topic: offsetsTopic, writer: groups },
  });
  const backups: Backups | undefined = createBackups(shared, { nodeId, groups, callBroker });
  return {
    backups,
    produce: { path, scheduler: new FairScheduler({ timers, costPerTick: costPerTickMax }) },
    producerIds,
    groups,
    exchange,
    transactions,
    verifier,
    markers,
    queueCalls,
    scheduler: new Scheduler({ ...coordinatorPorts, leaders: queueCalls }),
    schemas: new LazySchemaRegistry(coordinatorPorts, options.openSchemaRegistry),
  };
}

function createBackups(
  { remote, clock, partitions }: Shared,
  parts: Pick<Backups["context"], "nodeId" | "groups" | "callBroker">,
): Backups | undefined {
  return remote && new Backups({ ...remote.context, ...parts, remote, clock, partitions });
}

function createRequestPaths(options: BrokerOptions, shared: Shared, state: StartedState) {
  const { rack, selectsByRack } = options.config;
  const { view, sync } = shared;
  const coordinators = createCoordinators(options, shared, state);
  const { groups, transactions, queueCalls } = coordinators;
  return {
    ...coordinators,
    fetch: new FetchPath({ ...shared, rack, selectsByRack }),
    share: new SharePath({ ...options, ...shared, store: queueCalls, leaders: queueCalls }),
    offsets: new OffsetLister(shared),
    backlogs: new BacklogReader(shared),
    deleter: new RecordDeleter(shared),
    matchTopics: options.matchTopics,
    aclSettings: options.aclSettings,
    topicCreator: new TopicCreator({ view, sync, groups, transactions, audit: options.audit }),
    connections: options.connections ?? { count: 0, describe: () => [] },
    traffic: options.traffic,
    describeDirectories: async () => state.logs()?.describe(options.timers) ?? [],
  };
}

function createReplication(options: BrokerOptions, shared: Shared, state: StartedState) {
  const { config, peers, timers, rng, log } = options;
  const { clusterId, nodeId, incarnationId, replicationListener, selectsByRack } = config;
  const { partitions, view, client } = shared;
  const { brokerEpoch } = state;
  const offsetsDelayMs = selectsByRack ? offsetsDelayForReadersMsMax : offsetsDelayMsMax;
  const throttle = new ReplicationThrottle(shared);
  const senders = new ReplicationSenders({ ...shared, nodeId, throttle, offsetsDelayMs });
  return {
    isr: new IsrManager({ nodeId, incarnationId, brokerEpoch, client, timers }),
    senders,
    otherReplicas: new OtherReplicas({ ...shared, nodeId, peers, listener: replicationListener }),
    scrubCounts: { verifiedBytes: 0, corruptRanges: 0, repairedRanges: 0 },
    moves: new MoveReporter({ view, partitions, senders }),
    receivers: new ReplicationReceivers({
      clusterId,
      nodeId,
      brokerEpoch,
      directoryIds: () => state.logs()?.directoryIds ?? [],
      endpointOf: (leader) => view.endpointOf(leader, replicationListener),
      partitions,
      throttle,
      peers,
      timers,
      rng,
      log,
    }),
  };
}

function createAuthorizer({ aclSettings: settings, audit }: BrokerOptions, view: ClusterView) {
  return settings === undefined ? undefined : new AclAuthorizer({ view, settings, audit });
}

function createMayDescribe({ authorizer }: Shared): MayDescribe | undefined {
  if (authorizer === undefined) return undefined;
  return (caller, topic) => {
    const resource = topicResource(topic);
    return authorizer.authorize(caller, { operation: "describe", resource, isRequired: false });
  };
}
