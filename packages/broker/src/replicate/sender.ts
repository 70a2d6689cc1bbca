import type { BrokerEpoch, Clock, Failure, Millis, NodeId, Timer, Timers } from "@sordini/base";
import { failure, Fifo, type PartitionKey, partitionKey } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import type { FollowerPosition } from "@sordini/replication";
import { storageErrorOr } from "@sordini/storage";
import {
  earlyAttachesMax,
  followerReadsMax,
  pushedSnapshotBytesMax,
  pushMessageBytesMax,
  pushMessagesPerTurnMax,
  pushPartitionBytesMax,
  pushPartitionCountMax,
} from "../limits.ts";
import { type LeaderReplica, leaderReplicaOf } from "../replicas/leader-replica.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import {
  pushSizeBytes,
  type ReplicaPosition,
  type ReplicaPush,
  type ReplicationUpdate,
  type SenderEvents,
  type SenderStream,
} from "../replication-stream.ts";
import { type AttachKey, attachPush, snapshotTooLarge } from "../replicas/attach-responses.ts";
import type { DiskRead, Feed, Followers, PushSender } from "../replicas/followers.ts";

export interface ReplicationSenderOptions {
  readonly followerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  readonly stream: SenderStream;
  readonly partitions: PartitionTable;
  readonly clock: Clock;
  readonly timers: Timers;
  /** A high watermark alone waits for records to go with, no longer than this. */
  readonly offsetsDelayMs: Millis;
  readonly onEnd: (sender: ReplicationSender) => void;
}

/** One partition that the follower is attached to. */
interface SenderFeed extends Feed {
  /** Of the partition: this one is among them. */
  readonly followers: Followers;
  readonly leaderEpoch: number;
  /** In the queue of those that have something to push. */
  isQueued: boolean;
  /** A disk read is under way; its result comes back through `ready`. */
  isReading: boolean;
  /** Its last read came from a disk: the next one will, so it waits for its turn. */
  isCold: boolean;
  ready: Feed["ready"];
}

/**
 * The leader's end of one follower's stream: all partitions that the follower follows here share
 * it. What has news is queued once, and at the end of the event-loop turn the queue is gathered
 * into messages, a bounded share a partition, so that a thousand partitions get their turns and one
 * that is idle costs nothing. Credit and the transport's buffer hold it back, never a growing
 * queue: what is not sent stays in the log.
 */
export class ReplicationSender implements SenderEvents, PushSender {
  readonly followerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  readonly #options: ReplicationSenderOptions;
  readonly #feeds = new Map<Followers, SenderFeed>();
  /**
   * Attaches to partitions that this broker does not lead yet, since their logs are being made or
   * the metadata took longer to come here: answered once it does, or taken back.
   */
  readonly #early = new Map<PartitionKey, ReplicaPosition>();
  readonly #queue = new Fifo<SenderFeed>();
  readonly #waitingForRead = new Fifo<SenderFeed>();
  readonly #answers = new Fifo<ReplicaPush>();
  #creditBytes = 0;
  #readCount = 0;
  #isBlocked = false;
  #isFlushing = false;
  #isClosed = false;
  /** Runs while only offsets wait to be pushed. */
  #offsetsDue: Timer | undefined;

  constructor(options: ReplicationSenderOptions) {
    this.followerId = options.followerId;
    this.brokerEpoch = options.brokerEpoch;
    this.#options = options;
  }

  // What the transport tells.

  onUpdate({ positions, detach, creditBytes }: ReplicationUpdate): void {
    if (this.#isClosed) return;
    this.#creditBytes += creditBytes;
    for (const ref of detach) {
      this.#early.delete(keyOf(ref));
      this.#leave(this.#followersOf(ref));
    }
    for (const position of positions) {
      const followers = this.#followersOf(position);
      if (position.attachId > 0) this.#attach(followers, position);
      else if (followers !== null) this.#acknowledge(followers, position);
    }
    this.#flushSoon();
  }

  onDrain(): void {
    this.#isBlocked = false;
    this.#flushSoon();
  }

  onClosed(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#offsetsDue?.cancel();
    for (const followers of [...this.#feeds.keys()]) this.#leave(followers);
    this.#options.onEnd(this);
  }

  /** Ends the stream from our side. */
  close(why: Failure): void {
    if (this.#isClosed) return;
    this.onClosed();
    this.#options.stream.close(why);
  }

  // What partitions tell.

  /** This broker leads the partition from now on, or in another epoch. */
  onLeadershipStarted({ ref, followers }: LeaderReplica): void {
    const asked = this.#early.get(keyOf(ref));
    if (asked === undefined) return;
    this.#attach(followers, asked);
    this.#flushSoon();
  }

  /** Records leave in this turn. */
  onNewRecords(followers: Followers): void {
    const feed = this.#feeds.get(followers);
    if (feed !== undefined) this.#enqueue(feed);
  }

  /**
   * A high watermark alone can wait for the next records, whosever they are: a message costs as
   * much without records as with. But whoever reads from the follower waits with it.
   */
  onNewOffsets(followers: Followers): void {
    const feed = this.#feeds.get(followers);
    if (feed === undefined || feed.isReading) return;
    this.#put(feed);
    const { timers, offsetsDelayMs } = this.#options;
    this.#offsetsDue ??= timers.after(offsetsDelayMs, () => {
      this.#offsetsDue = undefined;
      this.#flushSoon();
    });
  }

  drop(followers: Followers, why: Failure): void {
    const feed = this.#feeds.get(followers);
    if (feed === undefined) return;
    this.#feeds.delete(followers);
    this.#refuse(feed, why);
  }

  #followersOf(ref: PartitionRef): Followers | null {
    return leaderReplicaOf(this.#options.partitions.get(ref))?.followers ?? null;
  }

  #attach(followers: Followers | null, asked: ReplicaPosition): void {
    const key = keyOf(asked);
    this.#early.delete(key);
    this.#leave(followers);
    if (followers === null) {
      if (this.#early.size < earlyAttachesMax) this.#early.set(key, asked);
      else this.#answers.push(attachPush(asked, notLed));
      return;
    }
    const { attachId, leaderEpoch } = asked;
    const isCold = asked.logEnd < followers.logEnd;
    const state = { isQueued: false, isReading: false, isCold, ready: null };
    this.#feeds.set(followers, { followers, attachId, leaderEpoch, ...state });
    const result = followers.attach(this, this.#positionOf(asked, attachId));
    if (result.kind === "attached") return;
    this.#feeds.delete(followers);
    const answer = attachPush(asked, result);
    if (result.kind === "restart") this.#restart(followers, answer);
    else this.#answers.push(answer);
  }

  /** Who starts anew is also told what the log cannot tell any more. */
  #restart(followers: Followers, answer: ReplicaPush): void {
    const tell = (told: ReplicaPush): void => {
      this.#answers.push(told);
      this.#flushSoon();
    };
    followers.loadProducerSnapshot().then(
      (producers) => {
        // A message above the transport's limit would break the stream for all of its partitions.
        const isTooLarge = (producers?.content.length ?? 0) > pushedSnapshotBytesMax;
        tell(isTooLarge ? attachPush(answer, snapshotTooLarge) : { ...answer, producers });
      },
      (error: unknown) => {
        const { message } = storageErrorOr(error);
        const why = { error: "KAFKA_STORAGE_ERROR", message } as const;
        tell(attachPush(answer, { kind: "refused", failure: why }));
      },
    );
  }

  #acknowledge(followers: Followers, reported: ReplicaPosition): void {
    const feed = this.#feeds.get(followers);
    if (feed === undefined) return; // its detach is under way
    const refusal = followers.acknowledge(this, this.#positionOf(reported, feed.attachId));
    if (refusal !== null) this.drop(followers, refusal);
    else followers.probes.receive(this.followerId, reported.probeId ?? 0);
  }

  #positionOf(reported: ReplicaPosition, attachId: number): FollowerPosition {
    const { leaderEpoch, logStart, logEnd, durableEnd, lastEpoch, cleaning } = reported;
    const { followerId: nodeId, brokerEpoch } = this;
    const position = { leaderEpoch, brokerEpoch, attachId, logEnd, durableEnd, lastEpoch };
    return { nodeId, position, logStart, cleaning, now: this.#options.clock.monotonicMs() };
  }

  #refuse(feed: SenderFeed, why: Failure): void {
    this.#answers.push(attachPush(attachOf(feed), { kind: "refused", failure: why }));
    this.#flushSoon();
  }

  #leave(followers: Followers | null): void {
    const feed = followers === null ? undefined : this.#feeds.get(followers);
    if (feed === undefined) return;
    this.#feeds.delete(feed.followers);
    feed.followers.detach(this, { brokerEpoch: this.brokerEpoch, attachId: feed.attachId });
  }

  // Down: what was queued, as messages.

  #enqueue(feed: SenderFeed): void {
    if (feed.isReading) return;
    this.#put(feed);
    this.#flushSoon();
  }

  #put(feed: SenderFeed): void {
    if (feed.isQueued) return;
    feed.isQueued = true;
    this.#queue.push(feed);
  }

  #flushSoon(): void {
    if (this.#isFlushing || this.#isClosed || this.#isBlocked) return;
    if (this.#answers.length === 0 && this.#queue.length === 0) return;
    this.#isFlushing = true;
    this.#options.timers.soon(() => this.#flush());
  }

  #flush(): void {
    this.#isFlushing = false;
    let pushes = 0;
    for (let i = 0; i < pushMessagesPerTurnMax && pushes < pushPartitionCountMax; i++) {
      if (this.#isClosed || this.#isBlocked) return;
      const message = this.#gather();
      if (message.length === 0) return;
      pushes += message.length;
      this.#isBlocked = !this.#options.stream.push(message);
    }
    this.#flushSoon(); // the rest after others had their turn
  }

  /** The next message: answers first, then the queue in turn while there is credit. */
  #gather(): readonly ReplicaPush[] {
    const message: ReplicaPush[] = [];
    let left = pushMessageBytesMax;
    while (left > 0) {
      const answer = this.#answers.shift();
      if (answer === undefined) break;
      message.push(answer);
      left -= this.#charge(answer);
    }
    while (left > 0 && this.#creditBytes > 0 && message.length < pushPartitionCountMax) {
      const feed = this.#queue.shift();
      if (feed === undefined) break;
      feed.isQueued = false;
      if (this.#feeds.get(feed.followers) !== feed) continue; // left, or attached anew
      const push = this.#next(feed, Math.min(left, pushPartitionBytesMax));
      if (push === null) continue;
      message.push(push);
      left -= this.#charge(push);
    }
    return message;
  }

  #charge(push: ReplicaPush): number {
    const size = pushSizeBytes(push);
    this.#creditBytes -= size;
    return size;
  }

  /** What to push of one partition now; null when it is nothing, or when a read must come first. */
  #next(feed: SenderFeed, bytesMax: number): ReplicaPush | null {
    const { followers } = feed;
    if (this.#waitsForRead(feed)) return null;
    const wasReady = feed.ready !== null;
    const next = followers.next(this, feed, bytesMax);
    feed.ready = null;
    if (next === null) return null;
    if ("reading" in next) {
      this.#awaitRead(feed, next);
      return null;
    }
    if (next.error !== "NONE") {
      this.#feeds.delete(followers);
      this.#restart(followers, next);
      return null;
    }
    if (next.runs.length > 0 && !wasReady) feed.isCold = false;
    if (followers.hasMoreFor(this)) this.#enqueue(feed);
    return next;
  }

  /** Only so many partitions are read from disks at once. */
  #waitsForRead(feed: SenderFeed): boolean {
    if (!feed.isCold || feed.ready !== null || this.#readCount < followerReadsMax) return false;
    if (!feed.followers.hasMoreFor(this)) return false;
    feed.isReading = true;
    this.#waitingForRead.push(feed);
    return true;
  }

  #awaitRead(feed: SenderFeed, { baseOffset, reading }: DiskRead): void {
    feed.isReading = true;
    feed.isCold = true;
    this.#readCount += 1;
    const settle = (ready: Feed["ready"]): void => {
      this.#readCount -= 1;
      feed.isReading = false;
      feed.ready = ready;
      this.#resumeRead();
      if (this.#feeds.get(feed.followers) === feed) this.#enqueue(feed);
    };
    reading.then(settle, (error: unknown) => {
      const { followers } = feed;
      const reason = storageErrorOr(error).message;
      settle(null);
      if (this.#feeds.get(followers) !== feed) return;
      this.#leave(followers);
      const message = `${followers.name} cannot be read at ${baseOffset}: ${reason}`;
      this.#refuse(feed, { error: "KAFKA_STORAGE_ERROR", message });
    });
  }

  #resumeRead(): void {
    const feed = this.#waitingForRead.shift();
    if (feed === undefined) return;
    feed.isReading = false;
    if (this.#feeds.get(feed.followers) === feed) this.#enqueue(feed);
    else this.#resumeRead();
  }
}

const notLed = {
  kind: "refused",
  failure: failure("NOT_LEADER_OR_FOLLOWER", "this broker does not lead the partition"),
} as const;

function keyOf({ topicId, partition }: PartitionRef): PartitionKey {
  return partitionKey(topicId, partition);
}

function attachOf({ followers, leaderEpoch, attachId }: SenderFeed): AttachKey {
  return { ...followers.ref, leaderEpoch, attachId };
}
