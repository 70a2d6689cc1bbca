import {
  type DirectoryId,
  type Failure,
  failure,
  FairScheduler,
  isFailure,
  type Millis,
  type NodeId,
  sleep,
  type TopicId,
} from "@sordini/base";
import {
  type BrokerDelta,
  completeReplicas,
  type ConfigDelta,
  type Image,
  partitionOf,
  type PartitionRef,
  type PartitionState,
  possibleRemovalEpochOf,
  replicasOn,
  type TopicDelta,
} from "@sordini/metadata";
import {
  applyAssignment,
  type BrokerStatus,
  type ReplicationConfig,
  type RoleChange,
} from "@sordini/replication";
import type { PartitionLog } from "@sordini/storage";
import type { IsrManager } from "../replicate/isr-manager.ts";
import type { ReplicationReceivers } from "../replicate/receivers.ts";
import type { ReplicationSenders } from "../replicate/senders.ts";
import { partitionUpdatesPerTickMax, slowRetryMs } from "../limits.ts";
import type { MetadataChange } from "../controller/metadata-feed.ts";
import { forgottenMoveError, logOutageError } from "../replicas/log-outage.ts";
import { followerReplicaOf } from "../replicas/follower-replica.ts";
import type { LeaderWaits } from "../replicas/leader-waits.ts";
import { leaderReplicaOf } from "../replicas/leader-replica.ts";
import { Partition } from "../replicas/partition.ts";
import { prepareTieredLeader, type TieredLeaderHost } from "../remote/diverged-logs.ts";
import { IsrResignations } from "./isr-resignations.ts";
import { LogRemover, type LogRemoverOptions } from "./log-remover.ts";
import { LogReporter, type LogReporterOptions } from "./log-reporter.ts";
import { logConfigOf, type ReplicaLogs } from "./replica-logs.ts";
import { assignmentOf, type ReplicaHosts, switchRole } from "../replicas/change-role.ts";
import { giveUpSalvagedLog, hasBetterCopy, resolveSalvagedLog } from "./salvaged-logs.ts";
import { TopicConfigCache } from "./topic-config-cache.ts";
import { PartitionSet } from "./partition-set.ts";

export interface PartitionManagerOptions extends LogReporterOptions, LogRemoverOptions {
  readonly staticConfigs: ReadonlyMap<string, string>;
  readonly replicaLagMsMax: Millis;
  readonly logs: ReplicaLogs;
  readonly receivers: ReplicationReceivers;
  readonly senders: ReplicationSenders;
  readonly isr: Pick<IsrManager, "propose">;
  readonly remote: TieredLeaderHost["remote"];
  readonly hosts: ReplicaHosts;
  readonly waits: Pick<LeaderWaits, "onReplicaChanged" | "onMetadata">;
}

/** What may have changed for a partition: its role, its followers' brokers or its config. */
type Update = "role" | "brokers" | "config";

/**
 * Applies the metadata log to this broker's replicas: it opens, creates and deletes their logs, and
 * sets their roles and configuration. It always applies the latest image, not each intermediate
 * change. It waits for a replica whose log is being created or truncated.
 */
export class PartitionManager {
  readonly #options: PartitionManagerOptions;
  readonly #brokers = new Map<NodeId, BrokerStatus>();
  readonly #configs: TopicConfigCache;
  readonly #remover: LogRemover;
  readonly #reporter: LogReporter;
  readonly #resignations: IsrResignations;
  readonly #scheduler: FairScheduler<Update>;
  readonly #queued = {
    role: new PartitionSet(),
    brokers: new PartitionSet(),
    config: new PartitionSet(),
  };
  #isRegistered = false;
  #stopped = false;
  #strays: "unknown" | "due" | "done" = "unknown";

  constructor(options: PartitionManagerOptions) {
    this.#options = options;
    const { nodeId: brokerId, staticConfigs, timers } = options;
    this.#configs = new TopicConfigCache({ brokerId, staticConfigs });
    this.#remover = new LogRemover(options);
    this.#reporter = new LogReporter(options, this.#remover);
    this.#resignations = new IsrResignations(options);
    this.#scheduler = new FairScheduler({ timers, costPerTick: partitionUpdatesPerTickMax });
  }

  /** Publishes a new metadata image and updates the replicas that it affects. */
  apply({ delta, image, nextOffset, isSnapshot }: MetadataChange): void {
    this.#options.view.image = image;
    if (isSnapshot) this.#remover.onSnapshot();
    this.#options.view.metadataOffset = nextOffset;
    this.#applyBrokers(delta.brokers, image);
    if (this.#isRegistered) {
      for (const topic of delta.topics) this.#applyTopic(topic);
      if (delta.configs.length > 0) this.#applyConfigs(delta.configs);
    } else if (this.#checkRegistered(image)) {
      for (const state of replicasOn(image, this.#options.nodeId)) this.#schedule("role", state);
    }
    this.#options.receivers.onBrokers(delta.brokers);
    this.#options.senders.onBrokers(delta.brokers);
    this.#options.waits.onMetadata();
    this.#removeStrays();
  }

  /** Abandons queued work and retries, because the log directories are about to be closed. */
  stop(): void {
    this.#stopped = true;
    this.#reporter.stop();
    this.#remover.stop();
    this.#resignations.stop();
  }

  /** Called when the image includes everything that was committed at the start of the session. */
  caughtUp(): void {
    if (this.#strays === "unknown") this.#strays = "due";
    this.#reporter.reportAll();
    this.#removeStrays();
  }

  /**
   * Disposes of the logs that are not assigned to this broker. It runs once after startup, when the
   * broker has caught up with the metadata (B25) and has searched for the log of every assigned
   * replica. At that point a directory that had lost its list of logs has a complete one again.
   */
  #removeStrays(): void {
    if (this.#stopped || this.#strays !== "due" || !this.#isRegistered) return;
    if (this.#scheduler.hasQueued("role")) return;
    this.#strays = "done";
    void this.#options.logs.clearInventoryLoss();
    this.#remover.removeStrays();
  }

  /** Applies the latest metadata after exclusive work on the partition's log has finished. */
  onPartitionIdle(partition: Partition): void {
    if (this.#options.partitions.get(partition.ref) === partition) this.#reconcile(partition.ref);
  }

  /** The failed directories, whose replicas the controller must treat as offline. */
  get offlineDirectoryIds(): readonly DirectoryId[] {
    return this.#options.logs.failedDirectoryIds;
  }

  /** Takes the replicas of an offline log directory out of service (I26). */
  directoryOffline(): void {
    for (const partition of this.#options.partitions) {
      if (partition.log !== null && !partition.log.online) this.#takeOffline(partition);
      this.#reportOutage(partition);
    }
  }

  /**
   * A restarted broker takes no role until the metadata includes its own registration. With older
   * metadata it could resume a leader epoch whose last records it lost in the crash.
   */
  #checkRegistered(image: Image): boolean {
    const epoch = this.#options.brokerEpoch();
    const known = image.brokers.get(this.#options.nodeId)?.brokerEpoch ?? -1;
    this.#isRegistered = epoch >= 0 && known === epoch;
    return this.#isRegistered;
  }

  /** An update reads the latest metadata when it runs, so it is queued once per partition. */
  #schedule(update: Update, ref: PartitionRef): void {
    if (this.#scheduler.tryStart(update)) return this.#update(update, ref);
    if (!this.#queued[update].add(ref)) return;
    this.#scheduler.enqueue(update, () => {
      this.#queued[update].delete(ref);
      this.#update(update, ref);
      this.#removeStrays();
    });
  }

  #update(update: Update, ref: PartitionRef): void {
    if (update === "role") this.#reconcile(ref);
    else if (update === "config") this.#configure(ref);
    else leaderReplicaOf(this.#options.partitions.get(ref))?.onBrokers(this.#brokers);
  }

  #applyBrokers(deltas: readonly BrokerDelta[], image: Image): void {
    for (const { brokerId, after } of deltas) {
      if (after === null) this.#brokers.delete(brokerId);
      else {
        const { brokerEpoch, fenced, inControlledShutdown: shuttingDown } = after;
        const degraded = after.degraded !== undefined;
        this.#brokers.set(brokerId, { brokerEpoch, fenced, shuttingDown, degraded });
      }
      for (const [topicId, indexes] of image.replicasByBroker.get(brokerId) ?? []) {
        for (const partition of indexes) {
          const ref = { topicId, partition };
          const isLeader = leaderReplicaOf(this.#options.partitions.get(ref)) !== null;
          if (isLeader) this.#schedule("brokers", ref);
        }
      }
    }
  }

  #applyTopic({ change, topicId, partitions }: TopicDelta): void {
    if (change === "deleted") {
      for (const { ref } of this.#options.partitions.ofTopic(topicId)) this.#schedule("role", ref);
      return;
    }
    const { nodeId } = this.#options;
    for (const { partition, before, after } of partitions) {
      // In a large cluster, most changed partitions have no replica on this broker. Queueing them
      // would only delay the updates of the local replicas.
      const isLocal = before?.replicas.includes(nodeId) || after?.replicas.includes(nodeId);
      if (isLocal === true) this.#schedule("role", { topicId, partition });
    }
  }

  /** Creates, updates or removes the local replica to match the latest image. */
  #reconcile(ref: PartitionRef): void {
    if (this.#stopped) return;
    const { partitions, nodeId, view } = this.#options;
    const state = partitionOf(view.image, ref);
    const isAssigned = state?.replicas.includes(nodeId) === true;
    const partition = partitions.get(ref);
    if (partition !== undefined && (!isAssigned || this.#missedRemoval(partition, state))) {
      this.#remove(partition, state);
    }
    if (isAssigned) this.#ensure(state, view.image);
  }

  /**
   * One image can hold both the removal of a replica and its return. The replica then starts again
   * with an empty log, unless an unclean election has put it into the ISR. This never happens
   * within one leader epoch, in which the leader would still count on the old log.
   */
  #missedRemoval(partition: Partition, state: PartitionState): boolean {
    const { nodeId } = this.#options;
    const { assignedEpoch } = partition;
    partition.assignedEpoch = state.leaderEpoch;
    const isComplete = completeReplicas(state).includes(nodeId);
    return possibleRemovalEpochOf(state, nodeId) > assignedEpoch && !isComplete;
  }

  #applyConfigs(deltas: readonly ConfigDelta[]): void {
    const { partitions, view } = this.#options;
    const topicIds = new Set<TopicId | undefined>();
    let all = false;
    for (const { resource } of deltas) {
      if (resource.type === "topic") topicIds.add(view.image.topicIds.get(resource.name));
      else if (resource.type !== "group") all = true;
    }
    const ofTopics = [...topicIds].flatMap((id) => (id ? [...partitions.ofTopic(id)] : []));
    for (const { ref } of all ? partitions : ofTopics) this.#schedule("config", ref);
  }

  #configure(ref: PartitionRef): void {
    const partition = this.#options.partitions.get(ref);
    if (this.#stopped || partition === undefined) return;
    partition.config = this.#configs.of(this.#options.view.image, partition.topicName);
    partition.log?.reconfigure(logConfigOf(partition.config));
    leaderReplicaOf(partition)?.reconfigure(this.#replicationConfig(partition));
  }

  #replicationConfig({ config }: Partition): ReplicationConfig {
    const { replicaLagMsMax } = this.#options;
    return { minInSyncReplicas: config.minInsyncReplicas, replicaLagMsMax };
  }

  #ensure(state: PartitionState, image: Image): void {
    const { partitions, hosts } = this.#options;
    let partition = partitions.get(state);
    if (partition === undefined) {
      const { topicId } = state;
      const ref: PartitionRef = { topicId, partition: state.partition };
      const topicName = image.topics.get(topicId)?.name ?? topicId;
      const config = this.#configs.of(image, topicName);
      partition = new Partition({ ref, topicName }, config, hosts.partition);
      partition.assignedEpoch = state.leaderEpoch;
      partitions.add(partition);
      if (this.#remover.isLeftOver(state)) this.#removeLog(partition);
    }
    this.#assign(partition, image);
    this.#reporter.update(partition);
  }

  /** Gives the replica its log and role. If it is busy, `onPartitionIdle` calls this again. */
  #assign(partition: Partition, image: Image): void {
    this.#options.waits.onReplicaChanged(partition.ref);
    this.#reportOutage(partition);
    const state = partitionOf(image, partition.ref);
    if (state === undefined) return;
    resolveSalvagedLog(partition, state, this.#options);
    if (partition.isBusy) return;
    if (partition.log === null) {
      this.#open(partition, state);
      return;
    }
    const { log } = partition;
    if (!log.online) {
      this.#takeOffline(partition);
      const kind = this.#options.logs.logOutageOf(partition.ref)?.kind;
      if (kind === "corrupt") this.#replace(partition, state);
      const isReadOnlyLeader = kind === "exhausted" && state.leader === this.#options.nodeId;
      if (!isReadOnlyLeader) return;
    }
    const isNewEpoch = state.leaderEpoch !== partition.replica.leaderEpoch;
    if (isNewEpoch) partition.mayBeRolledBack = log.logEnd > log.logStart;
    if (state.isr.includes(this.#options.nodeId)) partition.mayBeRolledBack = false;
    const isLeader = state.leader === this.#options.nodeId;
    if (isLeader && isNewEpoch && !prepareTieredLeader(partition, this.#options)) return;
    const start = Math.min(state.recoveryLogStart ?? 0, log.logEnd);
    if (isLeader && !partition.prepareToLead(start)) return;
    const change = applyAssignment(partition.replica, assignmentOf(state), {
      cleanedByAll: partition.retainCleanedByAll(),
      nodeId: this.#options.nodeId,
      brokerEpoch: this.#options.brokerEpoch(),
      log,
      config: this.#replicationConfig(partition),
      brokers: this.#brokers,
      now: this.#options.clock.monotonicMs(),
    });
    this.#changeRole(partition, log, change);
    partition.loadProducersAsFollower();
  }

  /** Tells the leader why a replica that is being added to this broker cannot catch up. */
  #reportOutage({ ref }: Partition): void {
    const { view, nodeId, logs, receivers } = this.#options;
    const state = partitionOf(view.image, ref);
    if (state?.reassignment?.adding.includes(nodeId) !== true) return;
    const hasOtherLeader = state.leader >= 0 && state.leader !== nodeId;
    if (hasOtherLeader && logs.outage !== null) receivers.reportOutage(state.leader, logs.outage);
  }

  #changeRole(partition: Partition, log: PartitionLog, change: RoleChange): void {
    const { replica: state, kind, beginEpoch, output } = change;
    if (beginEpoch !== null && log.online) log.beginEpoch(beginEpoch);
    if (kind === "unchanged" || kind === "isrChanged") {
      leaderReplicaOf(partition)?.applyOutput(output);
      // After a truncation, the follower has to attach again.
      if (state.role === "follower" && state.phase === "detached") {
        followerReplicaOf(partition)?.follow(state);
      }
      return;
    }
    const { role, leaderEpoch } = state;
    this.#options.log.debug("Changed the role of a replica", {
      partition: partition.name,
      role,
      leaderEpoch,
    });
    const message = `This broker is no longer the leader of ${partition.name}`;
    const notLeader = failure("NOT_LEADER_OR_FOLLOWER", message);
    const error = this.#options.view.withLeader(notLeader, partition.ref);
    switchRole(partition, change, { hosts: this.#options.hosts, error });
  }

  /**
   * Handles a log that accepts no more appends. A follower becomes idle immediately. A leader keeps
   * serving committed records until the leader epoch changes.
   *
   * If the disk is merely full, `#assign` can make the replica the leader again, so that consumers
   * are still served when every replica's disk is full.
   */
  #takeOffline(partition: Partition): void {
    const { view, nodeId } = this.#options;
    const { replica, name, ref } = partition;
    if (replica.role === "offline") return;
    const outage = this.#recordLogError(partition);
    const leader = leaderReplicaOf(partition);
    if (leader !== null) {
      leader.stopAppends(outage);
      const state = partitionOf(view.image, ref);
      if (state?.leader === nodeId && state.leaderEpoch === replica.leaderEpoch) return;
    }
    const error = failure(
      "NOT_LEADER_OR_FOLLOWER",
      `This broker is no longer the leader of ${name}`,
    );
    partition.goOffline(view.withLeader(error, ref));
  }

  #recordLogError(partition: Partition): Failure {
    const { logs, view, nodeId } = this.#options;
    const { name, ref } = partition;
    const outage = logs.logOutageOf(ref) ?? { kind: "failed", reason: "its log was closed" };
    partition.logError = logOutageError({ name, nodeId, outage }, partitionOf(view.image, ref));
    return partition.logError;
  }

  #open(partition: Partition, state: PartitionState): void {
    const { logs, nodeId } = this.#options;
    const found = logs.find(partition.ref);
    if (logs.corruptionOf(partition.ref) !== undefined || hasBetterCopy(found, state, nodeId)) {
      this.#replace(partition, state);
      return;
    }
    if (found !== undefined) {
      found.reconfigure(logConfigOf(partition.config));
      partition.open(found);
      this.#assign(partition, this.#options.view.image);
      return;
    }
    if (this.#remover.mayHaveDeleted(state)) return this.#refuseEmptyLog(partition, state);
    const isNew = state.partitionEpoch === 0 && state.leaderEpoch === 0;
    const isComplete = completeReplicas(state).includes(nodeId);
    const marking = isNew || !isComplete ? null : logs.markMissing(partition.ref);
    if (marking !== null) {
      partition.exclusively(async () => {
        const failed = await marking;
        if (failed !== null) this.#openLater(partition, failed);
      });
      return;
    }
    // Start the creation immediately, so that it keeps its order relative to deletions of this log.
    const creating = logs.create(partition.ref, logConfigOf(partition.config));
    partition.exclusively(async () => {
      const created = await creating;
      if (isFailure<PartitionLog>(created)) this.#openLater(partition, created);
      else partition.open(created);
    });
  }

  /**
   * Quarantines a corrupt log so that an empty one can be replicated from the leader.
   *
   * An empty replica that could be elected would lose every record (I16), so the replica first has
   * to leave the ISR. It makes the same proposal if it is outside the ISR but has attached in this
   * leader epoch, because the leader may be about to add it. The corrupt log is kept until
   * another replica leads.
   */
  #replace(partition: Partition, state: PartitionState): void {
    const { logs, log, nodeId } = this.#options;
    const { leader, leaderEpoch } = state;
    const fields = { partition: partition.name, reason: logs.corruptionOf(partition.ref) };
    const isMember = completeReplicas(state).includes(nodeId);
    if (isMember ? !this.#resignations.canResign(state) : leader < 0) {
      const { message } = this.#recordLogError(partition);
      const summary = "Cannot replace a corrupt replica while no other replica is in sync";
      log.error(summary, { ...fields, message });
      return;
    }
    if (isMember || partition.attachedEpoch === leaderEpoch) {
      this.#recordLogError(partition);
      this.#resignations.resign(partition, state);
      return;
    }
    log.warn("Replacing a corrupt replica with a copy from the leader", fields);
    giveUpSalvagedLog(logs.find(partition.ref));
    partition.close();
    const quarantining = logs.quarantine(partition.ref, "damaged");
    partition.exclusively(async () => {
      const path = await quarantining;
      log.warn("Quarantined a corrupt log", { partition: partition.name, path });
    });
  }

  /** Keeps a replica without a log from leading. It gets a new log once it has left the ISR. */
  #refuseEmptyLog(partition: Partition, state: PartitionState): void {
    const { log, nodeId, waits } = this.#options;
    partition.logError = forgottenMoveError({ name: partition.name, nodeId });
    waits.onReplicaChanged(partition.ref);
    if (this.#resignations.canResign(state)) return this.#resignations.resign(partition, state);
    const fields = { partition: partition.name, message: partition.logError.message };
    log.error("The last in-sync replica has no log after a quorum recovery", fields);
  }

  #openLater(partition: Partition, error: Failure): void {
    const { log, timers } = this.#options;
    log.error("Failed to create a log", { partition: partition.name, ...error });
    partition.logError = error;
    this.#options.waits.onReplicaChanged(partition.ref);
    partition.exclusively(() => sleep(timers, slowRetryMs));
  }

  /** Ends a replica. `state` is undefined if its topic has been deleted. */
  #remove(partition: Partition, state: PartitionState | undefined): void {
    const { partitions, log, view } = this.#options;
    partitions.delete(partition.ref);
    this.#reporter.update(partition);
    const message = `This broker is no longer a replica of ${partition.name}`;
    partition.goOffline(view.withLeader(failure("NOT_LEADER_OR_FOLLOWER", message), partition.ref));
    if (state !== undefined) return this.#removeLog(partition);
    log.debug("Deleting a log", { partition: partition.name });
    const deleted = this.#remover.removeUnlisted(partition.ref);
    partition.exclusively(() => deleted);
  }

  #removeLog(partition: Partition): void {
    const removed = this.#remover.remove(partition.ref);
    partition.exclusively(() => removed);
  }
}
