import { type Failure, failure, Fifo, type Offset, type Timers } from "@sordini/base";
import {
  type CoordinatorRecord,
  decodeRecord,
  emptyImage,
  type Image,
  replayAll,
} from "@sordini/coordinators";
import type { AppendEnd, Refused, ReplicatedLog } from "@sordini/pipeline";
import { iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import type { ReadResult } from "@sordini/storage";
import { groupLogBytesPerTurn } from "../limits.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { ReplicaObserver } from "../replicas/readable-replica.ts";
import { LeadershipCheck, type LeadershipCheckOptions } from "./leadership-check.ts";

export interface GroupLogOptions extends LeadershipCheckOptions {
  readonly led: LeaderReplica;
  readonly timers: Timers;
  /**
   * False: this broker has lost the controllers, and another one may lead without its knowing.
   */
  readonly isInTouch: () => boolean;
  /** All that earlier leaders may have committed is replayed. Called once at most. */
  readonly onLoaded: () => void;
  /** It cannot be read to its end, for now or for good. Only its end follows. */
  readonly onUnreadable: (why: Failure) => void;
  /** Another broker leads the partition. Nothing follows. */
  readonly onEnded: () => void;
}

interface Uncommitted {
  readonly end: Offset;
  readonly done: (end: AppendEnd) => void;
}

/**
 * A partition of `__consumer_offsets` that this broker leads, as the log of a pipeline. It follows
 * itself: what has committed is read from the partition and replayed, whether an earlier leader
 * wrote it or this one. So to load is to follow for the first time, and what a coordinator believes
 * is always what the next one will.
 */
export class GroupLog implements ReplicatedLog<Image>, ReplicaObserver {
  readonly #options: GroupLogOptions;
  readonly #led: LeaderReplica;
  #image: Image = emptyImage;
  /** All below it is in the image. */
  #position: Offset;
  /** Where the partition ended when this leadership began; some of it may have yet to commit. */
  readonly #inheritedEnd: Offset;
  readonly #uncommitted = new Fifo<Uncommitted>();
  #isLoaded = false;
  /** A read is under way, or has to wait for its turn. */
  #isBusy = false;
  #isOver = false;
  readonly #leadership: LeadershipCheck;

  constructor(options: GroupLogOptions) {
    this.#options = options;
    this.#led = options.led;
    this.#leadership = new LeadershipCheck(options.led, options);
    this.#position = this.#led.logStart;
    this.#inheritedEnd = this.#led.logEnd;
  }

  start(): void {
    this.#led.observe(this);
    this.#follow();
  }

  /** Nothing is heard of it any more. */
  stop(): void {
    this.#isOver = true;
    this.#led.unobserve(this);
    this.#leadership.stop();
    this.#fail();
  }

  committed(): Image {
    return this.#image;
  }

  append(entry: Uint8Array, done: (end: AppendEnd) => void): void {
    if (this.#isOver) return done(notLeading);
    if (this.#led.checkAppendable(-1) !== null) return done(busy);
    const end = this.#led.append(entry, [...iterateBatches(entry)]);
    this.#uncommitted.push({ end, done });
  }

  /**
   * A command that changes nothing needs no round trip while the controller session is up, since a
   * heartbeat that a deposed coordinator accepts does no harm.
   */
  async confirm(): Promise<Refused | null> {
    if (this.#isOver) return notLeading;
    return this.#options.isInTouch() ? null : this.confirmLeadership();
  }

  /** Resolves to null once the image holds every commit that was acknowledged before this call. */
  async confirmLeadership(): Promise<Refused | null> {
    const isLeader = !this.#isOver && (await this.#leadership.confirm());
    return isLeader && !this.#isOver ? null : notLeading;
  }

  onEpochStarted(): void {
    this.#follow();
  }

  onCommitted(): void {
    this.#follow();
  }

  onAppendsStopped(): void {
    this.#fail();
  }

  onEnded(): void {
    this.stop();
    this.#options.onEnded();
  }

  #fail(): void {
    for (const { done } of this.#uncommitted.drain()) done({ outcome: "inDoubt", leaderId: null });
  }

  /** Replays what has committed, some in each turn of the event loop. */
  #follow(): void {
    if (this.#isBusy || this.#isOver) return;
    const end = this.#led.highWatermark;
    if (this.#position >= end) return this.#settle();
    try {
      const request = { offset: this.#position, bytesMax: groupLogBytesPerTurn, end };
      const read = this.#led.read(request);
      if (!(read instanceof Promise)) return this.#take(read, end);
      this.#isBusy = true;
      void read.then(
        (result) => {
          this.#isBusy = false;
          if (!this.#isOver) this.#take(result, end);
        },
        (error: unknown) => this.#unreadable(error),
      );
    } catch (error) {
      this.#unreadable(error);
    }
  }

  #take({ runs, nextOffset }: ReadResult, end: Offset): void {
    try {
      for (const run of runs) this.#image = replayAll(this.#image, recordsOf(run));
    } catch (error) {
      return this.#unreadable(error);
    }
    // In a cleaner's hole no batch begins below `end`: only another commit brings one.
    const seenEnd = nextOffset > this.#position ? nextOffset : end;
    this.#position = nextOffset;
    this.#settle();
    if (seenEnd >= this.#led.highWatermark) return;
    this.#isBusy = true;
    this.#options.timers.soon(() => {
      this.#isBusy = false;
      this.#follow();
    });
  }

  #settle(): void {
    if (!this.#isLoaded && this.#position >= this.#inheritedEnd) {
      this.#isLoaded = true;
      this.#options.onLoaded();
    }
    for (;;) {
      const head = this.#uncommitted.first;
      if (head === undefined || head.end > this.#position) return;
      this.#uncommitted.shift();
      head.done({ outcome: "committed" });
    }
  }

  #unreadable(error: unknown): void {
    const { message } = this.#led.toReadError(error); // first: it throws a broken invariant
    if (this.#isOver) return;
    this.#isOver = true;
    this.#fail();
    this.#options.onUnreadable(failure("COORDINATOR_NOT_AVAILABLE", message));
  }
}

function* recordsOf(run: Uint8Array): Generator<CoordinatorRecord> {
  for (const batch of iterateBatches(run)) {
    if (batch.header.isControl) continue;
    for (const { key, value } of iterateRecords(recordBytesOf(run, batch), batch.header)) {
      if (key !== null) yield decodeRecord({ key, value });
    }
  }
}

const notLeading: Refused = { outcome: "refused", reason: "notLeading", leaderId: null };
const busy: Refused = { outcome: "refused", reason: "busy", leaderId: null };
