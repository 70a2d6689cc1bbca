import type { Epoch, NodeId, Offset } from "@sordini/base";
import { leaderOutput } from "./isr.ts";
import type { Leader, LeaderOutput } from "./types.ts";

// A new leader learns how much its predecessors have committed by committing its own log (KIP-207).
// If it cannot commit, they tell it instead (I15).
//
// While a replica is in the ISR, a leader commits nothing without that replica's position in the
// same epoch. The successor therefore needs only the epochs in which it had a role, back to one
// whose leader knew the high watermark. The history is in memory, so a restart ends it.

/** A leader epoch in which a replica was the leader or a follower. */
export interface JoinedEpoch {
  readonly leaderEpoch: Epoch;
  readonly leader: NodeId;
  /** True if the replica was in the ISR when it took its role. */
  readonly wasInSync: boolean;
  /** Set once the replica has ended its own leadership. */
  readonly outcome?: EpochOutcome;
}

/** What the leader of an epoch that has ended knew to be committed. */
export interface EpochOutcome {
  readonly highWatermark: Offset;
  /** True if no earlier leader has committed more. */
  readonly isComplete: boolean;
}

/** Each broker whose disk fills passes the leadership on once, so few epochs are needed. */
const epochsMax = 8;

/** The latest leader epochs in which this process has had a role in one partition. */
export class JoinedEpochs {
  #epochs: readonly JoinedEpoch[] = [];

  onJoined(epoch: JoinedEpoch): void {
    this.#epochs = [...this.#epochs, epoch].slice(-epochsMax);
  }

  onLeadershipEnded(leaderEpoch: Epoch, outcome: EpochOutcome): void {
    this.#epochs = this.#epochs.map((each) =>
      each.leaderEpoch === leaderEpoch ? { ...each, outcome } : each,
    );
  }

  /**
   * Returns the outcome of an epoch that was assigned to this broker, and that it can no longer
   * start. Returns null if it still leads, or if an earlier process may have led.
   */
  outcomeOf(leaderEpoch: Epoch): EpochOutcome | null {
    const joined = this.#epochs.find((each) => each.leaderEpoch === leaderEpoch);
    if (joined !== undefined) return joined.outcome ?? null;
    const hasSkipped = this.#epochs.some((each) => each.leaderEpoch < leaderEpoch);
    return hasSkipped ? { highWatermark: 0, isComplete: false } : null;
  }

  /**
   * Returns the epochs whose outcomes the leader of `leaderEpoch` can use, latest first. It may
   * lack committed records from before `recoveryEpoch`, and from before it was last out of sync.
   */
  predecessorsOf(state: { leaderEpoch: Epoch; recoveryEpoch: Epoch }): readonly JoinedEpoch[] {
    const earlier = this.#epochs.filter(
      ({ leaderEpoch }) => leaderEpoch >= state.recoveryEpoch && leaderEpoch < state.leaderEpoch,
    );
    const lastOutOfSync = earlier.findLastIndex(({ wasInSync }) => !wasInSync);
    return earlier.slice(Math.max(0, lastOutOfSync)).reverse();
  }
}

/** Adopts the highest offset that any earlier leader has committed, which clients may then see. */
export function highWatermarkInherited(leader: Leader, offset: Offset): LeaderOutput {
  // A leader that lacks committed records must not report an end before them.
  if (offset > leader.durableEnd) return leaderOutput(false);
  leader.inheritedHighWatermark = offset;
  leader.highWatermark = Math.max(leader.highWatermark, offset);
  return leaderOutput(true);
}
