import {
  type Clock,
  type Failure,
  failure,
  isFailure,
  type NodeId,
  type Offset,
} from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import {
  advanceTombstoneBounds,
  attachFollower,
  type Attachment,
  type AttachResult,
  type CleaningProgress,
  followerDetached,
  type FollowerPosition,
  followerPosition,
  type FollowerProgress,
  type Leader,
  type LeaderOutput,
  makePush,
  needsPush,
  overtakenByLogStart,
  progressOf,
} from "@sordini/replication";
import type { LogSnapshot, PartitionLog, ReadResult } from "@sordini/storage";
import type { ReplicaPush } from "../replication-stream.ts";
import { attachPush } from "./attach-responses.ts";
import { LeadershipProbes } from "./leadership-probes.ts";

/** The leader's end of a replication stream, which brings what is new here to one follower. */
export interface PushSender {
  readonly followerId: NodeId;
  /** There are records to push. */
  onNewRecords(followers: Followers): void;
  /** Only the high watermark or the log start is news: that can wait for the next records. */
  onNewOffsets(followers: Followers): void;
  /** The partition is not led here any more, or in another epoch: the follower attaches anew. */
  drop(followers: Followers, why: Failure): void;
}

/** One attach of a follower, as far as its next push depends on it. */
export interface Feed {
  readonly attachId: number;
  /** What had to come from a disk, and is there now. */
  readonly ready: ReadResult | null;
}

/** The next records must come from a disk first. */
export interface DiskRead {
  readonly baseOffset: Offset;
  readonly reading: Promise<ReadResult>;
}

/** The leadership that they follow. */
export interface Leadership {
  readonly ref: PartitionRef;
  readonly name: string;
  readonly state: Leader;
  /** Carries out what a transition of the state asked for. */
  applyOutput(output: LeaderOutput): void;
}

/** The followers of one partition that this broker leads, each fed by the sender of its stream. */
export class Followers {
  readonly probes = new LeadershipProbes();
  readonly #led: Leadership;
  readonly #log: PartitionLog;
  readonly #clock: Clock;
  /** Of those that are attached. */
  readonly #senders = new Set<PushSender>();

  constructor(
    led: Leadership,
    { log, clock }: { readonly log: PartitionLog; readonly clock: Clock },
  ) {
    this.#led = led;
    this.#log = log;
    this.#clock = clock;
  }

  get ref(): PartitionRef {
    return this.#led.ref;
  }

  get name(): string {
    return this.#led.name;
  }

  get logEnd(): Offset {
    return this.#log.logEnd;
  }

  // What senders ask.

  /** From now on the sender hears what is new; unless the result says that its log does not fit. */
  attach(sender: PushSender, reported: FollowerPosition): AttachResult {
    if (!this.#log.online) return notInService;
    const { response: answer, output } = attachFollower(this.#led.state, {
      ...reported,
      log: this.#log,
    });
    if (answer.result.kind === "attached") {
      this.#senders.add(sender);
      sender.onNewRecords(this); // the first push, empty or not, says that it is attached
    }
    this.#led.applyOutput(output);
    return answer.result;
  }

  /** A follower has so much, durably. A failure: it must attach anew. */
  acknowledge(sender: PushSender, reported: FollowerPosition): Failure | null {
    const output = followerPosition(this.#led.state, reported);
    if (isFailure<LeaderOutput>(output)) {
      this.#senders.delete(sender);
      return output;
    }
    this.#led.applyOutput(output);
    return null;
  }

  /** What the follower has stays true; it is told of nothing any more. */
  detach(sender: PushSender, { brokerEpoch, attachId }: Attachment): void {
    this.#senders.delete(sender);
    const { followerId: nodeId } = sender;
    const now = this.#clock.monotonicMs();
    followerDetached(this.#led.state, { nodeId, brokerEpoch, attachId, now });
  }

  /** True while there are records that were not pushed to the follower. */
  hasMoreFor({ followerId }: PushSender): boolean {
    const { state } = this.#led;
    const follower = progressOf(state, followerId);
    return follower !== undefined && follower.cursor < state.logEnd;
  }

  /**
   * The next push for a follower, with records of about `bytesMax`; null when it lacks nothing. One
   * with an error ends the attach: the log start has passed the follower.
   */
  next(sender: PushSender, feed: Feed, bytesMax: number): ReplicaPush | DiskRead | null {
    const { state } = this.#led;
    const follower = progressOf(state, sender.followerId);
    if (follower === undefined) return null;
    const needsProbe = follower.attached && this.probes.isUnsent(follower.nodeId);
    if (!needsProbe && !needsPush(state, follower)) return null;
    const overtaken = overtakenByLogStart(state, follower);
    if (overtaken !== null) {
      this.#senders.delete(sender);
      const { leaderEpoch, attachId, result } = overtaken;
      return attachPush({ ...this.ref, leaderEpoch, attachId }, result);
    }
    const baseOffset = follower.cursor;
    const read = feed.ready ?? this.#read(baseOffset, bytesMax);
    if (read instanceof Promise) return { baseOffset, reading: read };
    return this.#push(follower, feed.attachId, read);
  }

  /** Who wrote what is deleted, for a follower that starts anew; null: nobody, or nothing is. */
  loadProducerSnapshot(): Promise<LogSnapshot | null> {
    return this.#log.logStart > 0 ? this.#log.loadSnapshot() : Promise.resolve(null);
  }

  #read(offset: Offset, bytesMax: number): ReadResult | Promise<ReadResult> {
    const end = this.#led.state.logEnd;
    if (offset === end) return { runs: [], sizeBytes: 0, nextOffset: offset };
    return this.#log.read({ offset, bytesMax, end });
  }

  #push(
    follower: FollowerProgress,
    attachId: number,
    { runs, nextOffset }: ReadResult,
  ): ReplicaPush | null {
    const baseOffset = follower.cursor;
    const push = makePush(this.#led.state, follower, { attachId, baseOffset, nextOffset });
    if (push === null) return null;
    const { topicId, partition } = this.ref;
    const { leaderEpoch, highWatermark, logStart, tombstoneBounds } = push;
    return {
      topicId,
      partition,
      leaderEpoch,
      attachId,
      error: "NONE",
      highWatermark,
      logStart,
      tombstoneBounds,
      diverging: null,
      baseOffset,
      producers: null,
      probeId: this.probes.send(follower.nodeId),
      runs,
    };
  }

  // What the leadership tells.

  /** The log has grown, or its start or the high watermark moved. */
  onLeaderChanged(): void {
    for (const sender of this.#senders) {
      if (this.hasMoreFor(sender)) sender.onNewRecords(this);
      else sender.onNewOffsets(this);
    }
  }

  /** Sends a leadership probe to every attached follower in this tick, and returns its id. */
  probe(): number {
    for (const sender of this.#senders) sender.onNewRecords(this);
    return this.probes.start();
  }

  /** Recomputes the tombstone bounds with the leader's `own` progress, and sends new ones. */
  advanceTombstoneBounds(own: CleaningProgress): void {
    if (advanceTombstoneBounds(this.#led.state, own)) this.onLeaderChanged();
  }

  /** The epoch is over: all attach anew, here or elsewhere. */
  drop(why: Failure): void {
    for (const sender of this.#senders) sender.drop(this, why);
    this.#senders.clear();
  }
}

const notInService: AttachResult = {
  kind: "refused",
  failure: failure("NOT_LEADER_OR_FOLLOWER", "the leader's log is out of service"),
};
