import { partitionKey, type NodeId, type Offset, type PartitionKey } from "@sordini/base";
import type { Broker, ReplicaView } from "@sordini/broker";
import {
  emptyImage,
  type Image,
  partitionOf,
  type PartitionRef,
  type PartitionState,
} from "@sordini/metadata";
import type { PartitionLog } from "@sordini/storage";
import {
  type DiskHarm,
  InvariantViolation,
  type NodeView,
  type Shown,
  type StateChecker,
} from "../cluster-view.ts";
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
import { PartitionGhost } from "./partition-model.ts";
import { type ReplicaOwner, ReplicaSight, type ReplicaRule } from "./replica-observation.ts";
import { ReplicationQuorum } from "./replication-quorum.ts";
import { Truncations } from "./truncations.ts";

interface ObservedBroker {
  readonly incarnation: number;
  readonly sights: Map<ReplicaView, ReplicaSight>;
}

/**
 * Checks I13, I15 to I22, I25 and I26 across all replicas. Each rule has its own file, and they
 * share a model of each partition with its true high watermark and committed epochs. After an
 * event, only the replicas that changed on that node are checked.
 *
 * It assumes that unclean elections are disabled, because one would violate I16.
 */
export class ReplicationChecker implements StateChecker {
  readonly name = "Replication";
  readonly #ghosts = new Map<PartitionKey, PartitionGhost>();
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
    new LogStarts(),
    new CleanedEnds(),
    new TombstoneRemoval(),
    new LeaderCandidates(),
    new IsrProposals(),
    this.#recovered,
  ];

  /** Returns the highest log start offset that any replica ever had. */
  logStartOf({ topicId, partition }: Pick<Shown, "topicId" | "partition">): Offset {
    return this.#ghosts.get(partitionKey(topicId, partition))?.logStart ?? 0;
  }

  /** Records a DeleteRecords request. Call it before the request reaches a broker. */
  deletionAsked(ref: PartitionRef, beforeOffset: Offset): void {
    const ghost = this.#ghosts.get(partitionKey(ref.topicId, ref.partition));
    if (ghost !== undefined) ghost.deletionAsked = Math.max(ghost.deletionAsked, beforeOffset);
  }

  /** Records the low watermark of a successful DeleteRecords response. */
  wereDeleted(ref: PartitionRef, lowWatermark: Offset): void {
    const ghost = this.#ghosts.get(partitionKey(ref.topicId, ref.partition));
    if (ghost !== undefined) ghost.deletedTo = Math.max(ghost.deletedTo, lowWatermark);
  }

  afterEvent(node: NodeView): void {
    this.#updateMetadata(node);
    if (node.logDirectory !== null) {
      this.#recovered.lookAtDirectory(node.nodeId, node.logDirectory);
    }
    if (node.broker !== null) this.#checkReplicas(node, node.broker);
  }

  /** Checks that clients only see committed offsets (I24). */
  onShown({ topicId, partition, end }: Shown): void {
    const ghost = this.#ghosts.get(partitionKey(topicId, partition));
    const committed = ghost?.highWatermark ?? 0;
    if (end <= committed) return;
    const text = `clients see ${ghost?.name ?? topicId} up to ${end}`;
    throw new InvariantViolation("I24", `${text}, but only ${committed} is committed`);
  }

  onNodeEnded(nodeId: NodeId): void {
    const ended = this.#nodes.get(nodeId);
    for (const sight of ended?.sights.values() ?? []) sight.ghost.replicas.delete(nodeId);
    this.#nodes.delete(nodeId);
  }

  onDiskHarmed(nodeId: NodeId, how: DiskHarm): void {
    this.#recovered.onDiskHarmed(nodeId, how);
  }

  /** Adopts the metadata of the controller that has applied the most entries. */
  #updateMetadata({ controller }: NodeView): void {
    if (controller === null || controller.raft.applied <= this.#newest.applied) return;
    const { image } = controller;
    const before = this.#newest.image;
    this.#newest = { applied: controller.raft.applied, image };
    if (image === before) return;
    for (const ghost of this.#ghosts.values()) {
      const was = ghost.state;
      if (was === null) continue;
      const now = partitionOf(image, was);
      if (now === undefined) {
        ghost.state = null;
        continue;
      }
      checkFenced(ghost, now, image);
      if (now === was) continue;
      checkIsrChange(ghost, { was, now, image });
      ghost.change(now);
      checkCounted(ghost);
      checkCandidates(ghost);
    }
  }

  #checkReplicas(node: NodeView, broker: Broker): void {
    const { nodeId, incarnation } = node;
    let known = this.#nodes.get(nodeId);
    if (known?.incarnation !== incarnation) {
      this.onNodeEnded(nodeId);
      known = { incarnation, sights: new Map() };
      this.#nodes.set(nodeId, known);
    }
    let count = 0;
    for (const view of broker.replicas) {
      const { log } = view;
      if (log === null) continue;
      count++;
      let sight = known.sights.get(view);
      if (sight?.log !== log) {
        sight = this.#add(known, { view, log, nodeId, incarnation, broker });
      }
      const look = sight.look();
      if (look === null) continue;
      for (const rule of this.#rules) rule.look(look);
    }
    if (count < known.sights.size) this.#forgetClosed(known, { nodeId, broker });
  }

  #add(
    known: ObservedBroker,
    of: ReplicaOwner & { readonly view: ReplicaView; readonly log: PartitionLog },
  ): ReplicaSight {
    const { view, nodeId } = of;
    const sight = new ReplicaSight(this.#ghostOf(view), of);
    known.sights.set(view, sight);
    sight.ghost.replicas.set(nodeId, sight);
    return sight;
  }

  /** Drops the replicas that left the node, or whose log was closed to be replaced. */
  #forgetClosed(
    { sights }: ObservedBroker,
    { nodeId, broker }: { readonly nodeId: NodeId; readonly broker: Broker },
  ): void {
    const open = new Set(broker.replicas);
    for (const [view, sight] of sights) {
      if (open.has(view) && view.log === sight.log) continue;
      sights.delete(view);
      if (sight.ghost.replicas.get(nodeId) !== sight) continue;
      sight.ghost.replicas.delete(nodeId);
      this.#recovered.forget(nodeId, sight.log);
    }
  }

  #ghostOf({ ref, name }: ReplicaView): PartitionGhost {
    const key = partitionKey(ref.topicId, ref.partition);
    let ghost = this.#ghosts.get(key);
    if (ghost === undefined) {
      ghost = new PartitionGhost(name);
      this.#ghosts.set(key, ghost);
    }
    ghost.state ??= partitionOf(this.#newest.image, ref) ?? null;
    return ghost;
  }
}

/** Checks that a fenced broker stays in the ISR only as its last member, without leading (I25). */
function checkFenced(ghost: PartitionGhost, { isr, leader }: PartitionState, image: Image): void {
  for (const member of isr) {
    const isFenced = image.brokers.get(member)?.fenced ?? true;
    if (!isFenced || (isr.length === 1 && leader !== member)) continue;
    const text = `${ghost.name}: the fenced broker ${member} is in the ISR`;
    throw new InvariantViolation("I25", `${text} ${isr.join(", ")} of leader ${leader}`);
  }
}
