import type { SenderEvents, SenderStream, ReplicationHello } from "../ports/replication-stream.ts";
import {
  Budget,
  type Clock,
  type Failure,
  failure,
  type Millis,
  type NodeId,
  type Timers,
} from "@sordini/base";
import type { BrokerDelta } from "@sordini/metadata";
import { ReplicationSender } from "./sender.ts";
import { partitionsPerReaderMax, pendingFollowersMax } from "../limits.ts";
import { checkBrokerHello } from "../ports/broker-identity.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import { unknownRegistration, PendingFollower } from "./pending-follower.ts";
import type { ReplicationThrottle } from "./replication-throttle.ts";

export interface ReplicationSendersOptions {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly partitions: PartitionTable;
  readonly throttle: ReplicationThrottle;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly offsetsDelayMs: Millis;
}

/** The senders of this broker, one for each follower broker. */
export class ReplicationSenders {
  readonly #options: ReplicationSendersOptions;
  readonly #senders = new Map<NodeId, ReplicationSender>();
  /** Followers whose registration this broker has not replayed yet. */
  readonly #pending = new Set<PendingFollower>();
  readonly #pendingPositions = new Budget({
    total: 2 * partitionsPerReaderMax,
    perClient: partitionsPerReaderMax,
  });

  constructor(options: ReplicationSendersOptions) {
    this.#options = options;
  }

  /**
   * Accepts a follower's stream if its broker epoch and log directories match its registration in
   * the metadata. If the follower is ahead of this broker's metadata, the stream waits. Accepting
   * it unchecked would let any process acknowledge records as replicated.
   */
  accept(hello: ReplicationHello, stream: SenderStream): SenderEvents | Failure {
    const status = this.#checkHello(hello);
    if (status === "known") return this.#admit(hello, stream);
    if (status !== "ahead") return status;
    if (this.#pending.size >= pendingFollowersMax) {
      const message = `${unknownRegistration(hello)}, and too many other followers are waiting`;
      return failure("BROKER_ID_NOT_REGISTERED", message);
    }
    const pending = new PendingFollower(hello, stream, {
      timers: this.#options.timers,
      positions: this.#pendingPositions,
      onEnd: (ended) => this.#pending.delete(ended),
    });
    this.#pending.add(pending);
    return pending;
  }

  /** Returns the sender to a follower broker, or undefined if that broker has no stream. */
  get(followerId: NodeId): ReplicationSender | undefined {
    return this.#senders.get(followerId);
  }

  #admit({ followerId, brokerEpoch }: ReplicationHello, stream: SenderStream): ReplicationSender {
    const before = this.#senders.get(followerId);
    before?.close(failure("NETWORK_EXCEPTION", "The follower has opened another stream"));
    const { partitions, throttle, clock, timers, offsetsDelayMs } = this.#options;
    const sender = new ReplicationSender({
      followerId,
      brokerEpoch,
      stream,
      partitions,
      throttle,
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

  /** Closes the streams of brokers that have registered again, and rechecks pending followers. */
  onBrokers(deltas: readonly BrokerDelta[]): void {
    for (const { brokerId, after } of deltas) {
      const sender = this.#senders.get(brokerId);
      if (sender === undefined || (after !== null && after.brokerEpoch <= sender.brokerEpoch)) {
        continue;
      }
      sender.close(failure("STALE_BROKER_EPOCH", `Broker ${brokerId} has registered again`));
    }
    if (deltas.length > 0) for (const pending of [...this.#pending]) this.#recheck(pending);
  }

  /** Handles the attach requests that arrived before this broker became the partition's leader. */
  onLeadershipStarted(leader: LeaderReplica): void {
    for (const sender of this.#senders.values()) sender.onLeadershipStarted(leader);
  }

  closeAll(error: Failure): void {
    for (const sender of [...this.#senders.values()]) sender.close(error);
    for (const pending of [...this.#pending]) pending.refuse(error);
  }

  #recheck(pending: PendingFollower): void {
    const status = this.#checkHello(pending.hello);
    if (status === "known") pending.admit(this.#admit(pending.hello, pending.stream));
    else if (status !== "ahead") pending.refuse(status);
  }

  #checkHello(hello: ReplicationHello): "known" | "ahead" | Failure {
    const declared = { ...hello, brokerId: hello.followerId, toBrokerId: hello.leaderId };
    return checkBrokerHello(declared, this.#options);
  }
}
