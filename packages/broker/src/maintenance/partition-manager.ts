import {
  type BrokerEpoch,
  type Clock,
  type DirectoryId,
  type Failure,
  failure,
  FairScheduler,
  isFailure,
  type LogSink,
  type Millis,
  type NodeId,
  type Timers,
} from "@sordini/base";
import {
  type BrokerDelta,
  type ConfigDelta,
  type Image,
  partitionOf,
  type PartitionRef,
  type PartitionState,
  replicasOn,
  type TopicDelta,
} from "@sordini/metadata";
import {
  applyAssignment,
  type BrokerStatus,
  type IsrProposal,
  type PartitionAssignment,
  type ProposalOutcome,
  type ReplicationConfig,
  type RoleChange,
} from "@sordini/replication";
import { type LogId, type PartitionLog, storageErrorOr } from "@sordini/storage";
import type { IsrManager } from "../replicate/isr-manager.ts";
import type { ReplicationReceivers } from "../replicate/receivers.ts";
import type { ReplicationSenders } from "../replicate/senders.ts";
import { logRetryMsMax, partitionsPerTurnMax } from "../limits.ts";
import type { MetadataChange } from "../controller/metadata-feed.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import { logOutageError } from "../replicas/log-outage.ts";
import { followerReplicaOf } from "../replicas/follower-replica.ts";
import type { LeaderWaits } from "../replicas/leader-waits.ts";
import { leaderReplicaOf } from "../replicas/leader-replica.ts";
import { Partition } from "../replicas/partition.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import { logConfigOf, type ReplicaLogs } from "./replica-logs.ts";
import { type ReplicaHosts, switchRole } from "../replicas/change-role.ts";
import { TopicConfigCache } from "./topic-config-cache.ts";
import { PartitionSet } from "./partition-set.ts";

export interface PartitionManagerOptions {
  readonly nodeId: NodeId;
  readonly brokerEpoch: () => BrokerEpoch;
  readonly staticConfigs: ReadonlyMap<string, string>;
  readonly replicaLagMsMax: Millis;
  readonly view: ClusterView;
  readonly partitions: PartitionTable;
  readonly logs: ReplicaLogs;
  readonly receivers: ReplicationReceivers;
  readonly senders: ReplicationSenders;
  readonly isr: Pick<IsrManager, "propose">;
  readonly hosts: ReplicaHosts;
  readonly waits: Pick<LeaderWaits, "onReplicaChanged" | "onMetadata">;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly log: LogSink;
}

/** What may have changed for a partition: its role, its followers' brokers or its config. */
type Update = "role" | "brokers" | "config";

/**
 * Gives this broker's replicas what the metadata log says: a log, a role, their settings, their
 * end. A replica always goes to what the newest image says of it; while its log is being created or
 * cut, that waits until the log is settled.
 */
export class PartitionManager {
  readonly #options: PartitionManagerOptions;
  readonly #brokers = new Map<NodeId, BrokerStatus>();
  readonly #configs: TopicConfigCache;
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
    this.#scheduler = new FairScheduler({ timers, costPerTick: partitionsPerTurnMax });
  }

  apply({ delta, image, nextOffset }: MetadataChange): void {
    this.#options.view.image = image;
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
    this.#moveStraysAside();
  }

  /** The log directories are about to be closed: what waits for its turn or its retry is left. */
  stop(): void {
    this.#stopped = true;
  }

  /** The image holds all that was committed when the session began. */
  caughtUp(): void {
    if (this.#strays === "unknown") this.#strays = "due";
    this.#moveStraysAside();
  }

  /**
   * Every replica that the metadata gives us was looked for by now: a directory that had lost track
   * of its logs knows them again. Logs of replicas that are not ours (any more) are moved aside,
   * once. B25: only with the whole metadata at hand, and what was created later comes from the
   * metadata anyway. Controllers that lost the metadata do not get us here: they refuse our
   * directories (docs/adr/0015). What they would not refuse, a folder of another cluster of the
   * same id, is why nothing is deleted here.
   */
  #moveStraysAside(): void {
    const { logs, partitions, log } = this.#options;
    if (this.#stopped || this.#strays !== "due" || !this.#isRegistered) return;
    if (this.#scheduler.hasQueued("role")) return;
    this.#strays = "done";
    void logs.clearInventoryLoss();
    const isStray = ({ id }: { readonly id: LogId }) => partitions.get(id) === undefined;
    const healthy = [...logs.all()].filter(isStray);
    const damaged = [...logs.damaged()].map((each) => each.log).filter(isStray);
    const strays = [
      ...healthy.map(({ id, logEnd }) => ({ id, endOffset: logEnd })),
      ...damaged.map(({ id }) => ({ id, endOffset: -1 })),
    ];
    for (const { id, endOffset } of strays) {
      logs.quarantine(id, "stray").then(
        (path) => log.warn("moved a stray log aside", { ...id, endOffset, path }),
        (error: unknown) => {
          const { message } = storageErrorOr(error);
          log.error("could not move a stray log aside", { ...id, error: message });
        },
      );
    }
  }

  /** The partition's log is at rest: look again at what the metadata says. */
  onPartitionIdle(partition: Partition): void {
    const { partitions, view } = this.#options;
    if (this.#stopped || partitions.get(partition.ref) !== partition) return;
    this.#assign(partition, view.image);
  }

  /** Directories that the controller must take for offline: all that they hold is. */
  get offlineDirectoryIds(): readonly DirectoryId[] {
    return this.#options.logs.failedDirectoryIds;
  }

  /** A log directory failed (I26): its replicas neither lead nor follow until the next start. */
  directoryOffline(): void {
    for (const partition of this.#options.partitions) {
      if (partition.log !== null && !partition.log.online) this.#takeOffline(partition);
    }
  }

  /**
   * A process that just started takes no role from metadata older than its own registration: it
   * could resume an epoch whose last records it has lost.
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
      this.#moveStraysAside();
    });
  }

  #update(update: Update, ref: PartitionRef): void {
    if (update === "role") this.#follow(ref);
    else if (update === "config") this.#configure(ref);
    else leaderReplicaOf(this.#options.partitions.get(ref))?.onBrokers(this.#brokers);
  }

  #applyBrokers(deltas: readonly BrokerDelta[], image: Image): void {
    for (const { brokerId, after } of deltas) {
      if (after === null) this.#brokers.delete(brokerId);
      else {
        const { brokerEpoch, fenced, inControlledShutdown } = after;
        this.#brokers.set(brokerId, { brokerEpoch, fenced, shuttingDown: inControlledShutdown });
      }
      for (const [topicId, numbers] of image.replicasByBroker.get(brokerId) ?? []) {
        for (const partition of numbers) {
          const ref = { topicId, partition };
          const isLed = leaderReplicaOf(this.#options.partitions.get(ref)) !== null;
          if (isLed) this.#schedule("brokers", ref);
        }
      }
    }
  }

  #applyTopic({ change, topicId, partitions }: TopicDelta): void {
    if (change === "deleted") {
      for (const { ref } of this.#options.partitions.ofTopic(topicId)) this.#schedule("role", ref);
      return;
    }
    for (const { partition } of partitions) this.#schedule("role", { topicId, partition });
  }

  /** Brings the partition to what the newest image says, however often that changed meanwhile. */
  #follow(ref: PartitionRef): void {
    if (this.#stopped) return;
    const { partitions, nodeId, view } = this.#options;
    const state = partitionOf(view.image, ref);
    if (state?.replicas.includes(nodeId) === true) {
      this.#ensure(state, view.image);
      return;
    }
    const partition = partitions.get(ref);
    if (partition !== undefined) this.#remove(partition);
  }

  #applyConfigs(deltas: readonly ConfigDelta[]): void {
    const topics = new Set<string>();
    let all = false;
    for (const { resource } of deltas) {
      if (resource.type === "topic") topics.add(resource.name);
      else if (resource.type !== "group") all = true;
    }
    if (!all && topics.size === 0) return;
    for (const partition of this.#options.partitions) {
      if (all || topics.has(partition.topicName)) this.#schedule("config", partition.ref);
    }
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
      const { topicId, partition: number } = state;
      const ref: PartitionRef = { topicId, partition: number };
      const topicName = image.topics.get(topicId)?.name ?? topicId;
      const config = this.#configs.of(image, topicName);
      partition = new Partition({ ref, topicName }, config, hosts.partition);
      partitions.add(partition);
    }
    this.#assign(partition, image);
  }

  /** Brings the replica to what the image says, or waits for `settled`. */
  #assign(partition: Partition, image: Image): void {
    this.#options.waits.onReplicaChanged(partition.ref);
    if (partition.isBusy) return;
    const state = partitionOf(image, partition.ref);
    if (state === undefined) return;
    if (partition.log === null) {
      this.#open(partition, state);
      return;
    }
    const { log } = partition;
    if (!log.online) {
      this.#takeOffline(partition);
      const kind = this.#options.logs.logOutageOf(partition.ref)?.kind;
      if (kind === "damaged") this.#replace(partition, state);
      const isForReaders = kind === "exhausted" && state.leader === this.#options.nodeId;
      if (!isForReaders) return;
    } else if (state.leader === this.#options.nodeId && partition.producers?.table === null) {
      partition.loadProducersAsLeader();
      return;
    }
    const change = applyAssignment(partition.replica, assignmentOf(state), {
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

  #changeRole(partition: Partition, log: PartitionLog, change: RoleChange): void {
    const { replica: state, kind, beginEpoch, output } = change;
    if (beginEpoch !== null && log.online) log.beginEpoch(beginEpoch);
    if (kind === "unchanged" || kind === "isrChanged") {
      leaderReplicaOf(partition)?.applyOutput(output);
      // A settled log: what was cut attaches again.
      if (state.role === "follower" && state.phase === "detached")
        followerReplicaOf(partition)?.follow(state);
      return;
    }
    const { role, leaderEpoch } = state;
    this.#options.log.debug("role", { partition: partition.name, role, leaderEpoch });
    const what = `this broker does not lead ${partition.name} any more`;
    const over = failure("NOT_LEADER_OR_FOLLOWER", what);
    const why = this.#options.view.withLeader(over, partition.ref);
    switchRole(partition, change, { hosts: this.#options.hosts, why });
  }

  /**
   * The log takes no more appends. A leader goes on to serve what is committed until the metadata
   * names another one; then, and as a follower at once, it does nothing any more, unless its disk
   * is only full and it is made leader: where all disks are, somebody has to serve the readers.
   */
  #takeOffline(partition: Partition): void {
    const { view, nodeId } = this.#options;
    const { replica, name, ref } = partition;
    if (replica.role === "offline") return;
    const trouble = this.#noteTrouble(partition);
    const led = leaderReplicaOf(partition);
    if (led !== null) {
      led.stopAppends(trouble);
      const state = partitionOf(view.image, ref);
      if (state?.leader === nodeId && state.leaderEpoch === replica.leaderEpoch) return;
    }
    const why = failure("NOT_LEADER_OR_FOLLOWER", `this broker does not lead ${name} any more`);
    partition.goOffline(view.withLeader(why, ref));
  }

  #noteTrouble(partition: Partition): Failure {
    const { logs, view, nodeId } = this.#options;
    const { name, ref } = partition;
    const trouble = logs.logOutageOf(ref) ?? { kind: "failed", reason: "its log was given up" };
    partition.logError = logOutageError({ name, nodeId, trouble }, partitionOf(view.image, ref));
    return partition.logError;
  }

  #open(partition: Partition, state: PartitionState): void {
    const { logs, nodeId } = this.#options;
    if (logs.damageOf(partition.ref) !== undefined) {
      this.#replace(partition, state);
      return;
    }
    const found = logs.find(partition.ref);
    if (found !== undefined) {
      found.reconfigure(logConfigOf(partition.config));
      partition.open(found);
      this.#assign(partition, this.#options.view.image);
      return;
    }
    const isNew = state.partitionEpoch === 0 && state.leaderEpoch === 0;
    const noted = isNew || !state.isr.includes(nodeId) ? null : logs.markMissing(partition.ref);
    if (noted !== null) {
      partition.exclusively(async () => {
        const failed = await noted;
        if (failed !== null) this.#openLater(partition, failed);
      });
      return;
    }
    // Now: it waits for deletions that came before, and one that comes after waits for it.
    const creating = logs.create(partition.ref, logConfigOf(partition.config));
    partition.exclusively(async () => {
      const created = await creating;
      if (isFailure<PartitionLog>(created)) this.#openLater(partition, created);
      else partition.open(created);
    });
  }

  /**
   * Puts a damaged log aside and begins an empty one, to be filled by the leader. Not while there
   * is none, nor while somebody may count the damaged one: an empty log that may be elected would
   * lose everything (I16). So the replica leaves the in-sync set first, unless it is the last one
   * there; and also where it is outside but has told this epoch's leader of its log, which may be
   * about to let it in.
   */
  #replace(partition: Partition, state: PartitionState): void {
    const { logs, log, nodeId } = this.#options;
    const { leader, leaderEpoch, isr } = state;
    const fields = { partition: partition.name, reason: logs.damageOf(partition.ref) };
    const isMember = isr.includes(nodeId);
    if (leader < 0 || (isMember && isr.length === 1)) {
      const { message } = this.#noteTrouble(partition);
      const fact = "a damaged replica cannot be replaced while no other one is in sync";
      log.error(fact, { ...fields, message });
      return;
    }
    if (isMember || partition.attachedEpoch === leaderEpoch) {
      this.#noteTrouble(partition);
      this.#resign(partition, state);
      return;
    }
    log.warn("replaces a damaged replica from its leader", fields);
    partition.close();
    const quarantining = logs.quarantine(partition.ref, "damaged");
    partition.exclusively(async () => {
      const path = await quarantining;
      log.warn("moved a damaged log aside", { partition: partition.name, path });
    });
  }

  #resign(partition: Partition, { leaderEpoch, partitionEpoch, isr }: PartitionState): void {
    if (partition.resignedEpoch === partitionEpoch) return;
    partition.resignedEpoch = partitionEpoch;
    const { log, nodeId } = this.#options;
    log.warn("a damaged replica leaves the in-sync set", { partition: partition.name });
    const left = isr.filter((member) => member !== nodeId);
    const members = left.map((member) => ({ nodeId: member, brokerEpoch: -1 }));
    this.#proposeUntilChanged(partition, { leaderEpoch, partitionEpoch, isr: members });
  }

  /** The answer does not matter: what is committed comes with the metadata, and ends this. */
  #proposeUntilChanged(partition: Partition, proposal: IsrProposal): void {
    const { partitions, view, isr, timers } = this.#options;
    const { ref } = partition;
    if (this.#stopped || partitions.get(ref) !== partition) return;
    if (partitionOf(view.image, ref)?.partitionEpoch !== proposal.partitionEpoch) return;
    const onProposalEnded = (outcome: ProposalOutcome) => {
      leaderReplicaOf(partition)?.onProposalEnded(outcome);
    };
    isr.propose({ ref, onProposalEnded }, proposal);
    timers.after(logRetryMsMax, () => this.#proposeUntilChanged(partition, proposal));
  }

  #openLater(partition: Partition, why: Failure): void {
    const { log, timers } = this.#options;
    log.error("cannot create a log", { partition: partition.name, ...why });
    partition.logError = why;
    this.#options.waits.onReplicaChanged(partition.ref);
    partition.exclusively(
      () => new Promise((resolve) => timers.after(logRetryMsMax, () => resolve())),
    );
  }

  #remove(partition: Partition): void {
    const { partitions, logs, log } = this.#options;
    partitions.delete(partition.ref);
    const what = `${partition.name} is not a replica of this broker any more`;
    partition.goOffline(failure("NOT_LEADER_OR_FOLLOWER", what));
    log.info("deletes a log", { partition: partition.name });
    const deleted = logs.delete(partition.ref);
    partition.exclusively(() => deleted);
  }
}

function assignmentOf(state: PartitionState): PartitionAssignment {
  const { leader, leaderEpoch, partitionEpoch, replicas, isr } = state;
  return { leader: leader < 0 ? null : leader, leaderEpoch, partitionEpoch, replicas, isr };
}
