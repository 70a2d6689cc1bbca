import type { NodeId } from "@sordini/base";
import { InvariantViolation, type NodeView, type StateChecker } from "./cluster-view.ts";

/**
 * Checks that a broker works on a bounded number of partitions per event-loop tick (L10). A loop
 * over all partitions would delay heartbeats and requests in proportion to their number (B40).
 */
export class TickChecker implements StateChecker {
  readonly name = "TickChecker";
  readonly #touchedBy: (node: NodeId) => number;
  readonly #touchedMax: number;
  /** `touchedBy` returns how many partitions the node has accessed since the previous call. */
  constructor(options: {
    readonly touchedBy: (node: NodeId) => number;
    readonly touchedMax: number;
  }) {
    this.#touchedBy = options.touchedBy;
    this.#touchedMax = options.touchedMax;
  }

  afterEvent({ nodeId }: NodeView): void {
    const touched = this.#touchedBy(nodeId);
    if (touched <= this.#touchedMax) return;
    const text = `n${nodeId} worked on ${touched} partitions in one event-loop tick`;
    throw new InvariantViolation("L10", `${text}, but the limit is ${this.#touchedMax}`);
  }
}
