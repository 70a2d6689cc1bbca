import { isFailure, type NodeId, type Timer, type Timers } from "@sordini/base";
import { partitionOf } from "@sordini/metadata";
import { type EpochOutcome, highWatermarkInherited } from "@sordini/replication";
import * as v from "valibot";
import { internalTimeoutMs, slowRetryMs } from "../limits.ts";
import {
  type CallPeer,
  partitionFields,
  peerMethod,
  quantity,
  serving,
} from "../ports/peer-calls.ts";
import { isEndStalled } from "../replicas/deletable-end.ts";
import type { PartitionWithEpoch, ReplicaLookup } from "../replicas/find-leader.ts";
import { type LeaderReplica, leaderReplicaOf } from "../replicas/leader-replica.ts";
import { possibleLossesOf } from "../replicas/quarantine.ts";

/** Reads what a broker had committed when its leader epoch ended, or null if it cannot tell yet. */
export const readEpochOutcome = peerMethod({
  name: "readEpochOutcome",
  route: "direct",
  request: v.object({ ...partitionFields, leaderEpoch: quantity }),
  response: v.nullable(v.object({ highWatermark: quantity, isComplete: v.boolean() })),
});

export interface PredecessorsOptions extends ReplicaLookup {
  readonly callPeer: CallPeer;
  readonly timers: Timers;
}

/**
 * Gets the high watermark from the previous leaders for each new leader that cannot commit, so that
 * clients can read to the end (docs/design/replication.md#the-end-of-the-log).
 */
export class Predecessors {
  readonly peerCalls = [serving(readEpochOutcome, (request) => this.#outcomeOf(request))];
  readonly #options: PredecessorsOptions;
  /** The leaders that did not know their high watermark at the last check. */
  readonly #leaders = new Set<LeaderReplica>();
  /** It stays set during a pass, so that passes do not overlap. */
  #timer: Timer | null = null;

  constructor(options: PredecessorsOptions) {
    this.#options = options;
  }

  onLeader(leader: LeaderReplica): void {
    if (leader.visibleHighWatermark !== undefined) return;
    this.#leaders.add(leader);
    this.#schedule();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#leaders.clear();
  }

  #schedule(): void {
    this.#timer ??= this.#options.timers.after(slowRetryMs, () => void this.#runPass());
  }

  async #runPass(): Promise<void> {
    // A broker that does not respond costs one timeout per pass, instead of one per partition.
    const unreachable = new Set<NodeId>();
    for (const leader of this.#leaders) {
      if (!this.#isWaiting(leader)) this.#leaders.delete(leader);
      else if (isEndStalled(leader)) await this.#inherit(leader, unreachable);
    }
    this.#timer = null;
    if (this.#leaders.size > 0) this.#schedule();
  }

  #isWaiting(leader: LeaderReplica): boolean {
    const isLeading = leaderReplicaOf(this.#options.partitions.get(leader.ref)) === leader;
    return isLeading && leader.visibleHighWatermark === undefined;
  }

  async #inherit(leader: LeaderReplica, unreachable: Set<NodeId>): Promise<void> {
    const { partitions, view, callPeer } = this.#options;
    const { ref, state } = leader;
    const assigned = partitionOf(view.image, ref);
    if (assigned?.leaderEpoch !== state.leaderEpoch) return;
    const bounds = { ...possibleLossesOf(assigned), leaderEpoch: state.leaderEpoch };
    const epochs = partitions.get(ref)?.joinedEpochs.predecessorsOf(bounds) ?? [];
    let highWatermark = 0;
    for (const { leader: nodeId, leaderEpoch } of epochs) {
      if (unreachable.has(nodeId)) return;
      const request = { topicId: ref.topicId, partition: ref.partition, leaderEpoch };
      const target = { nodeId, timeoutMs: internalTimeoutMs };
      const outcome = await callPeer(readEpochOutcome, request, target);
      if (outcome === null) return;
      if (isFailure<EpochOutcome>(outcome)) return void unreachable.add(nodeId);
      highWatermark = Math.max(highWatermark, outcome.highWatermark);
      if (!outcome.isComplete) continue;
      const isCurrent = leader.state === state && this.#isWaiting(leader);
      if (isCurrent) leader.applyOutput(highWatermarkInherited(state, highWatermark));
      return;
    }
  }

  #outcomeOf({ leaderEpoch, ...ref }: PartitionWithEpoch): EpochOutcome | null {
    const { partitions, view } = this.#options;
    // Until its metadata has a later epoch, this broker may still start the requested one.
    if ((partitionOf(view.image, ref)?.leaderEpoch ?? -1) <= leaderEpoch) return null;
    return partitions.get(ref)?.joinedEpochs.outcomeOf(leaderEpoch) ?? null;
  }
}
