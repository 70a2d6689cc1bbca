import type { LogSink, NodeId, Timers } from "@sordini/base";
import { partitionOf, type PartitionState } from "@sordini/metadata";
import type { IsrProposal, ProposalOutcome } from "@sordini/replication";
import type { ClusterView } from "../controller/cluster-view.ts";
import { slowRetryMs } from "../limits.ts";
import { leaderReplicaOf } from "../replicas/leader-replica.ts";
import type { Partition } from "../replicas/partition.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import type { IsrManager } from "../push/isr-manager.ts";
import type { ManagedPartition } from "./managed-partition.ts";

export interface IsrResignationsOptions {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly partitions: PartitionTable;
  readonly isr: Pick<IsrManager, "propose">;
  readonly timers: Timers;
  readonly log: LogSink;
}

/** Takes this broker's replicas out of the ISR when their logs are corrupt or missing. */
export class IsrResignations {
  readonly #options: IsrResignationsOptions;
  #stopped = false;

  constructor(options: IsrResignationsOptions) {
    this.#options = options;
  }

  stop(): void {
    this.#stopped = true;
  }

  /** Proposes the ISR without this broker, at most once in each partition epoch. */
  resign(partition: ManagedPartition, { leaderEpoch, partitionEpoch, isr }: PartitionState): void {
    if (partition.leaveProposedEpoch === partitionEpoch) return;
    partition.leaveProposedEpoch = partitionEpoch;
    const { log, nodeId } = this.#options;
    log.warn("Removing a replica with a corrupt or missing log from the ISR", {
      partition: partition.name,
    });
    const remaining = isr.filter((member) => member !== nodeId);
    const members = remaining.map((member) => ({ nodeId: member, brokerEpoch: -1 }));
    this.#proposeUntilChanged(partition, { leaderEpoch, partitionEpoch, isr: members });
  }

  /** Repeats the proposal until the metadata has a new partition epoch, whatever the response. */
  #proposeUntilChanged(partition: Partition, proposal: IsrProposal): void {
    const { partitions, view, isr, timers } = this.#options;
    const { ref } = partition;
    if (this.#stopped || partitions.get(ref) !== partition) return;
    if (partitionOf(view.image, ref)?.partitionEpoch !== proposal.partitionEpoch) return;
    const onProposalEnded = (outcome: ProposalOutcome) => {
      leaderReplicaOf(partition)?.onProposalEnded(outcome);
    };
    isr.propose({ ref, onProposalEnded }, proposal);
    timers.after(slowRetryMs, () => this.#proposeUntilChanged(partition, proposal));
  }
}
