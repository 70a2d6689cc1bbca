import type { SenderEvents, SenderStream, ReplicationHello } from "./replication-stream.ts";
import type { Call, Caller } from "./admission/caller.ts";
import {
  type BrokerEpoch,
  Budget,
  type EpochEnd,
  type Failure,
  failure,
  FairScheduler,
  isFailure,
  type Millis,
} from "@sordini/base";
import {
  type Command,
  type QuorumChange,
  type QuorumDescription,
  type QuorumVoters,
  replicasOn,
  type ReplyTo,
  newestMetadataVersion,
  type PartitionRef,
} from "@sordini/metadata";
import { type PartitionLog } from "@sordini/storage";
import { ActiveController } from "./controller/active-controller.ts";
import type {
  ActiveProducer,
  BrokerApi,
  DeletedRecords,
  DeleteRecordsPartition,
  DirectoryDescription,
  EpochPartition,
  FetchCursor,
  FetchHandle,
  FetchPartition,
  FetchRequest,
  ListedOffset,
  ListOffsetsPartition,
  MetadataView,
  PartitionFailure,
  ProducerIdentity,
  ProduceDone,
  ProduceRequest,
  RequestedTopic,
} from "./api.ts";
import type { BrokerOptions } from "./broker-options.ts";
import { ControllerClient } from "./controller/controller-client.ts";
import { ControllerSession } from "./controller/controller-session.ts";
import { DeadlineWheel } from "./admission/deadlines.ts";
import { RecordDeleter } from "./replicas/delete-records.ts";
import { type PartitionWithEpoch, findLeaderReplica } from "./replicas/find-leader.ts";
import { LeaderWaits } from "./replicas/leader-waits.ts";
import type { LeaderReplica } from "./replicas/leader-replica.ts";
import { FetchPath } from "./fetch/fetch.ts";
import type { GroupsApi } from "./groups/api.ts";
import { Groups } from "./groups/groups.ts";
import { IsrManager } from "./replicate/isr-manager.ts";
import {
  describeQuorumMsMax,
  offsetsDelayForReadersMsMax,
  offsetsDelayMsMax,
  produceCallerShare,
  produceCostPerTurn,
  producerIdsWaitMsMax,
  producerReplaysAtOnceMax,
  shutdownMsMax,
} from "./limits.ts";
import { ReplicationReceivers } from "./replicate/receivers.ts";
import { ReplicationSenders } from "./replicate/senders.ts";
import { OffsetLister } from "./fetch/list-offsets.ts";
import { MetadataFeed } from "./controller/metadata-feed.ts";
import { MetadataSync } from "./controller/metadata-sync.ts";
import { ClusterView } from "./controller/cluster-view.ts";
import type { Partition, PartitionHost, ReplicaView } from "./replicas/partition.ts";
import type { ReplicaHosts } from "./replicas/change-role.ts";
import { PartitionManager } from "./maintenance/partition-manager.ts";
import { PartitionTable } from "./replicas/partition-table.ts";
import { ProducePath } from "./produce/produce.ts";
import { ProducerIds } from "./produce/producer-ids.ts";
import { ProducerBudget } from "./replicas/producer-budget.ts";
import { LogCleaner } from "./maintenance/log-cleaner.ts";
import { ReplicaLogs } from "./maintenance/replica-logs.ts";
import { RetentionManager } from "./maintenance/retention-manager.ts";
import { FreeSpaceMonitor } from "./maintenance/free-space-monitor.ts";
import { startShutdownSnapshots } from "./maintenance/shutdown-snapshots.ts";
import { createLargeRequestLimits, type LargeRequestLimits } from "./admission/large-requests.ts";
import { type ProduceTarget, scheduleProduce } from "./produce/produce-slices.ts";

/** The broker core: wires its parts together, each of which is a file of its own. */
export class Broker implements BrokerApi {
  readonly #options: BrokerOptions;
  readonly #partitions = new PartitionTable();
  readonly #budget: Budget;
  readonly #producerBudget: ProducerBudget;
  readonly #view: ClusterView;
  readonly #client: ControllerClient;
  readonly #sync: MetadataSync;
  readonly #waits: LeaderWaits;
  readonly #active: ActiveController;
  readonly #producerIds: ProducerIds;
  readonly #produce: ProduceTarget;
  readonly #fetch: FetchPath;
  readonly #offsets: OffsetLister;
  readonly #deleter: RecordDeleter;
  readonly #groups: Groups;
  readonly #wheel: DeadlineWheel;
  readonly wide: LargeRequestLimits;
  readonly wideCommands: LargeRequestLimits;
  readonly #isr: IsrManager;
  readonly #receivers: ReplicationReceivers;
  readonly #senders: ReplicationSenders;
  readonly #retention: RetentionManager;
  readonly #cleaner: LogCleaner;
  #logs: ReplicaLogs | undefined;
  #manager: PartitionManager | undefined;
  #session: ControllerSession | undefined;
  readonly #room: FreeSpaceMonitor;

  constructor(options: BrokerOptions) {
    this.#options = options;
    const { config, clock, timers, rng, peers, log } = options;
    const partitions = this.#partitions;
    this.#budget = new Budget({
      total: config.produceInFlightBytesMax,
      perClient: config.produceInFlightBytesMax * produceCallerShare,
    });
    this.#active = new ActiveController(config.controllers);
    const { nodeId: brokerId, staticConfigs } = config;
    const view = new ClusterView(config.clusterId, this.#active, { brokerId, staticConfigs });
    this.#view = view;
    this.#wheel = new DeadlineWheel({ clock, timers });
    this.wide = createLargeRequestLimits(options);
    this.wideCommands = createLargeRequestLimits(options, 1);
    this.#client = new ControllerClient({ peers, active: this.#active, clock, timers, rng });
    const isInTouch = () => this.#session?.isInTouch === true;
    this.#sync = new MetadataSync({ client: this.#client, clock, timers, hasSession: isInTouch });
    const controller = { client: this.#client, sync: this.#sync };
    const shared = { partitions, view, clock, timers, wheel: this.#wheel };
    const waits = new LeaderWaits({ ...shared, nodeId: brokerId, sync: this.#sync });
    this.#waits = waits;
    this.#producerBudget = new ProducerBudget({ settings: view, clock, log });
    const budgets = { budget: this.#budget, producerBudget: this.#producerBudget };
    this.#produce = {
      path: new ProducePath({ ...options, ...shared, ...budgets, waits }),
      scheduler: new FairScheduler({ timers, costPerTick: produceCostPerTurn }),
    };
    const { rack, selectsByRack } = config;
    this.#fetch = new FetchPath({ ...shared, waits, rack, selectsByRack });
    this.#offsets = new OffsetLister({ partitions, view, clock, timers });
    this.#deleter = new RecordDeleter(shared);
    const { clusterId, nodeId, incarnationId, replicationListener } = config;
    this.#groups = new Groups({ ...options, ...shared, ...controller, nodeId, isInTouch });
    const brokerEpoch = (): BrokerEpoch => this.brokerEpoch;
    this.#producerIds = new ProducerIds({
      allocate: () => {
        const sender = { brokerId: nodeId, brokerEpoch: this.brokerEpoch, incarnationId };
        const command = { kind: "allocateProducerIds", ...sender } as const;
        return this.#client.submit(command, producerIdsWaitMsMax);
      },
      nextProducerId: () => view.image.nextProducerId,
    });
    const identity = { nodeId, incarnationId, brokerEpoch };
    this.#isr = new IsrManager({ ...identity, client: this.#client, timers });
    this.#receivers = new ReplicationReceivers({
      clusterId,
      nodeId,
      brokerEpoch,
      directoryIds: () => this.#logs?.directoryIds ?? [],
      endpointOf: (leader) => view.endpointOf(leader, replicationListener),
      ...{ partitions, peers, timers, rng, log },
    });
    const offsetsDelayMs = selectsByRack ? offsetsDelayForReadersMsMax : offsetsDelayMsMax;
    const feeding = { partitions, clock, timers, offsetsDelayMs };
    this.#senders = new ReplicationSenders({ nodeId, view, ...feeding });
    this.#room = new FreeSpaceMonitor({
      exhausted: () => this.#logs?.exhausted ?? [],
      timers,
      onRoom: () => options.onRoom?.("there is room again in a log directory that was full"),
    });
    const kept = { partitions, view, timers, log };
    this.#retention = new RetentionManager({
      ...kept,
      checkMs: config.retentionCheckMs,
      onOffline: (partition) => this.#manager?.onPartitionIdle(partition),
    });
    this.#cleaner = new LogCleaner({ ...kept, clock, rng });
  }

  /** -1 before the first session with a controller. */
  get brokerEpoch(): BrokerEpoch {
    return this.#session?.brokerEpoch ?? -1;
  }

  /** True while the active controller keeps this broker from leading; so at first. */
  get isFenced(): boolean {
    return this.#session?.fenced ?? true;
  }

  /** Paths of the log directories whose disk is full or has failed. */
  get offlineDirectories(): string[] {
    return this.#logs?.offlinePaths ?? [];
  }

  /** Opens and recovers the log directories, then registers. The first failure to open, or null. */
  async start(): Promise<Failure | null> {
    const { config, peers, clock, timers, rng, log, ...listeners } = this.#options;
    const { onReplaced, onFencing, onSettings } = listeners;
    const logs = await ReplicaLogs.open(this.#options.directories, {
      onProgress: (changed) => this.#onProgress(changed),
      onOffline: (reason) => this.#onOffline(reason),
    });
    if (isFailure<ReplicaLogs>(logs)) return logs;
    const manager = this.#createManager(logs);
    this.#logs = logs;
    this.#manager = manager;
    this.#active.setVoters(logs.voters);
    let isNew = logs.brokerEpoch === 0 && [...logs.all()].length === 0;
    const { clusterId, nodeId, incarnationId, endpoints, rack } = config;
    this.#session = new ControllerSession({
      identity: {
        clusterId,
        brokerId: nodeId,
        incarnationId,
        endpoints,
        rack,
        directoryIds: logs.directoryIds,
        supportedLevel: newestMetadataVersion,
        wasCleanShutdown: logs.wasCleanShutdown,
      },
      peers,
      active: this.#active,
      feed: new MetadataFeed(
        (change) => {
          manager.apply(change);
          this.#groups.onMetadata(change);
          const { configs } = change.delta;
          if (configs.every(({ resource }) => resource.type === "topic")) return;
          this.#cleaner.onSettings();
          onSettings?.(this.#view);
        },
        (record) => log.error("passes over a record that no node can read", { ...record }),
        (nextOffset) => this.#sync.onReplayed(nextOffset),
      ),
      clock,
      timers,
      rng,
      log,
      offlineDirectoryIds: () => manager.offlineDirectoryIds,
      wantsLeadershipMoved: () => logs.exhausted.length > 0,
      recordedBrokerEpoch: () => logs.brokerEpoch,
      onNewBrokerEpoch: (brokerEpoch) => {
        logs.recordBrokerEpoch(brokerEpoch);
        this.#receivers.onOwnEpoch();
      },
      onVoters: (voters) => {
        this.#active.setVoters(voters);
        logs.recordVoters(voters);
      },
      onCaughtUp: () => {
        this.#view.isCaughtUp = true;
        if (isNew) this.#tellOfReplicas();
        isNew = false;
        manager.caughtUp();
        this.#producerIds.prepare();
      },
      onFencing: (fenced) => onFencing?.(fenced),
      onReplaced,
    });
    this.#session.start();
    this.#retention.start();
    this.#cleaner.start();
    return null;
  }

  /** Of a broker whose log directory is new, but which had another one, as the metadata knows. */
  #tellOfReplicas(): void {
    const { config, log } = this.#options;
    const replicas = replicasOn(this.#view.image, config.nodeId).length;
    if (replicas === 0) return;
    const advice =
      "if a disk is not mounted there, stop this server, mount it and start again; else what " +
      "other brokers have is fetched anew";
    log.warn("the log directory is new, and this broker had another one", { replicas, advice });
  }

  /**
   * Controlled shutdown: gives all leadership away (at most `boundMs` long), then stops and closes
   * the log directories with their marks of a clean end.
   */
  async shutdown(boundMs: Millis = shutdownMsMax): Promise<void> {
    await this.#session?.shutdown(boundMs);
    const snapshots = await startShutdownSnapshots([...this.#partitions], this.#options.timers);
    this.stop();
    await Promise.all(snapshots);
    await this.#logs?.close();
  }

  /** Stops at once and leaves the log directories as they are. */
  stop(): void {
    this.#room.stop();
    this.#retention.stop();
    this.#cleaner.stop();
    this.#session?.stop();
    this.#manager?.stop();
    this.#receivers.stop();
    this.#isr.stop();
    const why = failure("NOT_LEADER_OR_FOLLOWER", "this broker stops");
    this.#senders.closeAll(why);
    for (const partition of this.#partitions) partition.goOffline(why);
  }

  canAccept({ address }: Caller): boolean {
    return this.#budget.hasCapacity(address);
  }

  onceAccepting({ address }: Caller, callback: () => void): void {
    this.#budget.onceAvailable(address, () => this.#options.timers.soon(callback));
  }

  awaitLeaders(topics: readonly RequestedTopic[], call: Call): Promise<void> | null {
    return this.#waits.awaitLeaders(topics, call);
  }

  produce(request: ProduceRequest, done: ProduceDone): void {
    scheduleProduce(this.#produce, request, done);
  }

  initProducer(known: ProducerIdentity | null): Promise<ProducerIdentity | Failure> {
    return this.#producerIds.init(known);
  }

  fetch(request: FetchRequest): FetchHandle {
    return this.#fetch.fetch(request);
  }

  openCursor<P extends FetchPartition>(caller: Caller, rack?: string): FetchCursor<P> | Failure {
    return this.#fetch.openCursor(caller, rack);
  }

  async listOffsets(
    asked: readonly ListOffsetsPartition[],
    call: Call,
  ): Promise<readonly (ListedOffset | PartitionFailure)[]> {
    await this.#waits.waitForAll(asked, call);
    return this.#offsets.list(asked, call);
  }

  endOfEpoch(asked: EpochPartition): EpochEnd | PartitionFailure {
    const led = this.#find(asked);
    if (isFailure<LeaderReplica>(led)) return led;
    // A later epoch than the leader's belongs to another log, such as that of a deleted topic.
    return asked.epoch > led.state.leaderEpoch ? { epoch: -1, end: -1 } : led.endOf(asked.epoch);
  }

  async deleteRecords(
    partitions: readonly DeleteRecordsPartition[],
    call: Call,
  ): Promise<readonly DeletedRecords[]> {
    await this.#waits.waitForAll(partitions, call);
    return this.#deleter.delete(partitions, call);
  }

  async producersOf(asked: PartitionRef): Promise<readonly ActiveProducer[] | PartitionFailure> {
    const led = this.#find({ ...asked, leaderEpoch: -1 });
    return isFailure<LeaderReplica>(led) ? led : led.activeProducers();
  }

  async describeDirectories(): Promise<readonly DirectoryDescription[]> {
    return this.#logs?.describe() ?? [];
  }

  acceptReplication(hello: ReplicationHello, stream: SenderStream): SenderEvents | Failure {
    return this.#senders.accept(hello, stream);
  }

  get groups(): GroupsApi {
    return this.#groups;
  }

  submit<C extends Command>(command: C, { timeoutMs }: Call): Promise<ReplyTo<C> | Failure> {
    return this.#sync.submit(command, timeoutMs);
  }

  describeQuorum({ timeoutMs }: Call): Promise<QuorumDescription | Failure> {
    return this.#client.describeQuorum(Math.min(timeoutMs, describeQuorumMsMax));
  }

  changeQuorum(change: QuorumChange, { timeoutMs }: Call): Promise<QuorumVoters | Failure> {
    return this.#client.changeQuorum(change, timeoutMs);
  }

  /** This broker's replicas: to look at, for descriptions and checkers. */
  get replicas(): Iterable<ReplicaView> {
    return this.#partitions;
  }

  get metadata(): MetadataView {
    return this.#view;
  }

  #find(asked: PartitionWithEpoch): LeaderReplica | PartitionFailure {
    return findLeaderReplica({ partitions: this.#partitions, view: this.#view }, asked);
  }

  #onProgress(logs: ReadonlySet<PartitionLog>): void {
    for (const log of logs) {
      const partition = this.#partitions.get(log.id);
      if (partition?.log === log) partition.onProgress();
    }
  }

  /** After the read that found it: it goes on with what it has. */
  #onDamaged(partition: Partition): void {
    this.#options.timers.soon(() => {
      this.#manager?.onPartitionIdle(partition);
      this.#session?.heartbeatNow();
    });
  }

  #onOffline(reason: string): void {
    const isExhausted = this.#logs !== undefined && this.#logs.exhausted.length > 0;
    const fact = isExhausted ? "log directory has no room" : "log directory offline";
    this.#options.log.error(fact, { reason });
    if (isExhausted) this.#room.start();
    this.#manager?.directoryOffline();
    this.#session?.heartbeatNow();
  }

  #createManager(logs: ReplicaLogs): PartitionManager {
    const { config, clock, timers, log } = this.#options;
    const { nodeId, staticConfigs, replicaLagMsMax } = config;
    const manager: PartitionManager = new PartitionManager({
      nodeId,
      brokerEpoch: () => this.brokerEpoch,
      staticConfigs,
      replicaLagMsMax,
      view: this.#view,
      partitions: this.#partitions,
      logs,
      receivers: this.#receivers,
      senders: this.#senders,
      isr: this.#isr,
      waits: this.#waits,
      hosts: this.#createHosts((partition) => manager.onPartitionIdle(partition)),
      clock,
      timers,
      log,
    });
    return manager;
  }

  #createHosts(settled: PartitionHost["onIdle"]): ReplicaHosts {
    const { clock, timers, crc32c, log } = this.#options;
    const replays = new Budget<null>({ total: producerReplaysAtOnceMax });
    const isr = this.#isr;
    const receivers = this.#receivers;
    const senders = this.#senders;
    return {
      partition: {
        producerState: { clock, timers, replays, budget: this.#producerBudget },
        onIdle: settled,
        onCorrupt: (partition) => this.#onDamaged(partition),
        failed: (partition, reason) => {
          const fields = { partition: partition.name, reason: String(reason) };
          log.error("work on a log failed", fields);
        },
      },
      leader: {
        clock,
        wheel: this.#wheel,
        produceBudget: this.#budget,
        onEpochStarted: (led) => {
          isr.watch(led);
          senders.onLeadershipStarted(led);
          this.#groups.begun(led);
        },
        watchIsr: (led) => isr.watch(led),
        propose: (led, proposal) => isr.propose(led, proposal),
      },
      follower: {
        crc32c,
        log,
        follow: (followed) => receivers.follow(followed),
        unfollow: (followed) => receivers.unfollow(followed),
        report: (followed) => receivers.report(followed),
      },
    };
  }
}
