import { retryBackoffMs, sleep, type Timers } from "@sordini/base";
import { partitionOf, type PartitionState } from "@sordini/metadata";
import type { PartitionLog } from "@sordini/storage";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { IsrManager } from "../replicate/isr-manager.ts";

export interface RecordSalvageOptions {
  readonly view: ClusterView;
  readonly isr: Pick<IsrManager, "propose">;
  readonly timers: Timers;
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
  { view, isr, timers }: RecordSalvageOptions,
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
