import type { NodeId } from "@sordini/base";
import { InvariantViolation, type NodeView, type StateChecker } from "./cluster-view.ts";

/**
 * L10: what a broker does in one turn of its event loop follows what has changed, and is done in
 * shares where that is much. Whoever goes through all partitions at once keeps heartbeats and
 * requests waiting, the longer the more there are (B40).
 */
export class TurnChecker implements StateChecker {
  readonly name = "TurnChecker";
  readonly #touchedBy: (node: NodeId) => number;
  readonly #touchedMax: number;
  /** `touchedBy` counts the partitions that the node worked on since it was last asked. */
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
    const text = `n${nodeId} worked on ${touched} partitions in one turn of its event loop`;
    throw new InvariantViolation("L10", `${text}, at most ${this.#touchedMax} may be`);
  }
}
