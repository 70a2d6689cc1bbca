import type { SenderEvents, SenderStream, ReplicationHello } from "../replication-stream.ts";
import {
  bounded,
  Budget,
  type Clock,
  type DirectoryId,
  type Failure,
  failure,
  type Millis,
  type NodeId,
  type Timers,
} from "@sordini/base";
import type { BrokerDelta } from "@sordini/metadata";
import { ReplicationSender } from "./sender.ts";
import {
  waitingFollowersMax,
  waitingPositionsMax,
  waitingPositionsPerFollowerMax,
} from "../limits.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import { notKnown, PendingFollower } from "./pending-follower.ts";

export interface ReplicationSendersOptions {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly partitions: PartitionTable;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly offsetsDelayMs: Millis;
}

/** The senders of this broker, one for each follower broker that it feeds. */
export class ReplicationSenders {
  readonly #options: ReplicationSendersOptions;
  readonly #senders = new Map<NodeId, ReplicationSender>();
  /** Those of which our metadata has not heard yet. */
  readonly #waiting = new Set<PendingFollower>();
  readonly #waitingPositions = new Budget({
    total: waitingPositionsMax,
    perClient: waitingPositionsPerFollowerMax,
  });

  constructor(options: ReplicationSendersOptions) {
    this.#options = options;
  }

  /**
   * Who follows is who the metadata says: the broker in that epoch, with the directories that it
   * registered. A hello that is ahead of our metadata waits for it; to believe it would be to count
   * records as replicated on anybody's word.
   */
  accept(hello: ReplicationHello, stream: SenderStream): SenderEvents | Failure {
    const verdict = this.#judge(hello);
    if (verdict === "known") return this.#admit(hello, stream);
    if (verdict !== "ahead") return verdict;
    if (this.#waiting.size >= waitingFollowersMax) {
      return failure("BROKER_ID_NOT_REGISTERED", `${notKnown(hello)}; too many others wait for it`);
    }
    const waiting = new PendingFollower(hello, stream, {
      timers: this.#options.timers,
      positions: this.#waitingPositions,
      onEnd: (ended) => this.#waiting.delete(ended),
    });
    this.#waiting.add(waiting);
    return waiting;
  }

  #admit({ followerId, brokerEpoch }: ReplicationHello, stream: SenderStream): ReplicationSender {
    const before = this.#senders.get(followerId);
    before?.close(failure("NETWORK_EXCEPTION", "the follower has opened another stream"));
    const { partitions, clock, timers, offsetsDelayMs } = this.#options;
    const sender = new ReplicationSender({
      followerId,
      brokerEpoch,
      stream,
      partitions,
      clock,
      timers,
      offsetsDelayMs,
      onEnd: (ended) => {
        if (this.#senders.get(followerId) === ended) this.#senders.delete(followerId);
      },
    });
    this.#senders.set(followerId, sender);
    return sender;
  }

  /** Closes the streams of incarnations that the metadata log has replaced. */
  onBrokers(deltas: readonly BrokerDelta[]): void {
    for (const { brokerId, after } of deltas) {
      const sender = this.#senders.get(brokerId);
      if (sender === undefined || (after !== null && after.brokerEpoch <= sender.brokerEpoch)) {
        continue;
      }
      sender.close(failure("STALE_BROKER_EPOCH", `broker ${brokerId} has registered anew`));
    }
    if (deltas.length > 0) for (const waiting of [...this.#waiting]) this.#judgeAgain(waiting);
  }

  /** This broker leads the partition from now on: who asked to follow it too early is answered. */
  onLeadershipStarted(led: LeaderReplica): void {
    for (const sender of this.#senders.values()) sender.onLeadershipStarted(led);
  }

  closeAll(why: Failure): void {
    for (const sender of [...this.#senders.values()]) sender.close(why);
    for (const waiting of [...this.#waiting]) waiting.refuse(why);
  }

  #judgeAgain(waiting: PendingFollower): void {
    const verdict = this.#judge(waiting.hello);
    if (verdict === "known") waiting.admit(this.#admit(waiting.hello, waiting.stream));
    else if (verdict !== "ahead") waiting.refuse(verdict);
  }

  #judge(hello: ReplicationHello): "known" | "ahead" | Failure {
    const { view, nodeId } = this.#options;
    if (hello.clusterId !== view.clusterId) {
      const what = `cluster ${bounded(hello.clusterId)} asks, this is cluster ${view.clusterId}`;
      return failure("INCONSISTENT_CLUSTER_ID", what);
    }
    if (hello.leaderId !== nodeId) {
      const what = `broker ${hello.leaderId} was meant, this is broker ${nodeId}`;
      return failure("NOT_LEADER_OR_FOLLOWER", what);
    }
    const known = view.image.brokers.get(hello.followerId);
    if (known === undefined || hello.brokerEpoch > known.brokerEpoch) return "ahead";
    if (hello.brokerEpoch < known.brokerEpoch) return staleEpoch(hello, known.brokerEpoch);
    if (isSameSet(hello.directoryIds, known.directoryIds)) return "known";
    const what = `broker ${hello.followerId} registered epoch ${known.brokerEpoch} with others`;
    return failure("INELIGIBLE_REPLICA", `${what} than these log directories`);
  }
}

/** Each has an id once (registration-checks.ts of the controller). */
function isSameSet(told: readonly DirectoryId[], known: readonly DirectoryId[]): boolean {
  return told.length === known.length && known.every((each) => told.includes(each));
}

function staleEpoch({ followerId, brokerEpoch }: ReplicationHello, known: number): Failure {
  const what = `broker ${followerId} comes with epoch ${brokerEpoch}, its epoch is ${known} now`;
  return failure("STALE_BROKER_EPOCH", what);
}
