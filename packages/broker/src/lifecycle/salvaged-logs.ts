import { type NodeId, retryBackoffMs, sleep, type Timers } from "@sordini/base";
import { partitionOf, type PartitionState } from "@sordini/metadata";
import type { PartitionLog, RangeSource } from "@sordini/storage";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { OtherReplicas } from "../maintenance/other-replicas.ts";
import type { IsrManager } from "../push/isr-manager.ts";

export interface SalvageOptions {
  readonly view: ClusterView;
  readonly otherReplicas: OtherReplicas;
  readonly isr: Pick<IsrManager, "propose">;
  readonly timers: Timers;
}

/** Marks the log as corrupt if it is a salvaged one, so that it is replaced. */
export function giveUpSalvagedLog(log: PartitionLog | undefined): void {
  if (log?.integrity.isSalvaged !== true) return;
  log.integrity.markCorrupt("`sordini log repair` dropped records that the leader may have");
}

/** Copies what the other replicas have, and resolves to the brokers that did not respond. */
export async function fillHoles(log: PartitionLog, options: SalvageOptions): Promise<NodeId[]> {
  const { otherReplicas, view } = options;
  const unreachable = new Set<NodeId>();
  const sourceOf = (id: NodeId): RangeSource => ({
    read: async (range) => {
      if (unreachable.has(id)) return null;
      const copy = await otherReplicas.readRange(id, { ...log.id, ...range, cleanedEndMin: 0 });
      if (copy === null) unreachable.add(id);
      return copy;
    },
    needsCleaning: () => undefined,
  });
  const sources = otherReplicas.sourcesOf(partitionOf(view.image, log.id));
  await log.integrity.fillHoles(sources.map(sourceOf));
  return [...unreachable];
}

/**
 * Records in the metadata that this broker is about to lead with a salvaged log. The log must
 * not accept its losses before that, because nothing else tells the other replicas that they may
 * have the only copy of some records (I80).
 *
 * The controller begins a new leader epoch for it. Resolves to true once the image has the fact, or
 * to false if `leaderEpoch` ends for another reason or the log closes.
 */
export async function recordSalvage(
  log: PartitionLog,
  { leader, leaderEpoch }: Pick<PartitionState, "leader" | "leaderEpoch">,
  { view, isr, timers }: SalvageOptions,
): Promise<boolean> {
  let proposedEpoch = -1;
  const onProposalEnded = () => {
    proposedEpoch = -1;
  };
  for (;;) {
    const state = partitionOf(view.image, log.id);
    if (!log.online || state?.leader !== leader) return false;
    if (state.leaderEpoch !== leaderEpoch) return (state.salvageEpoch ?? 0) > leaderEpoch;
    const { partitionEpoch } = state;
    if (proposedEpoch !== partitionEpoch) {
      proposedEpoch = partitionEpoch;
      const members = state.isr.map((nodeId) => ({ nodeId, brokerEpoch: -1 }));
      const proposal = { leaderEpoch, partitionEpoch, isr: members, isSalvaged: true };
      isr.propose({ ref: log.id, onProposalEnded }, proposal);
    }
    await sleep(timers, retryBackoffMs);
  }
}
