import {
  backgroundOf,
  type BrokerEpoch,
  chunkBytesMax,
  type Clock,
  type Failure,
  type Millis,
  type NodeId,
  type Offset,
  type Timer,
  type Timers,
} from "@sordini/base";
import { failure, Fifo, type PartitionKey, partitionKey } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import type { FollowerPosition } from "@sordini/replication";
import { asStorageError, type Outage } from "@sordini/storage";
import {
  catchUpChunkBytes,
  entriesPerStepMax,
  partitionPushBytesMax,
  partitionsPerReaderMax,
  pushedSnapshotBytesMax,
  pushMessagesPerTickMax,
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
} from "../ports/replication-stream.ts";
import { type AttachKey, attachPush, snapshotTooLarge } from "../replicas/attach-responses.ts";
import type { Followers, PushSender } from "../replicas/followers.ts";
import { BacklogQueue } from "./backlog-queue.ts";
import { CatchUpQueue } from "./catch-up-queue.ts";
import { PushReads, type ReadingPartition } from "./push-reads.ts";
import type { ReplicationThrottle } from "./replication-throttle.ts";

export interface ReplicationSenderOptions {
  readonly followerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  readonly stream: SenderStream;
  readonly partitions: PartitionTable;
  readonly throttle: ReplicationThrottle;
  readonly clock: Clock;
  readonly timers: Timers;
  /** How long a push without records may wait to be combined with other pushes. */
  readonly offsetsDelayMs: Millis;
  readonly onEnd: (sender: ReplicationSender) => void;
}

/** One partition that the follower is attached to. */
interface AttachedPartition extends ReadingPartition {
  readonly leaderEpoch: number;
  /** True while the partition is in the push queue. */
  isQueued: boolean;
  /** The leader's log end offset at the attach, or at the last push from the backlog. */
  seenLogEnd: Offset;
}

/**
 * The leader's end of the replication stream to one follower broker, shared by all partitions.
 *
 * A partition with something to push is queued once. At the end of the event-loop tick, the sender
 * builds messages from the queue, with a size limit per partition. Busy partitions therefore share
 * the stream fairly, and idle ones cost nothing. When credit or transport buffer runs out, the
 * sender simply stops reading from the logs, so nothing accumulates in memory.
 *
 * A partition that is catching up moves from that queue to `catchUps` if it is throttled, and to
 * `#backlog` otherwise. No commit waits for these, so their pushes are background work, and travel
 * in small messages of their own.
 */
export class ReplicationSender implements SenderEvents, PushSender {
  readonly followerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  readonly catchUps: CatchUpQueue;
  /** The state of the follower's log directories, as it last reported it. */
  followerOutage: Outage | undefined;
  readonly #options: ReplicationSenderOptions;
  readonly #attached = new Map<Followers, AttachedPartition>();
  /**
   * Attach requests for partitions that this broker does not lead yet, because it is still creating
   * the log or has not replayed the metadata. They wait until it leads or the follower detaches.
   */
  readonly #earlyAttaches = new Map<PartitionKey, ReplicaPosition>();
  readonly #queue = new Fifo<AttachedPartition>();
  readonly #backlog: BacklogQueue<AttachedPartition>;
  readonly #reads: PushReads<AttachedPartition>;
  readonly #responses = new Fifo<ReplicaPush>();
  #creditBytes = 0;
  /** The kind of message that has filled the transport's buffer, until that drains. */
  #blockedBy: "live" | "background" | null = null;
  #isFlushing = false;
  #isAwaitingSlice = false;
  #isClosed = false;
  /** The partitions that have new offsets to push. They are queued when `#offsetsTimer` fires. */
  readonly #withNewOffsets = new Set<AttachedPartition>();
  #offsetsTimer: Timer | undefined;

  constructor(options: ReplicationSenderOptions) {
    this.followerId = options.followerId;
    this.brokerEpoch = options.brokerEpoch;
    this.#options = options;
    this.#backlog = new BacklogQueue(options.clock);
    this.#reads = new PushReads({
      sender: this,
      isAttached: (attached) => this.#attached.get(attached.followers) === attached,
      onReady: (attached) => this.#enqueue(attached),
      onFailed: (attached, error) => {
        this.#detach(attached.followers);
        this.#refuse(attached, error);
      },
    });
    this.catchUps = new CatchUpQueue({ ...options, wake: () => this.#flushSoon() });
  }

  // Events from the transport.

  onUpdate({ positions, detach, creditBytes, outage }: ReplicationUpdate): void {
    if (this.#isClosed) return;
    this.followerOutage = outage;
    this.#creditBytes += creditBytes;
    for (const ref of detach) {
      this.#earlyAttaches.delete(partitionKey(ref));
      this.#detach(this.#followersOf(ref));
    }
    for (const position of positions) {
      const followers = this.#followersOf(position);
      if (position.attachId > 0) this.#attach(followers, position);
      else if (followers !== null) this.#acknowledge(followers, position);
    }
    this.#flushSoon();
  }

  onDrain(): void {
    const blockedBy = this.#blockedBy;
    this.#blockedBy = null;
    // Otherwise history could fill the buffer again after every drain, and no commit would finish.
    if (blockedBy === "background") this.#flush();
    this.#flushSoon();
  }

  onClosed(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#offsetsTimer?.cancel();
    for (const followers of [...this.#attached.keys()]) this.#detach(followers);
    this.#options.onEnd(this);
  }

  /** Closes the stream with an error for the follower. */
  close(error: Failure): void {
    if (this.#isClosed) return;
    this.onClosed();
    this.#options.stream.close(error);
  }

  // Events from partitions.

  /** Handles an attach request that arrived before this broker became the partition's leader. */
  onLeadershipStarted({ ref, followers }: LeaderReplica): void {
    const request = this.#earlyAttaches.get(partitionKey(ref));
    if (request === undefined) return;
    this.#attach(followers, request);
    this.#flushSoon();
  }

  /** Schedules a push in this event-loop tick. */
  onNewRecords(followers: Followers): void {
    const attached = this.#attached.get(followers);
    if (attached !== undefined) this.#enqueue(attached);
  }

  /**
   * Schedules a delayed push of the new offsets, because the partition's next records usually carry
   * them anyway. A push without records costs about as much as one with them. The delay is short,
   * because consumers that fetch from the follower are waiting for this high watermark.
   */
  onNewOffsets(followers: Followers): void {
    const attached = this.#attached.get(followers);
    if (attached === undefined) return;
    this.#withNewOffsets.add(attached);
    const { timers, offsetsDelayMs } = this.#options;
    this.#offsetsTimer ??= timers.after(offsetsDelayMs, () => {
      this.#offsetsTimer = undefined;
      for (const each of this.#withNewOffsets) this.#enqueue(each);
      this.#withNewOffsets.clear();
    });
  }

  drop(followers: Followers, error: Failure): void {
    const attached = this.#attached.get(followers);
    if (attached === undefined) return;
    this.#forget(followers);
    this.#refuse(attached, error);
  }

  #followersOf(ref: PartitionRef): Followers | null {
    return leaderReplicaOf(this.#options.partitions.get(ref))?.followers ?? null;
  }

  #attach(followers: Followers | null, request: ReplicaPosition): void {
    const key = partitionKey(request);
    this.#earlyAttaches.delete(key);
    this.#detach(followers);
    if (followers === null) {
      if (this.#earlyAttaches.size < partitionsPerReaderMax) this.#earlyAttaches.set(key, request);
      else this.#responses.push(attachPush(request, notLeader));
      return;
    }
    const { attachId, leaderEpoch } = request;
    const seenLogEnd = followers.logEnd;
    const isCold = request.logEnd < seenLogEnd;
    const state = { isQueued: false, isReading: false, isCold, ready: null, seenLogEnd };
    this.#attached.set(followers, { followers, attachId, leaderEpoch, ...state });
    const result = followers.attach(this, this.#positionOf(request, attachId));
    if (result.kind === "attached") return;
    this.#attached.delete(followers);
    const response = attachPush(request, result);
    if (result.kind === "restart") this.#restart(followers, response);
    else this.#responses.push(response);
  }

  /** Sends a "restart" response with the producer snapshot, which covers the deleted batches. */
  #restart(followers: Followers, response: ReplicaPush): void {
    const respond = (push: ReplicaPush): void => {
      this.#responses.push(push);
      this.#flushSoon();
    };
    followers.loadProducerSnapshot().then(
      (producers) => {
        // A message above the transport's limit would break the stream for all of its partitions.
        const isTooLarge = (producers?.content.length ?? 0) > pushedSnapshotBytesMax;
        respond(isTooLarge ? attachPush(response, snapshotTooLarge) : { ...response, producers });
      },
      (error: unknown) => {
        const { message } = asStorageError(error);
        const refusal = failure("KAFKA_STORAGE_ERROR", message);
        respond(attachPush(response, { kind: "refused", failure: refusal }));
      },
    );
  }

  #acknowledge(followers: Followers, reported: ReplicaPosition): void {
    const attached = this.#attached.get(followers);
    if (attached === undefined) return; // The partition was already detached.
    const refusal = followers.acknowledge(this, this.#positionOf(reported, attached.attachId));
    if (refusal !== null) this.drop(followers, refusal);
    else followers.probes.receive(this.followerId, reported.probeId ?? 0);
    this.catchUps.onAcknowledged(followers, reported.durableEnd);
    this.#backlog.window.onAcknowledged(attached, reported.durableEnd);
    // Commits may now be waiting for the follower, in which case it is no longer throttled.
    if (this.catchUps.has(followers) || this.#backlog.isWaiting(attached)) this.#enqueue(attached);
  }

  #positionOf(reported: ReplicaPosition, attachId: number): FollowerPosition {
    const { leaderEpoch, logStart, logEnd, durableEnd, lastEpoch, cleaning } = reported;
    const { followerId: nodeId, brokerEpoch } = this;
    const position = { leaderEpoch, brokerEpoch, attachId, logEnd, durableEnd, lastEpoch };
    return { nodeId, position, logStart, cleaning, now: this.#options.clock.monotonicMs() };
  }

  #refuse(attached: AttachedPartition, error: Failure): void {
    this.#responses.push(attachPush(attachOf(attached), { kind: "refused", failure: error }));
    this.#flushSoon();
  }

  #detach(followers: Followers | null): void {
    const attached = followers === null ? undefined : this.#attached.get(followers);
    if (attached === undefined) return;
    this.#forget(attached.followers);
    attached.followers.detach(this, { brokerEpoch: this.brokerEpoch, attachId: attached.attachId });
  }

  #forget(followers: Followers): void {
    const attached = this.#attached.get(followers);
    if (attached === undefined) return;
    this.#backlog.release(attached);
    this.#backlog.window.remove(attached);
    this.#attached.delete(followers);
    this.catchUps.remove(followers);
  }

  // Building messages.

  #enqueue(attached: AttachedPartition): void {
    if (attached.isReading) return;
    if (!attached.isQueued) this.#queue.push(attached);
    attached.isQueued = true;
    this.#flushSoon();
  }

  #flushSoon(): void {
    this.#catchUpSoon();
    if (this.#isFlushing || this.#isClosed || this.#blockedBy !== null) return;
    if (this.#responses.length === 0 && this.#queue.length === 0) return;
    this.#isFlushing = true;
    this.#options.timers.soon(() => this.#flush());
  }

  #flush(): void {
    this.#isFlushing = false;
    let pushes = 0;
    for (let i = 0; i < pushMessagesPerTickMax && pushes < entriesPerStepMax; i++) {
      if (this.#isClosed || this.#blockedBy !== null) return;
      const message = this.#buildMessage();
      if (message.length === 0) return this.#catchUpSoon();
      pushes += message.length;
      if (!this.#options.stream.push(message)) this.#blockedBy = "live";
    }
    this.#flushSoon(); // Continue in the next tick, after other streams.
  }

  /** Builds the next message: attach responses first, then queued partitions while credit lasts. */
  #buildMessage(): readonly ReplicaPush[] {
    const message: ReplicaPush[] = [];
    let remainingBytes = chunkBytesMax;
    while (remainingBytes > 0) {
      const response = this.#responses.shift();
      if (response === undefined) break;
      message.push(response);
      remainingBytes -= this.#charge(response);
    }
    while (remainingBytes > 0 && this.#creditBytes > 0 && message.length < entriesPerStepMax) {
      const attached = this.#dequeue();
      if (attached === undefined) break;
      // The partition may have been detached or attached again while it was queued.
      if (this.#attached.get(attached.followers) !== attached) continue;
      if (attached.isReading || this.#moveToBackground(attached)) continue;
      const push = this.#next(attached, Math.min(remainingBytes, partitionPushBytesMax));
      if (push === null) continue;
      message.push(push);
      remainingBytes -= this.#charge(push);
    }
    return message;
  }

  #dequeue(): AttachedPartition | undefined {
    const attached = this.#queue.shift();
    if (attached !== undefined) attached.isQueued = false;
    return attached;
  }

  /** Queues the partition for a background push and returns true, if it is catching up. */
  #moveToBackground(attached: AttachedPartition): boolean {
    const isThrottled = this.catchUps.update(attached.followers);
    const isCatchingUp = attached.followers.isCatchingUp(this.followerId);
    if (isCatchingUp && !isThrottled) this.#backlog.add(attached);
    else this.#backlog.release(attached);
    return isCatchingUp;
  }

  #catchUpSoon(): void {
    if (this.#isAwaitingSlice || (!this.#backlog.hasNext && this.catchUps.isEmpty)) return;
    this.#isAwaitingSlice = true;
    backgroundOf(this.#options).enqueue(() => {
      this.#isAwaitingSlice = false;
      this.#catchUp();
    });
  }

  /** Sends background pushes until the time slice ends. Throttled partitions come last. */
  #catchUp(): void {
    do {
      if (this.#isClosed || this.#blockedBy !== null || this.#creditBytes <= 0) return;
      const hasBacklog = this.#backlog.hasNext;
      const message = hasBacklog ? this.#buildBacklogMessage() : this.#buildThrottledMessage();
      if (message.length === 0 && !hasBacklog) return;
      if (message.length > 0 && !this.#options.stream.push(message)) this.#blockedBy = "background";
    } while (!backgroundOf(this.#options).shouldYield());
    this.#catchUpSoon();
  }

  /** Partitions that lack only a few records each, as after a restart, share a message. */
  #buildBacklogMessage(): readonly ReplicaPush[] {
    const message: ReplicaPush[] = [];
    let remainingBytes = Math.min(catchUpChunkBytes, this.#creditBytes);
    for (let i = 0; i < entriesPerStepMax && remainingBytes > 0; i++) {
      const attached = this.#backlog.shift();
      if (attached === undefined) break;
      const push = this.#next(attached, partitionPushBytesMax);
      if (attached.isReading) this.#backlog.reserve(attached);
      if (push === null) continue;
      const end = attached.followers.cursorOf(this.followerId);
      const bytes = this.#charge(push);
      const producedCount = attached.followers.logEnd - attached.seenLogEnd;
      const isUrgent = producedCount > (end - push.baseOffset) / 2;
      attached.seenLogEnd = attached.followers.logEnd;
      if (end > push.baseOffset) this.#backlog.window.onSent(attached, { end, bytes, isUrgent });
      message.push(push);
      remainingBytes -= bytes;
    }
    return message;
  }

  #buildThrottledMessage(): readonly ReplicaPush[] {
    const followers = this.catchUps.next();
    const attached = followers === null ? undefined : this.#attached.get(followers);
    if (attached === undefined || attached.isReading) return [];
    const push = this.#next(attached, this.catchUps.pushBytesMax);
    if (push === null) return [];
    const end = attached.followers.cursorOf(this.followerId);
    this.catchUps.onSent(attached.followers, { end, bytes: this.#charge(push) });
    this.catchUps.update(attached.followers);
    return [push];
  }

  #charge(push: ReplicaPush): number {
    const size = pushSizeBytes(push);
    this.#creditBytes -= size;
    return size;
  }

  /** Returns the partition's next push, or null if it has none or must wait for a disk read. */
  #next(attached: AttachedPartition, bytesMax: number): ReplicaPush | null {
    const { followers } = attached;
    if (this.#reads.parkIfBusy(attached)) return null;
    const wasReady = attached.ready !== null;
    const next = followers.next(this, attached, bytesMax);
    attached.ready = null;
    if (next === null) return null;
    if ("reading" in next) {
      this.#reads.track(attached, next);
      return null;
    }
    if (next.error !== "NONE") {
      this.#forget(followers);
      this.#restart(followers, next);
      return null;
    }
    if (next.recordSets.length > 0 && !wasReady) attached.isCold = false;
    if (followers.hasMoreFor(this)) this.#enqueue(attached);
    return next;
  }
}

const notLeader = {
  kind: "refused",
  failure: failure("NOT_LEADER_OR_FOLLOWER", "This broker is not the leader of the partition"),
} as const;

function attachOf({ followers, leaderEpoch, attachId }: AttachedPartition): AttachKey {
  return { ...followers.ref, leaderEpoch, attachId };
}
