import type { NodeId } from "@sordini/base";
import type { Leader } from "@sordini/replication";

/**
 * Numbered round trips from a partition's leader to its followers. A probe travels on the next
 * push and writes nothing. A follower that echoes it was still following this leader when it
 * received the probe, so it had not acted as a later leader
 * (docs/design/consumer-groups.md#stale-reads).
 */
export class LeadershipProbes {
  /** Called when a follower has echoed a newer probe. */
  onEcho: (() => void) | null = null;
  #latestId = 0;
  readonly #sentIds = new Map<NodeId, number>();
  readonly #echoedIds = new Map<NodeId, number>();

  /** Starts a probe and returns its id. Its echo also confirms all earlier probes. */
  start(): number {
    this.#latestId += 1;
    return this.#latestId;
  }

  /** True if the follower needs a push even without new records. */
  isUnsent(followerId: NodeId): boolean {
    return (this.#sentIds.get(followerId) ?? 0) < this.#latestId;
  }

  /** Returns the probe id for a push that is being sent to the follower. */
  send(followerId: NodeId): number {
    if (this.#latestId > 0) this.#sentIds.set(followerId, this.#latestId);
    return this.#latestId;
  }

  /** Records the probe id of a position that the leader has accepted for its current epoch. */
  receive(followerId: NodeId, probeId: number): void {
    const isNew = probeId > (this.#echoedIds.get(followerId) ?? 0);
    if (!isNew || probeId > this.#latestId) return;
    this.#echoedIds.set(followerId, probeId);
    this.onEcho?.();
  }

  /**
   * Returns the id of the latest probe that every electable follower has echoed, or Infinity if
   * there is no such follower.
   */
  confirmedId({ followers, elr }: Leader): number {
    let confirmedId = Number.POSITIVE_INFINITY;
    for (const { nodeId, inMaximalIsr } of followers) {
      if (!inMaximalIsr && !elr.includes(nodeId)) continue;
      confirmedId = Math.min(confirmedId, this.#echoedIds.get(nodeId) ?? 0);
    }
    return confirmedId;
  }
}
