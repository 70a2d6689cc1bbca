import type { BrokerEpoch, Failure, NodeId, Timers, Uuid } from "@sordini/base";
import type { AlterPartition, AlterPartitionReply, PartitionRef } from "@sordini/metadata";
import type { IsrProposal, ProposalOutcome } from "@sordini/replication";
import type { ControllerClient } from "../controller/controller-client.ts";
import {
  isrChangesPerCommandMax,
  isrProposalTimeoutMsMax,
  isrTickMsMax,
  partitionLooksPerTurnMax,
} from "../limits.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";

export interface IsrManagerOptions {
  readonly nodeId: NodeId;
  readonly incarnationId: Uuid;
  readonly brokerEpoch: () => BrokerEpoch;
  readonly client: ControllerClient;
  readonly timers: Timers;
}

/** Whoever proposes: a leader, or a replica that leaves the set since its log is damaged. */
export interface Proposer {
  readonly ref: PartitionRef;
  onProposalEnded(outcome: ProposalOutcome): void;
}

interface Proposed {
  readonly proposer: Proposer;
  readonly proposal: IsrProposal;
}

/**
 * Carries the leaders' ISR proposals to the active controller, those of one event-loop turn in one
 * command, and looks after the leaders that have a lagging follower with one timer for all of them.
 * That a partition has one proposal in flight at most is the rules' own doing
 * (packages/replication); what a commit means for it comes with the metadata log, not with the
 * answer.
 */
export class IsrManager {
  readonly #options: IsrManagerOptions;
  readonly #watched = new Set<LeaderReplica>();
  #gathered: Proposed[] = [];
  #isTicking = false;
  #stopped = false;

  constructor(options: IsrManagerOptions) {
    this.#options = options;
  }

  propose(proposer: Proposer, proposal: IsrProposal): void {
    if (this.#gathered.length === 0) this.#options.timers.soon(() => this.#flush());
    this.#gathered.push({ proposer, proposal });
  }

  /** Looks at the partition with each tick until all its followers are in sync and have all. */
  watch(led: LeaderReplica): void {
    this.#watched.add(led);
    this.#startTicking();
  }

  stop(): void {
    this.#stopped = true;
    this.#watched.clear();
  }

  #startTicking(): void {
    if (this.#isTicking || this.#stopped) return;
    this.#isTicking = true;
    this.#options.timers.after(isrTickMsMax, () => this.#look(this.#watched.values()));
  }

  /** In turns: after a node has died, every leader has a follower that lags. */
  #look(left: Iterator<LeaderReplica, void>): void {
    for (let i = 0; i < partitionLooksPerTurnMax; i++) {
      const next = left.next();
      if (next.done === true) {
        this.#isTicking = false;
        if (this.#watched.size > 0) this.#startTicking();
        return;
      }
      if (!next.value.checkIsr()) this.#watched.delete(next.value);
    }
    this.#options.timers.soon(() => this.#look(left));
  }

  #flush(): void {
    const gathered = this.#gathered;
    this.#gathered = [];
    for (let i = 0; i < gathered.length; i += isrChangesPerCommandMax) {
      void this.#send(gathered.slice(i, i + isrChangesPerCommandMax));
    }
  }

  async #send(proposed: readonly Proposed[]): Promise<void> {
    const { client, nodeId, incarnationId, brokerEpoch } = this.#options;
    const command: AlterPartition = {
      kind: "alterPartition",
      brokerId: nodeId,
      brokerEpoch: brokerEpoch(),
      incarnationId,
      changes: proposed.map(({ proposer, proposal }) => changeOf(proposer, proposal)),
    };
    // One attempt's worth: the rules decide what to propose again, by what is true then (I19).
    const reply = await client.submit(command, isrProposalTimeoutMsMax);
    for (const [i, { proposer, proposal }] of proposed.entries()) {
      const error = outcomeOf(reply, i, proposal);
      if (error !== null) proposer.onProposalEnded({ proposal, error });
    }
  }
}

function changeOf({ ref }: Proposer, proposal: IsrProposal): AlterPartition["changes"][number] {
  return {
    topicId: ref.topicId,
    partition: ref.partition,
    leaderEpoch: proposal.leaderEpoch,
    partitionEpoch: proposal.partitionEpoch,
    isr: proposal.isr.map(({ nodeId, brokerEpoch }) => ({ brokerId: nodeId, brokerEpoch })),
  };
}

/**
 * Null when the answer, good or bad, names a newer partition epoch: the metadata log brings it, and
 * with it the end of this proposal. Till then it counts, since a refusal of this copy says nothing
 * of an earlier copy that may have committed (I19, B35). An answer that names no newer epoch has
 * committed nothing, whatever else it says, and no log entry would ever come.
 */
function outcomeOf(
  reply: AlterPartitionReply | Failure,
  index: number,
  proposal: IsrProposal,
): ProposalOutcome["error"] | null {
  if (!("results" in reply)) return reply.error === "REQUEST_TIMED_OUT" ? "lost" : reply.error;
  const result = reply.results[index];
  if (result === undefined) return "lost";
  const current = "error" in result ? result.current : result;
  if (current !== null && current.partitionEpoch > proposal.partitionEpoch) return null;
  return "error" in result ? result.error : "INVALID_UPDATE_VERSION";
}
