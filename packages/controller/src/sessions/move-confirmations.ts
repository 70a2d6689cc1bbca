import type { NodeId, Offset } from "@sordini/base";
import {
  changesPerPlanMax,
  confirmingBrokerOf,
  type ConfirmMoves,
  type PartitionState,
  reassignmentsOf,
} from "@sordini/metadata";
import type { CommittedLog } from "./session-feed.ts";

export interface MoveConfirmationsOptions {
  readonly committed: () => Pick<CommittedLog, "image" | "applied">;
  readonly submit: (command: ConfirmMoves) => Promise<unknown>;
}

/** The moves that waited for a confirmation after the entry `applied`. */
interface WaitingMoves {
  readonly applied: Offset;
  readonly states: readonly PartitionState[];
}

/**
 * Completes the moves that reduce a partition to one replica. A heartbeat whose metadata offset
 * includes the move proves that the in-sync process was running after it started.
 */
export class MoveConfirmations {
  readonly #options: MoveConfirmationsOptions;
  /** What each lagging broker must reach. It is fixed, because a busy log keeps growing (B40). */
  readonly #awaited = new Map<NodeId, WaitingMoves>();
  readonly #submitting = new Set<NodeId>();
  #newest: WaitingMoves = { applied: -1, states: [] };

  constructor(options: MoveConfirmationsOptions) {
    this.#options = options;
  }

  /** Submits the moves that a heartbeat confirms. A later heartbeat repeats a failed command. */
  onHeartbeat(brokerId: NodeId, metadataOffset: Offset): void {
    if (this.#submitting.has(brokerId)) return;
    const waiting = this.#awaited.get(brokerId) ?? this.#waitingMoves();
    const own = waiting.states.filter((state) => confirmingBrokerOf(state) === brokerId);
    if (own.length === 0) return;
    if (metadataOffset <= waiting.applied) {
      this.#awaited.set(brokerId, waiting);
      return;
    }
    this.#awaited.delete(brokerId);
    this.#submitting.add(brokerId);
    void this.#options
      .submit({ kind: "confirmMoves", partitions: own.slice(0, changesPerPlanMax) })
      .then(() => this.#submitting.delete(brokerId));
  }

  #waitingMoves(): WaitingMoves {
    const { image, applied } = this.#options.committed();
    if (applied !== this.#newest.applied) {
      this.#newest = { applied, states: reassignmentsOf(image).filter(lacksOnlyConfirmation) };
    }
    return this.#newest;
  }
}

function lacksOnlyConfirmation(state: PartitionState): boolean {
  const brokerId = confirmingBrokerOf(state);
  return brokerId !== undefined && state.leader !== -1 && state.isr.includes(brokerId);
}
