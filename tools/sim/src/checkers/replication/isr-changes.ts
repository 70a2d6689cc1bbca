import type { Image, PartitionState } from "@sordini/metadata";
import { type IsrProposal, progressOf } from "@sordini/replication";
import { InvariantViolation } from "../cluster-view.ts";
import type { PartitionModel } from "./partition-model.ts";
import type { ReplicaObservation, ReplicaRule } from "./replica-observation.ts";
import { isDegraded, isLive } from "../definitions.ts";

/**
 * Checks the replicas that a leader proposes to add to the ISR (I18). The leader must know their
 * broker epoch from the metadata (KIP-903), and they must durably hold everything below the true
 * high watermark, which may be above that of a newly elected leader. Proposals are recorded for
 * `checkIsrChange`.
 */
export class IsrProposals implements ReplicaRule {
  check({ model, nodeId, replica, now, before }: ReplicaObservation): void {
    if (replica.role !== "leader") return;
    checkCounted(model);
    const { proposal } = now;
    if (proposal === null || proposal === before?.proposal) return;
    model.proposals.push(proposal);
    const isDeposed = (model.state?.leaderEpoch ?? 0) > proposal.leaderEpoch;
    // A deposed leader may not know the true high watermark. The controller rejects its proposal.
    if (isDeposed) return;
    for (const { nodeId: member, brokerEpoch } of proposal.isr) {
      if (now.isr.includes(member)) continue;
      const text = `${model.name}: ${nodeId} proposes broker ${member}`;
      const known = progressOf(replica, member)?.registered?.brokerEpoch ?? brokerEpoch;
      if (known < brokerEpoch) {
        const epoch = `with broker epoch ${brokerEpoch}`;
        throw new InvariantViolation("I18", `${text} ${epoch}, but only knows epoch ${known}`);
      }
      const observer = model.replicas.get(member);
      const end =
        observer?.brokerEpoch === brokerEpoch ? observer.log.durableEnd : model.highWatermark;
      if (end >= model.highWatermark) continue;
      const committed = `but ${model.highWatermark} is committed`;
      throw new InvariantViolation("I18", `${text}, which is durable up to ${end}, ${committed}`);
    }
  }
}

/**
 * Checks that a leader waits for every member of the committed ISR, even before it learns of the
 * commit (I19). This catches a leader that treats a lost response as a rejection (B35).
 */
export function checkCounted({ name, state, replicas }: PartitionModel): void {
  const leader = state === null ? undefined : replicas.get(state.leader)?.replica;
  if (leader?.role !== "leader" || leader.leaderEpoch !== state?.leaderEpoch) return;
  const proposed = leader.proposal?.isr.map(({ nodeId }) => nodeId) ?? [];
  const counted = new Set([...leader.isr, ...proposed, ...leader.uncertainMembers]);
  const uncounted = state.isr.find((member) => !counted.has(member));
  if (uncounted === undefined) return;
  const text = `${name}: broker ${uncounted} is in the ISR of epoch ${state.partitionEpoch}`;
  throw new InvariantViolation("I19", `${text}, but leader ${leader.nodeId} does not wait for it`);
}

/**
 * Checks that the controllers change an ISR only as proposed for that partition epoch, or to remove
 * brokers that are degraded or not live (I19). Also checks that a joining broker has the epoch in
 * which it caught up (I18, KIP-903). Nothing is checked if the partition changed more than once
 * between two observations.
 */
export function checkIsrChange(
  { name, proposals }: PartitionModel,
  {
    was,
    now,
    before,
    image,
  }: { was: PartitionState; now: PartitionState; before: Image; image: Image },
): void {
  const isOneStep = now.partitionEpoch === was.partitionEpoch + 1;
  if (!isOneStep || now.leaderEpoch !== was.leaderEpoch) return;
  const isOutside = (broker: number, isr: readonly number[]): boolean => !isr.includes(broker);
  const joined = now.isr.filter((member) => isOutside(member, was.isr));
  const left = was.isr.filter((member) => isOutside(member, now.isr));
  const isReassigned = now.replicas !== was.replicas;
  const hasOtherElr =
    now.elr?.length !== was.elr?.length || now.lastKnownElr?.length !== was.lastKnownElr?.length;
  const changesOtherField = isReassigned || hasOtherElr || now.recoveryEpoch !== was.recoveryEpoch;
  if (changesOtherField && joined.length + left.length === 0) return;
  const matching = proposals.filter((proposal) => proposes(proposal, { was, now }));
  if (matching.length === 0) {
    const isRemoval = left.length > 0 && joined.length === 0;
    // One event can apply several entries, so a broker may have recovered since its removal.
    const isHealthy = (id: number) =>
      isLive(image.brokers.get(id)) && !isDegraded(before, id) && !isDegraded(image, id);
    if (isRemoval && !left.some(isHealthy)) {
      const isOnlySlow = (id: number) =>
        [before, image].every(({ brokers }) => isLive(brokers.get(id))) &&
        before.brokers.get(id)?.brokerEpoch === image.brokers.get(id)?.brokerEpoch;
      if (now.isr.length >= 2 || !left.every(isOnlySlow)) return;
      const removal = `the controller removed the degraded broker ${left.join(", ")}`;
      throw new InvariantViolation("I74", `${name}: ${removal}, which left one in-sync replica`);
    }
    const text = `${name}: the ISR went from ${was.isr.join(", ")} to ${now.isr.join(", ")}`;
    throw new InvariantViolation(
      "I19",
      `${text} without a proposal in epoch ${was.partitionEpoch}`,
    );
  }
  for (const member of joined) {
    const registered = image.brokers.get(member)?.brokerEpoch;
    const epochs = matching.map(
      ({ isr }) => isr.find(({ nodeId }) => nodeId === member)?.brokerEpoch,
    );
    if (epochs.includes(registered)) continue;
    const text = `${name}: broker ${member} joined with broker epoch ${epochs.join(", ")}`;
    throw new InvariantViolation("I18", `${text}, but is registered with ${registered}`);
  }
}

function proposes(
  { leaderEpoch, partitionEpoch, isr }: IsrProposal,
  { was, now }: { readonly was: PartitionState; readonly now: PartitionState },
): boolean {
  return (
    leaderEpoch === now.leaderEpoch &&
    partitionEpoch === was.partitionEpoch &&
    isr.length === now.isr.length &&
    isr.every(({ nodeId }) => now.isr.includes(nodeId))
  );
}
