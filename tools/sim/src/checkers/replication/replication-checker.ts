import { assert, partitionKey, type NodeId, type Offset, type PartitionKey } from "@sordini/base";
import type { Broker, ReplicaView } from "@sordini/broker";
import {
  emptyImage,
  type Image,
  partitionOf,
  type PartitionRef,
  type PartitionState,
  remotePointerOf,
} from "@sordini/metadata";
import type { PartitionLog } from "@sordini/storage";
import {
  type AcksOneResponse,
  type DiskCorruption,
  InvariantViolation,
  type NodeView,
  type Shown,
  type StateChecker,
} from "../cluster-view.ts";
import { checkAcksOne } from "./acks-one.ts";
import type { TrueTime } from "./arrivals.ts";
import { CleanedEnds } from "./cleaned-ends.ts";
import { TombstoneRemoval } from "./tombstone-removal.ts";
import { CommittedPrefix } from "./committed-prefix.ts";
import { CoordinatorAppends } from "./coordinator-appends.ts";
import { EpochHistories } from "./epoch-histories.ts";
import { FailedLogs } from "./failed-logs.ts";
import { HighWatermarks } from "./high-watermarks.ts";
import { checkCounted, checkIsrChange, IsrProposals } from "./isr-changes.ts";
import { checkCandidates, LeaderCandidates } from "./leader-candidates.ts";
import { LogStarts } from "./log-starts.ts";
import { RecoveredLogs } from "./recovered-logs.ts";
import { PartitionModel } from "./partition-model.ts";
import { type ReplicaOwner, ReplicaObserver, type ReplicaRule } from "./replica-observation.ts";
import { ReplicationQuorum } from "./replication-quorum.ts";
import { Truncations } from "./truncations.ts";

interface ObservedBroker {
  readonly incarnation: number;
  readonly observers: Map<ReplicaView, ReplicaObserver>;
}

/**
 * Checks I13, I15 to I22, I25, I26 and I152 across all replicas. Each rule has its own file, and
 * they share a model of each partition with its true high watermark and committed epochs. After an
 * event, only the replicas that changed on that node are checked.
 *
 * It assumes that unclean elections are disabled, because one would violate I16.
 */
export class ReplicationChecker implements StateChecker {
  readonly name = "Replication";
  /** Called for something suspicious that is no violation. */
  onTolerated: (what: string) => void = () => undefined;
  readonly #time: TrueTime;
  readonly #models = new Map<PartitionKey, PartitionModel>();
  readonly #nodes = new Map<NodeId, ObservedBroker>();
  #newest: { readonly applied: number; readonly image: Image } = { applied: 0, image: emptyImage };
  readonly #recovered = new RecoveredLogs();
  /** The order matters, because `ReplicationQuorum` updates the model that later rules read. */
  readonly #rules: readonly ReplicaRule[] = [
    new EpochHistories(),
    new FailedLogs(),
    new ReplicationQuorum(),
    new CoordinatorAppends(),
    new HighWatermarks(),
    new CommittedPrefix(),
    new Truncations(),
    new LogStarts(() => this.onTolerated("compacted logs below their retention size")),
    new CleanedEnds(),
    new TombstoneRemoval(),
    new LeaderCandidates(),
    new IsrProposals(),
    this.#recovered,
  ];

  /** Without a `time`, retention may delete records of any age. */
  constructor(time: TrueTime = { nowMs: 0, errorMs: Infinity }) {
    this.#time = time;
  }

  /** Returns the highest log start offset that clients could ever see. */
  logStartOf({ topicId, partition }: Pick<Shown, "topicId" | "partition">): Offset {
    return this.#models.get(partitionKey({ topicId, partition }))?.logStart ?? 0;
  }

  /** Returns the true state of a partition, such as its high watermark and committed epochs. */
  committedOf(ref: PartitionRef): Readonly<PartitionModel> | undefined {
    return this.#models.get(partitionKey(ref));
  }

  /** Records a DeleteRecords request. Call it before the request reaches a broker. */
  onDeletionRequested(ref: PartitionRef, beforeOffset: Offset): void {
    const model = this.#models.get(partitionKey(ref));
    if (model !== undefined)
      model.deletionRequestedTo = Math.max(model.deletionRequestedTo, beforeOffset);
  }

  /** Records the low watermark of a successful DeleteRecords response. */
  onDeletionAcknowledged(ref: PartitionRef, lowWatermark: Offset): void {
    const model = this.#models.get(partitionKey(ref));
    if (model !== undefined) model.deletedTo = Math.max(model.deletedTo, lowWatermark);
  }

  afterEvent(node: NodeView): void {
    this.#updateMetadata(node);
    if (node.logDirectory !== null) {
      this.#recovered.checkDirectory(node.nodeId, node.logDirectory);
    }
    if (node.broker !== null) this.#checkReplicas(node, node.broker);
  }

  /** A stop ends a backup's hold, so a leader can commit in the same event in which it ends. */
  onBrokerStopping(node: NodeView): void {
    this.afterEvent(node);
  }

  /** Checks that clients only see committed offsets (I24). */
  onShown({ topicId, partition, end }: Shown): void {
    const model = this.#models.get(partitionKey({ topicId, partition }));
    const committed = model?.highWatermark ?? 0;
    if (end <= committed) return;
    const text = `clients see ${model?.name ?? topicId} up to ${end}`;
    throw new InvariantViolation("I24", `${text}, but only ${committed} is committed`);
  }

  onAcksOne(response: AcksOneResponse, broker: Broker): void {
    const view = Iterator.from(broker.replicas).find(
      ({ ref }) => ref.topicId === response.topicId && ref.partition === response.partition,
    );
    assert(view !== undefined, "a broker acknowledges only the records of its own replicas");
    checkAcksOne(response, view, this.#modelOf(view));
  }

  onNodeEnded(nodeId: NodeId): void {
    const ended = this.#nodes.get(nodeId);
    for (const observer of ended?.observers.values() ?? []) observer.model.replicas.delete(nodeId);
    for (const model of this.#models.values()) model.endedReplicas.add(nodeId);
    this.#nodes.delete(nodeId);
  }

  onDiskCorrupted(nodeId: NodeId, how: DiskCorruption): void {
    this.#recovered.onDiskCorrupted(nodeId, how);
    if (how.isSilent !== true) return;
    for (const model of this.#models.values()) model.staleReplicas.add(nodeId);
  }

  /** Adopts the metadata of the controller that has applied the most entries. */
  #updateMetadata({ controller }: NodeView): void {
    if (controller === null || controller.raft.applied <= this.#newest.applied) return;
    const { image } = controller;
    const before = this.#newest.image;
    this.#newest = { applied: controller.raft.applied, image };
    if (image === before) return;
    for (const model of this.#models.values()) {
      const was = model.state;
      if (was === null) continue;
      const now = partitionOf(image, was);
      if (now === undefined) {
        model.state = null;
        continue;
      }
      const pointer = remotePointerOf(image, now);
      if (pointer !== undefined) model.setPointer(pointer);
      checkFenced(model, now, image);
      if (now === was) continue;
      checkIsrChange(model, { was, now, before, image });
      model.change(now);
      checkCounted(model);
      checkCandidates(model);
    }
  }

  #checkReplicas(node: NodeView, broker: Broker): void {
    const { nodeId, incarnation } = node;
    let known = this.#nodes.get(nodeId);
    if (known?.incarnation !== incarnation) {
      this.onNodeEnded(nodeId);
      known = { incarnation, observers: new Map() };
      this.#nodes.set(nodeId, known);
    }
    let count = 0;
    for (const view of broker.replicas) {
      const { log } = view;
      if (log === null) continue;
      count++;
      let observer = known.observers.get(view);
      if (observer?.log !== log) {
        observer = this.#add(known, { view, log, nodeId, incarnation, broker });
      }
      const observation = observer.observe();
      if (observation === null) continue;
      for (const rule of this.#rules) rule.check(observation);
    }
    if (count < known.observers.size) this.#forgetClosed(known, { nodeId, broker });
  }

  #add(
    known: ObservedBroker,
    of: ReplicaOwner & { readonly view: ReplicaView; readonly log: PartitionLog },
  ): ReplicaObserver {
    const { view, nodeId } = of;
    const observer = new ReplicaObserver(this.#modelOf(view), of);
    known.observers.set(view, observer);
    observer.model.replicas.set(nodeId, observer);
    const { replica } = observer;
    if (
      replica.role === "leader" ||
      (replica.role === "follower" && replica.phase === "replicating")
    ) {
      observer.model.endedReplicas.delete(nodeId);
    }
    return observer;
  }

  /** Drops the replicas that left the node, or whose log was closed to be replaced. */
  #forgetClosed(
    { observers }: ObservedBroker,
    { nodeId, broker }: { readonly nodeId: NodeId; readonly broker: Broker },
  ): void {
    const open = new Set(broker.replicas);
    for (const [view, observer] of observers) {
      if (open.has(view) && view.log === observer.log) continue;
      observers.delete(view);
      if (observer.model.replicas.get(nodeId) !== observer) continue;
      observer.model.replicas.delete(nodeId);
      this.#recovered.forget(nodeId, observer.log);
    }
  }

  #modelOf({ ref, name }: ReplicaView): PartitionModel {
    const key = partitionKey(ref);
    let model = this.#models.get(key);
    if (model === undefined) {
      model = new PartitionModel(name, this.#time);
      this.#models.set(key, model);
    }
    model.state ??= partitionOf(this.#newest.image, ref) ?? null;
    return model;
  }
}

/** Checks that a fenced broker stays in the ISR only as its last member, without leading (I25). */
function checkFenced(model: PartitionModel, { isr, leader }: PartitionState, image: Image): void {
  for (const member of isr) {
    const isFenced = image.brokers.get(member)?.fenced ?? true;
    if (!isFenced || (isr.length === 1 && leader !== member)) continue;
    const text = `${model.name}: the fenced broker ${member} is in the ISR`;
    throw new InvariantViolation("I25", `${text} ${isr.join(", ")} of leader ${leader}`);
  }
}
