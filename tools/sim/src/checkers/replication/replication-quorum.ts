import type { NodeId, Offset } from "@sordini/base";
import { type Leader, progressOf } from "@sordini/replication";
import type { PartitionLog } from "@sordini/storage";
import { InvariantViolation } from "../cluster-view.ts";
import type { PartitionModel, RunningReplica } from "./partition-model.ts";
import type { ReplicaFacts, ReplicaObservation, ReplicaRule } from "./replica-observation.ts";

/**
 * Checks that the high watermark only passes records that are durable on every member of the
 * maximal ISR (committed and proposed), and only while the ISR is large enough (I17, I19). A member
 * that follows in the same epoch must hold them now. Any other member, including one whose restart
 * the leader cannot know of yet, must have held them in that epoch, because an acknowledgement may
 * arrive after its disk was lost.
 *
 * This catches a follower that reports unsynced bytes, an ISR shrink that takes effect before it is
 * committed (B34), positions from an earlier epoch or process (B28), and an ignored
 * `min.insync.replicas` (B36). Finally, it records the commit in the model for the other rules.
 */
export class ReplicationQuorum implements ReplicaRule {
  /** The stored high watermark of each log at its previous observation. */
  readonly #stored = new WeakMap<PartitionLog, Offset>();

  check(observation: ReplicaObservation): void {
    const { model, nodeId, replica, log, now, before } = observation;
    const stored = this.#stored.get(log) ?? 0;
    this.#stored.set(log, log.committedEnd);
    if (replica.role === "follower") model.hold(nodeId, now);
    if (replica.role !== "leader") return;
    const isSameLeadership = before?.role === "leader" && before.leaderEpoch === now.leaderEpoch;
    const earlier = isSameLeadership ? before : now;
    // Adopting a stored or inherited high watermark commits nothing, if the model agrees.
    const known = Math.max(earlier.highWatermark, stored, replica.inheritedHighWatermark ?? 0);
    if (now.highWatermark > Math.min(known, model.highWatermark)) {
      this.#checkAdvance(observation, { leader: replica, earlier });
    }
    if (now.highWatermark <= model.highWatermark) return;
    const epoch = log.epochs.epochOf(model.highWatermark);
    if (epoch < model.epochs.lastEpoch) {
      const text = `${model.name}: ${nodeId} commits ${model.highWatermark} of epoch ${epoch}`;
      throw new InvariantViolation("I20", `${text} after epoch ${model.epochs.lastEpoch}`);
    }
    model.commit(now.highWatermark, log.epochs);
  }

  /** `earlier` is the previous observation of the same leadership. */
  #checkAdvance(
    { model, nodeId, log, now }: ReplicaObservation,
    { leader, earlier }: { readonly leader: Leader; readonly earlier: ReplicaFacts },
  ): void {
    const { highWatermark } = now;
    const others = [...maximalIsrOf(leader, model)].filter((member) => member !== nodeId);
    const holders = [
      { member: nodeId, end: log.durableEnd },
      ...others.map((member) => ({ member, end: heldBy(member, { leader, model }) })),
    ];
    const without = holders.find(({ end }) => end < highWatermark);
    if (without !== undefined) {
      const text = `${model.name}: ${nodeId} commits up to ${highWatermark}, but ${without.member}`;
      throw new InvariantViolation("I17", `${text} is in sync and only durable to ${without.end}`);
    }
    const size = Math.max(now.isr.length, earlier.isr.length);
    const min = Math.min(now.minInSyncReplicas, earlier.minInSyncReplicas);
    if (size >= Math.min(min, leader.replicationFactor)) return;
    const text = `${model.name}: ${nodeId} commits up to ${highWatermark} with ${size} in sync`;
    throw new InvariantViolation("I17", `${text}, but min.insync.replicas is ${min}`);
  }
}

/** Returns a member's durable end, or the highest one that it could have reported. */
function heldBy(
  member: NodeId,
  { leader, model }: { readonly leader: Leader; readonly model: PartitionModel },
): Offset {
  const observer = model.replicas.get(member);
  const isInEpoch =
    observer?.replica.role === "follower" && observer.replica.leaderEpoch === leader.leaderEpoch;
  if (isInEpoch && isKnown(observer, { member, leader })) return observer.log.durableEnd;
  return model.heldIn(leader.leaderEpoch, member);
}

/** Returns true if the leader knows the member's current process, directly or from metadata. */
function isKnown(
  { brokerEpoch }: RunningReplica,
  { member, leader }: { readonly member: NodeId; readonly leader: Leader },
): boolean {
  const progress = progressOf(leader, member);
  const known = Math.max(progress?.brokerEpoch ?? -1, progress?.registered?.brokerEpoch ?? -1);
  return brokerEpoch <= known;
}

/** Computes the maximal ISR from the leader's sets and the metadata, ignoring its own flags. */
function maximalIsrOf(leader: Leader, { state }: PartitionModel): ReadonlySet<NodeId> {
  const proposed = leader.proposal?.isr.map(({ nodeId }) => nodeId) ?? [];
  const committed = state?.leaderEpoch === leader.leaderEpoch ? state.isr : [];
  return new Set([...leader.isr, ...proposed, ...leader.uncertainMembers, ...committed]);
}
