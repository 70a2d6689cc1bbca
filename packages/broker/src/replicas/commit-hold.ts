import type { Millis, Timers } from "@sordini/base";
import { holdHighWatermark, type Leader, releaseHighWatermark } from "@sordini/replication";
import { type LeaderReplica, leaderReplicaOf } from "./leader-replica.ts";
import type { PartitionTable } from "./partition-table.ts";

/**
 * Stops the high watermarks of all leaders on this broker for a moment, so that no record becomes
 * readable or is acknowledged as committed. Responses to DeleteRecords wait too. Appends, syncs and
 * replication continue.
 */
export class CommitHold {
  readonly #partitions: PartitionTable;
  /** A re-election gives a leader a new state, so the states are the keys. */
  readonly #held = new Map<Leader, LeaderReplica>();
  #timer: { cancel(): void } | null;

  /** Starts a hold, which ends by itself after `limitMs`. */
  constructor(
    { partitions, timers }: { readonly partitions: PartitionTable; readonly timers: Timers },
    limitMs: Millis,
  ) {
    this.#partitions = partitions;
    this.#timer = timers.after(limitMs, () => this.release());
    for (const partition of partitions.list) {
      const leader = leaderReplicaOf(partition);
      if (leader !== null) this.onLeader(leader);
    }
  }

  /** False once the hold has expired or has been released. */
  get isActive(): boolean {
    return this.#timer !== null;
  }

  /** Must be called for each leader epoch that starts during the hold. */
  onLeader(leader: LeaderReplica): void {
    if (!this.isActive || this.#held.has(leader.state)) return;
    holdHighWatermark(leader.state);
    this.#held.set(leader.state, leader);
  }

  /** Commits what has become durable meanwhile. Further calls do nothing. */
  release(): void {
    this.#timer?.cancel();
    this.#timer = null;
    for (const [state, leader] of this.#held) {
      this.#held.delete(state);
      const isCurrent = leaderReplicaOf(this.#partitions.get(leader.ref))?.state === state;
      if (isCurrent) leader.applyOutput(releaseHighWatermark(state));
    }
  }
}
