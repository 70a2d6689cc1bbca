import type { MoveProgress, MoveWait } from "@sordini/model/calls";
import type { NodeId } from "@sordini/base";
import { isLive, reassignmentsOf } from "@sordini/metadata";
import { progressOf } from "@sordini/replication";
import type { ClusterView } from "../controller/cluster-view.ts";
import { type LeaderReplica, leaderReplicaOf } from "../replicas/leader-replica.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import type { ReplicationSenders } from "./senders.ts";

export interface MoveReporterOptions {
  readonly view: ClusterView;
  readonly partitions: PartitionTable;
  readonly senders: ReplicationSenders;
}

/** Describes the moves of the partitions that this broker leads. It visits only moving ones. */
export class MoveReporter {
  readonly #options: MoveReporterOptions;

  constructor(options: MoveReporterOptions) {
    this.#options = options;
  }

  describe(): MoveProgress[] {
    return this.#movingLeaders().map((leader) => ({
      topic: this.#options.view.topicName(leader.ref.topicId) ?? leader.ref.topicId,
      partition: leader.ref.partition,
      replicas: leader.state.adding.map((brokerId) => ({
        brokerId,
        bytesLeft: leader.followers.missingBytesOf(brokerId),
        bytesTotal: leader.followers.sizeBytes,
        bytesPerSecond: leader.followers.moveRates.sentTo(brokerId),
        waitingFor: this.#waitOf(leader, brokerId),
      })),
    }));
  }

  /** Returns the sum of `bytesLeft` over everything that `describe` returns. */
  bytesLeft(): number {
    let bytes = 0;
    for (const { state, followers } of this.#movingLeaders()) {
      for (const brokerId of state.adding) bytes += followers.missingBytesOf(brokerId);
    }
    return bytes;
  }

  #movingLeaders(): LeaderReplica[] {
    const { view, partitions } = this.#options;
    return reassignmentsOf(view.image).flatMap((ref) => leaderReplicaOf(partitions.get(ref)) ?? []);
  }

  #waitOf({ state, followers }: LeaderReplica, brokerId: NodeId): MoveWait | null {
    if (state.isr.includes(brokerId)) return null;
    const { view, senders } = this.#options;
    const sender = senders.get(brokerId);
    // An outage also fences the broker, so the more specific reason has to come first.
    if (sender?.followerOutage === "exhausted") return "diskFull";
    if (sender?.followerOutage === "failed") return "directoryOffline";
    if (!isLive(view.image.brokers.get(brokerId))) return "brokerDown";
    if (sender === undefined || progressOf(state, brokerId)?.attached !== true) {
      return "notConnected";
    }
    const status = sender.catchUps.statusOf(followers);
    if (status !== "copying") return status;
    const isOutrun = followers.moveRates.inflow() > sender.catchUps.bytesPerSecond;
    return isOutrun ? "throttleBelowInflow" : "throttle";
  }
}
