import { type Failure, failure, type FairScheduler, Fifo, type Offset } from "@sordini/base";
import type { AppendOutcome, Effect, Refused, ReplicatedLog } from "@sordini/base/pipeline";
import { iterateBatches } from "@sordini/records";
import type { ReadResult } from "@sordini/storage";
import { coordinatorReplayBytesPerTick } from "../limits.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { ReplicaObserver } from "../replicas/readable-replica.ts";
import { LeadershipCheck, type LeadershipCheckOptions } from "./leadership-check.ts";

export interface CoordinatorLogOptions<Image> extends LeadershipCheckOptions {
  readonly leader: LeaderReplica;
  /** Runs the steps of long work. All shards share it, since they often load at the same time. */
  readonly steps: Pick<FairScheduler<object>, "enqueue">;
  readonly emptyImage: Image;
  /** Applies the encoded batches to `image` and returns the new image. */
  readonly replay: (image: Image, batches: Uint8Array) => Image;
  /** Called before a planned image becomes the committed one in place of a replay of `entry`. */
  readonly onAdopting: (entry: Uint8Array, images: Effect<Image>) => void;
  /** False if this broker has lost its controller session, so it may not know of a new leader. */
  readonly hasControllerSession: () => boolean;
  /** If true, even a reply that writes nothing is sent only after a leadership check. */
  readonly isLinearizable?: boolean;
  /** Called at most once, when everything that earlier leaders may have committed is replayed. */
  readonly onLoaded: () => void;
  /** Called when a read fails. After that, only `onEnded` can be called. */
  readonly onUnreadable: (reason: Failure) => void;
  /** Called repeatedly while this broker is cut off from the cluster and cannot commit. */
  readonly onCutOff: () => void;
  /** Called when this broker stops leading the partition. */
  readonly onEnded: () => void;
}

interface Uncommitted<Image> {
  readonly entry: Uint8Array;
  readonly start: Offset;
  readonly end: Offset;
  readonly effect: Effect<Image>;
  readonly done: (end: AppendOutcome) => void;
}

/**
 * A partition of an internal topic that this broker leads, as the log of a `CommandPipeline`. The
 * committed image is what a replay of the partition gives. When an append commits that was planned
 * on the committed image, the plan has already computed the next image. All other records are read
 * and replayed: those of earlier leaders, of clients, and of appends that were in doubt.
 */
export class CoordinatorLog<Image> implements ReplicatedLog<Image>, ReplicaObserver {
  readonly #options: CoordinatorLogOptions<Image>;
  readonly #leader: LeaderReplica;
  readonly #leadership: LeadershipCheck;
  #image: Image;
  /** All records below this offset are in the image. */
  #replayedEnd: Offset;
  /** The log end when this leadership began. Some records below it may not have committed yet. */
  readonly #inheritedEnd: Offset;
  readonly #uncommitted = new Fifo<Uncommitted<Image>>();
  /** The end of the last append that was reported as in doubt. It may still commit. */
  #inDoubtEnd: Offset = 0;
  /** The end of the last append. Records beyond it and `#replayedEnd` come from a client. */
  #appendedEnd: Offset = 0;
  #isLoaded = false;
  /** Whether a read is in flight or scheduled. */
  #isReading = false;
  #isStopped = false;

  constructor(options: CoordinatorLogOptions<Image>) {
    this.#options = options;
    this.#leader = options.leader;
    this.#leadership = new LeadershipCheck(options.leader, options);
    this.#image = options.emptyImage;
    this.#replayedEnd = this.#leader.localStart;
    this.#inheritedEnd = this.#leader.logEnd;
  }

  /** Starts loading. `onLoaded` may be called before this returns. */
  start(): void {
    this.#leader.observe(this);
    this.#replayCommitted();
  }

  /** Stops replaying, and reports all uncommitted appends as in doubt. */
  stop(): void {
    this.#isStopped = true;
    this.#leader.unobserve(this);
    this.#leadership.stop();
    this.#failUncommitted();
  }

  get isLoading(): boolean {
    return !this.#isLoaded && !this.#isStopped;
  }

  /** True while a failed append may still commit. */
  get #isInDoubt(): boolean {
    return !this.#isStopped && this.#replayedEnd < this.#inDoubtEnd;
  }

  committed(): Image {
    return this.#image;
  }

  append(entry: Uint8Array, done: (end: AppendOutcome) => void, effect: Effect<Image>): void {
    if (this.#isStopped) return done(notLeading);
    if (this.#leader.checkAppendable(-1) !== null) return done(busy);
    // Clients may write to `_schemas`. A plan that has not seen their records must not follow them.
    if (this.#leader.logEnd > Math.max(this.#replayedEnd, this.#appendedEnd)) return done(busy);
    const start = this.#leader.logEnd;
    const end = this.#leader.append(entry, [...iterateBatches(entry)]);
    this.#appendedEnd = end;
    this.#uncommitted.push({ entry, start, end, effect, done });
  }

  /**
   * Refuses every command while an append is in doubt, because the next coordinator may load that
   * append. A member that got its older assignment from this one would never be sent the newer one.
   */
  confirm(): Promise<Refused | null> {
    return this.#isInDoubt ? Promise.resolve(busy) : this.confirmRead();
  }

  /**
   * Unless `isLinearizable` is set, a command that changes nothing needs no round trip while the
   * controller session is up, since a heartbeat that a deposed coordinator accepts does no harm.
   */
  async confirmRead(): Promise<Refused | null> {
    if (this.#isStopped) return notLeading;
    const { isLinearizable = false, hasControllerSession } = this.#options;
    return isLinearizable || !hasControllerSession() ? this.confirmLeadership() : null;
  }

  /** Resolves to null once the image holds every commit that was acknowledged before this call. */
  async confirmLeadership(): Promise<Refused | null> {
    const isLeader = !this.#isStopped && (await this.#leadership.confirm());
    return isLeader && !this.#isStopped ? null : notLeading;
  }

  onEpochStarted(): void {
    this.#replayCommitted();
  }

  onCommitted(): void {
    this.#replayCommitted();
  }

  onAppendsStopped(): void {
    this.#failUncommitted();
  }

  onCutOff(): void {
    this.#options.onCutOff();
  }

  onEnded(): void {
    this.stop();
    this.#options.onEnded();
  }

  #failUncommitted(): void {
    for (const { end, done } of this.#uncommitted.drain()) {
      this.#inDoubtEnd = end;
      done({ outcome: "inDoubt", leaderId: null });
    }
  }

  /** Replays up to the high watermark, a limited number of bytes in each event-loop tick. */
  #replayCommitted(): void {
    if (this.#isReading || this.#isStopped) return;
    const end = this.#leader.highWatermark;
    this.#adoptPlans(end);
    if (this.#replayedEnd >= end) return this.#reportProgress();
    try {
      const request = { offset: this.#replayedEnd, bytesMax: coordinatorReplayBytesPerTick, end };
      const read = this.#leader.read(request);
      if (!(read instanceof Promise)) {
        if (this.#apply(read, end)) this.#inNextStep(() => this.#replayCommitted());
        return;
      }
      this.#isReading = true;
      void read.then(
        // After a restart, the reads of all 50 shards can complete in the same tick.
        (result) =>
          this.#inNextStep(() => {
            if (this.#apply(result, end)) this.#replayCommitted();
          }),
        (error: unknown) => this.#onReadError(error),
      );
    } catch (error) {
      this.#onReadError(error);
    }
  }

  /** Takes the planned image of each append below `end` that directly follows the image. */
  #adoptPlans(end: Offset): void {
    for (let head = this.#uncommitted.first; head !== undefined; head = this.#uncommitted.first) {
      const { before, after } = head.effect;
      if (head.end > end || head.start !== this.#replayedEnd || before !== this.#image) return;
      this.#options.onAdopting(head.entry, { before: this.#image, after });
      this.#image = after;
      this.#replayedEnd = head.end;
      this.#reportProgress();
    }
  }

  /** Returns true if more committed records remain. */
  #apply({ recordSets, nextOffset }: ReadResult, end: Offset): boolean {
    try {
      for (const batches of recordSets) this.#image = this.#options.replay(this.#image, batches);
    } catch (error) {
      this.#onReadError(error);
      return false;
    }
    // If `end` lies in a gap left by compaction, the read is empty until the next commit.
    const seenEnd = nextOffset > this.#replayedEnd ? nextOffset : end;
    this.#replayedEnd = nextOffset;
    this.#reportProgress();
    return seenEnd < this.#leader.highWatermark;
  }

  #inNextStep(step: () => void): void {
    this.#isReading = true;
    this.#options.steps.enqueue(this, () => {
      this.#isReading = false;
      if (!this.#isStopped) step();
    });
  }

  #reportProgress(): void {
    if (!this.#isLoaded && this.#replayedEnd >= this.#inheritedEnd) {
      this.#isLoaded = true;
      this.#options.onLoaded();
    }
    for (;;) {
      const head = this.#uncommitted.first;
      if (head === undefined || head.end > this.#replayedEnd) return;
      this.#uncommitted.shift();
      head.done({ outcome: "committed" });
    }
  }

  #onReadError(error: unknown): void {
    // This must come first, because it rethrows a failed assertion even after the log has stopped.
    const { message } = this.#leader.toReadError(error);
    if (this.#isStopped) return;
    this.#isStopped = true;
    this.#failUncommitted();
    this.#options.onUnreadable(failure("COORDINATOR_NOT_AVAILABLE", message));
  }
}

const notLeading: Refused = { outcome: "refused", reason: "notLeading", leaderId: null };
const busy: Refused = { outcome: "refused", reason: "busy", leaderId: null };
