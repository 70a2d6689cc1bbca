import {
  type BrokerEpoch,
  type DirectoryId,
  type Failure,
  type LogSink,
  type NodeId,
  type Rng,
  type Timer,
  type Timers,
  type Uuid,
} from "@sordini/base";
import { Backoff } from "../controller/backoff.ts";
import {
  attachRetryMsMax,
  partitionLooksPerTurnMax,
  reconnectDelayMsMax,
  reconnectDelayMsMin,
  replicationWindowBytesMax,
} from "../limits.ts";
import type { Endpoint, Peers } from "../ports.ts";
import { type FollowerReplica, followerReplicaOf } from "../replicas/follower-replica.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import {
  pushSizeBytes,
  type ReceiverStream,
  type ReplicaPosition,
  type ReplicaPush,
} from "../replication-stream.ts";

export interface ReplicationReceiverOptions {
  readonly clusterId: Uuid;
  readonly nodeId: NodeId;
  readonly brokerEpoch: () => BrokerEpoch;
  readonly directoryIds: () => readonly DirectoryId[];
  readonly endpointOf: (leader: NodeId) => Endpoint | undefined;
  readonly partitions: PartitionTable;
  readonly peers: Peers;
  readonly timers: Timers;
  readonly rng: Rng;
  readonly log: LogSink;
}

/**
 * The follower's end of the stream to one leader broker, for all partitions that it leads and we
 * follow: keeps it open, carries their attaches and positions up in common messages, and hands each
 * its pushes.
 */
export class ReplicationReceiver {
  readonly leaderId: NodeId;
  readonly #options: ReplicationReceiverOptions;
  readonly #backoff: Backoff;
  readonly #followed = new Set<FollowerReplica>();
  readonly #toAttach = new Set<FollowerReplica>();
  readonly #toReport = new Set<FollowerReplica>();
  readonly #toDetach = new Set<FollowerReplica>();
  readonly #toRetry = new Set<FollowerReplica>();
  #stream: ReceiverStream | null = null;
  #endpoint: Endpoint | undefined;
  #creditToGrant = 0;
  #isFlushing = false;
  #isRetrying = false;
  #reconnect: Timer | null = null;
  #stopped = false;

  constructor(leaderId: NodeId, options: ReplicationReceiverOptions) {
    this.leaderId = leaderId;
    this.#options = options;
    const { rng } = options;
    this.#backoff = new Backoff({ minMs: reconnectDelayMsMin, maxMs: reconnectDelayMsMax, rng });
  }

  /** Attaches the partition, also again after its log was settled. */
  add(followed: FollowerReplica): void {
    this.#followed.add(followed);
    this.#toDetach.delete(followed);
    this.#toAttach.add(followed);
    if (this.#stream !== null) this.#flushSoon();
    else if (this.#reconnect === null) this.#connectAfter(0);
  }

  remove(followed: FollowerReplica): void {
    if (!this.#followed.delete(followed)) return;
    followed.releaseCredit();
    this.#creditToGrant += followed.takeCredit();
    this.#toAttach.delete(followed);
    this.#toReport.delete(followed);
    this.#toRetry.delete(followed);
    this.#toDetach.add(followed);
    this.#flushSoon();
  }

  get isEmpty(): boolean {
    return this.#followed.size === 0;
  }

  /** The log of a partition became durable further. */
  report(followed: FollowerReplica): void {
    if (!this.#followed.has(followed)) return;
    this.#toReport.add(followed);
    this.#creditToGrant += followed.takeCredit();
    this.#flushSoon();
  }

  /** Opens the stream anew: the leader moved or came back, or we have a new broker epoch. */
  refresh({ isNewEpoch }: { readonly isNewEpoch: boolean }): void {
    const endpoint = this.#options.endpointOf(this.leaderId);
    const moved =
      endpoint?.host !== this.#endpoint?.host || endpoint?.port !== this.#endpoint?.port;
    if (!moved && !isNewEpoch && this.#stream !== null) return;
    this.#backoff.reset();
    this.#disconnect();
    this.#connectAfter(0);
  }

  stop(): void {
    this.#stopped = true;
    this.#disconnect();
  }

  #connectAfter(delayMs: number): void {
    this.#reconnect?.cancel();
    this.#reconnect = null;
    if (this.#stopped || this.#followed.size === 0) return;
    this.#reconnect = this.#options.timers.after(delayMs, () => this.#connect());
  }

  #connect(): void {
    this.#reconnect = null;
    if (this.#followed.size === 0) return;
    const { clusterId, nodeId, brokerEpoch, directoryIds, endpointOf, peers } = this.#options;
    this.#endpoint = endpointOf(this.leaderId);
    if (this.#endpoint === undefined || brokerEpoch() < 0) {
      this.#connectAfter(this.#backoff.next());
      return;
    }
    const { leaderId } = this;
    const self = { clusterId, followerId: nodeId, brokerEpoch: brokerEpoch() };
    const hello = { ...self, leaderId, directoryIds: directoryIds() };
    const stream = peers.openReplication(this.#endpoint, hello, {
      onPushes: (pushes) => {
        if (this.#stream === stream) this.#onPushes(pushes);
      },
      onClosed: (reason) => {
        if (this.#stream === stream) this.#lost(reason);
      },
    });
    this.#stream = stream;
    this.#creditToGrant = replicationWindowBytesMax;
    for (const followed of this.#followed) this.#toAttach.add(followed);
    this.#flushSoon();
  }

  #lost(reason: string): void {
    this.#options.log.debug("replication stream lost", { leader: this.leaderId, reason });
    this.#stream = null;
    this.#disconnect();
    this.#connectAfter(this.#backoff.next());
  }

  /** Forgets what the stream knew; every follower attaches again on the next one. */
  #disconnect(): void {
    this.#stream?.close();
    this.#stream = null;
    this.#reconnect?.cancel();
    this.#reconnect = null;
    this.#toReport.clear();
    this.#toDetach.clear();
    for (const followed of this.#followed) followed.streamLost();
  }

  // Out: attaches, positions, credit.

  #flushSoon(): void {
    if (this.#isFlushing || this.#stream === null) return;
    this.#isFlushing = true;
    this.#options.timers.soon(() => {
      this.#isFlushing = false;
      this.#flush();
    });
  }

  #flush(): void {
    const positions = this.#nextPositions();
    // The rest after others had their turn.
    if (this.#toAttach.size > 0 || this.#toReport.size > 0) this.#flushSoon();
    const detach = [...this.#toDetach].map(({ ref }) => ref);
    this.#toDetach.clear();
    const isWorthIt = this.#creditToGrant >= replicationWindowBytesMax / 8;
    if (this.#stream === null) return;
    if (positions.length === 0 && detach.length === 0 && !isWorthIt) return;
    const creditBytes = this.#creditToGrant;
    this.#creditToGrant = 0;
    this.#stream.send({ positions, detach, creditBytes });
  }

  /**
   * Where logs begin to be fed, and how far others are; of so many partitions in one turn, since a
   * stream that opens brings all that its leader leads.
   */
  #nextPositions(): ReplicaPosition[] {
    const brokerEpoch = this.#options.brokerEpoch();
    const attached = takeFrom(this.#toAttach, partitionLooksPerTurnMax);
    const reported = takeFrom(this.#toReport, partitionLooksPerTurnMax - attached.length);
    return [
      // One that is at work on its log comes back through `add` once that is settled.
      ...attached.map((followed) => followed.attachPosition(brokerEpoch)),
      ...reported.map((followed) => followed.ackPosition()),
    ].filter((position) => position !== null);
  }

  // In: pushes.

  #onPushes(pushes: readonly ReplicaPush[]): void {
    this.#backoff.reset();
    for (const push of pushes) {
      const followed = followerReplicaOf(this.#options.partitions.get(push));
      const isKept = followed !== null && this.#onPush(followed, push);
      if (!isKept) this.#creditToGrant += pushSizeBytes(push);
    }
    this.#flushSoon();
  }

  /** True when the push's bytes are in the log now, so that its credit comes back later. */
  #onPush(followed: FollowerReplica, push: ReplicaPush): boolean {
    if (!this.#followed.has(followed) || !followed.isMeant(push)) return false;
    if (followed.isAnswered(push)) {
      const why = followed.onAnswer(push);
      this.#creditToGrant += followed.takeCredit();
      if (why !== null) this.#retryLater(followed, why);
      if (!followed.isReplicating) return false;
      // What became durable since the attach was sent; without new records nobody else would say.
      this.#toReport.add(followed);
    }
    const outcome = followed.take(push);
    this.#creditToGrant += followed.takeCredit();
    if (typeof outcome !== "string") this.#retryLater(followed, outcome);
    if (outcome === "reattach") this.#toAttach.add(followed);
    return outcome === "kept";
  }

  #retryLater(followed: FollowerReplica, why: Failure): void {
    const { leaderId } = this;
    this.#options.log.debug("attaches again", {
      partition: followed.name,
      leader: leaderId,
      ...why,
    });
    this.#toRetry.add(followed);
    if (this.#isRetrying) return;
    this.#isRetrying = true;
    this.#options.timers.after(attachRetryMsMax, () => {
      this.#isRetrying = false;
      for (const each of this.#toRetry) this.#toAttach.add(each);
      this.#toRetry.clear();
      this.#flushSoon();
    });
  }
}

/** The first of a set, at most `countMax`; they are in it no more. */
function takeFrom<T>(set: Set<T>, countMax: number): T[] {
  const taken: T[] = [];
  for (const each of set) {
    if (taken.length >= countMax) break;
    taken.push(each);
    set.delete(each);
  }
  return taken;
}
