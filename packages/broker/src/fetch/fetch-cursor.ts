import type { PartitionRef } from "@sordini/metadata";
import { assert, type Failure, isFailure, partitionKey } from "@sordini/base";
import type {
  CursorResult,
  FetchCursor,
  FetchedPartition,
  FetchPartition,
  FetchRound,
  Isolation,
  PartitionFailure,
} from "../api.ts";
import type { CallerBudget } from "../callers/caller-budget.ts";
import { Deadline, type DeadlineWheel } from "../callers/deadlines.ts";
import {
  type FetchReader,
  type Look,
  notYetKnown,
  readableEnd,
  type ReaderPlace,
} from "./fetch-reader.ts";
import {
  fetchBytesMax,
  fetchReadShare,
  fetchReadsMax,
  fetchStarvedBytes,
  fetchWaitMsMax,
} from "../limits.ts";
import type { LeaderWaits } from "../replicas/leader-waits.ts";
import type { Readable, ReplicaObserver } from "../replicas/readable.ts";

/** What the cursors of one broker share. */
export interface CursorHost {
  readonly reader: FetchReader;
  readonly wheel: DeadlineWheel;
  readonly waits: Pick<LeaderWaits, "mustWait" | "wait">;
  /** Bytes that were read and have not left yet. */
  readonly bytes: CallerBudget;
  /** Partitions that some cursor reads. */
  readonly places: CallerBudget;
  /** Calls `look` of the cursor in one of the next turns. */
  lookSoon(cursor: Looking): void;
  closed(caller: string): void;
}

/** A cursor as its host sees it. */
export interface Looking {
  isScheduled: boolean;
  look(allowance: TurnAllowance): void;
}

/** What is left for cursors in one turn of the event loop. */
export interface TurnAllowance {
  looks: number;
  bytes: number;
}

/**
 * The fetches of one reader, a consume stream or a Kafka fetch session. It keeps its partitions
 * from round to round and is told which of them have news, so that a wake-up, an assignment and an
 * answer cost what changed, however many partitions there are. What was read and is not yet enough
 * is kept, not read again. Looking is done in turns: a cursor of 10,000 partitions holds up nobody.
 */
export class Cursor<P extends FetchPartition> implements FetchCursor<P>, Looking {
  readonly caller: string;
  readonly #from: ReaderPlace;
  readonly #host: CursorHost;
  readonly #places = new Map<string, Place<P>>();
  /** May have something to read, in the order of their turn: who was served goes to the back. */
  readonly #dirty = new Set<Place<P>>();
  /** Of which the replica here does not know yet what there is. */
  readonly #unknown = new Set<Place<P>>();
  /** Have given this round all that was asked of them, and have more. */
  readonly #later = new Set<Place<P>>();
  /** What the next answer consists of. */
  readonly #touched = new Set<Place<P>>();
  #round: Round<P> | null = null;
  readonly #deadline = new RoundDeadline(() => this.#timeIsOver());
  /** Bytes of what was read for the next answer, and of what is being read. */
  #readBytes = 0;
  #pendingBytes = 0;
  #pendingReads = 0;
  /** Bytes of answers that their receiver still holds. */
  #answeredBytes = 0;
  #isWaitingForRoom = false;
  isScheduled = false;
  isOpen = true;

  constructor(caller: string, from: ReaderPlace, host: CursorHost) {
    this.caller = caller;
    this.#from = from;
    this.#host = host;
  }

  get size(): number {
    return this.#places.size;
  }

  get hasRoom(): boolean {
    return this.#host.places.hasRoom(this.caller);
  }

  assign(asked: P): void {
    assert(this.isOpen, "a closed cursor is given no partition");
    const key = partitionKey(asked.topicId, asked.partition);
    const before = this.#places.get(key);
    if (before !== undefined) this.#drop(before);
    else this.#host.places.take(this.caller, 1);
    const place = new Place(asked, (told) => this.#mark(told));
    this.#places.set(key, place);
    this.#mark(place);
  }

  forget({ topicId, partition }: PartitionRef): void {
    const key = partitionKey(topicId, partition);
    const place = this.#places.get(key);
    if (place === undefined) return;
    this.#drop(place);
    this.#places.delete(key);
    this.#host.places.release(this.caller, 1);
  }

  standing(asked: P): FetchedPartition | PartitionFailure {
    return this.#host.reader.standing(asked, this.#from);
  }

  next(request: FetchRound, done: (results: readonly CursorResult<P>[]) => void): void {
    assert(this.#round === null, "a cursor has one round at a time");
    assert(this.isOpen, "a closed cursor is asked for nothing");
    const bytesMax = Math.max(1, Math.min(request.bytesMax, fetchBytesMax));
    const bytesMin = Math.max(1, Math.min(request.minBytes, bytesMax));
    const { isolation } = request;
    const state = { isDue: false, isReady: false, isRead: false };
    this.#round = { bytesMax, bytesMin, isolation, done, ...state };
    if (request.maxWaitMs <= 0) this.#timeIsOver();
    else this.#host.wheel.add(this.#deadline, Math.min(request.maxWaitMs, fetchWaitMsMax));
    if (this.#dirty.size > 0) this.#host.lookSoon(this);
  }

  sent(bytes: number): void {
    if (!this.isOpen) return; // all of it was given back then
    assert(bytes <= this.#answeredBytes, "no more is sent than was answered");
    this.#answeredBytes -= bytes;
    this.#host.bytes.release(this.caller, bytes);
  }

  close(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.#round = null;
    this.#host.wheel.remove(this.#deadline);
    for (const place of this.#places.values()) place.forget();
    this.#host.places.release(this.caller, this.#places.size);
    this.#host.bytes.release(this.caller, this.#readBytes + this.#answeredBytes);
    this.#host.closed(this.caller);
  }

  /** Looks at what has news, as far as the turn allows, and answers when there is enough. */
  look(allowance: TurnAllowance): void {
    const round = this.#round;
    if (round === null) return;
    while (this.#mayLook(round)) {
      if (allowance.looks <= 0 || allowance.bytes <= 0) {
        this.#host.lookSoon(this);
        return;
      }
      const bytesBefore = this.#readBytes + this.#pendingBytes;
      this.#lookAtNext(round);
      allowance.looks -= 1;
      allowance.bytes -= this.#readBytes + this.#pendingBytes - bytesBefore;
    }
    if (this.#isEnough(round)) this.#answer(round);
  }

  #timeIsOver(): void {
    if (this.#round === null) return;
    this.#round.isDue = true;
    for (const place of this.#unknown) this.#dirty.add(place);
    this.#host.lookSoon(this);
  }

  #mayLook({ bytesMax, isRead }: Round<P>): boolean {
    if (this.#dirty.size === 0 || this.#pendingReads >= fetchReadsMax) return false;
    const full = isRead ? bytesMax * fetchReadShare : bytesMax;
    if (this.#readBytes + this.#pendingBytes >= full) return false;
    if (this.#host.bytes.hasRoom(this.caller)) return true;
    this.#waitForRoom();
    return false;
  }

  /** Other answers to the same caller have not left yet, and will not be added to. */
  #waitForRoom(): void {
    if (this.#isWaitingForRoom) return;
    this.#isWaitingForRoom = true;
    this.#host.bytes.onceRoom(this.caller, () => {
      this.#isWaitingForRoom = false;
      if (this.#round !== null) this.#host.lookSoon(this);
    });
  }

  #isEnough({ bytesMin, isDue, isReady, isRead }: Round<P>): boolean {
    if (this.#pendingReads > 0) return false;
    return isDue || isReady || isRead || this.#readBytes >= bytesMin;
  }

  #lookAtNext(round: Round<P>): void {
    const [place] = this.#dirty;
    assert(place !== undefined, "there is a partition with news");
    this.#dirty.delete(place);
    this.#unknown.delete(place);
    const left = Math.min(round.bytesMax, this.#fairBytes()) - this.#readBytes - this.#pendingBytes;
    const bytesMax = Math.max(1, Math.min(left, place.asked.bytesMax - place.foundBytes));
    const { reader } = this.#host;
    const { next } = place;
    const replica = reader.find(next, this.#from);
    if (isFailure<Readable>(replica)) {
      if (!this.#awaitLeader(place)) this.#looked(place, replica);
      return;
    }
    place.readFrom(replica);
    const sentOn = place.found === null ? reader.sendOn(replica, next, this.#from) : null;
    const look = sentOn ?? reader.look(replica, next, { bytesMax, isolation: round.isolation });
    if (look instanceof Promise) this.#awaitRead(place, bytesMax, look);
    else this.#looked(place, look);
  }

  /** Waits once for a leader that is not ready yet. The other partitions are read meanwhile. */
  #awaitLeader(place: Place<P>): boolean {
    const { waits } = this.#host;
    if (place.hasAwaitedLeader || !waits.mustWait(place.asked, this.caller)) return false;
    place.hasAwaitedLeader = true;
    waits.wait(place.asked, { caller: this.caller, timeoutMs: fetchWaitMsMax }, () => {
      if (!place.isForgotten) this.#mark(place);
    });
    return true;
  }

  /** While others hold all that may be held, everybody gets on, with little at a time. */
  #fairBytes(): number {
    const { bytes } = this.#host;
    return bytes.taken < bytes.totalMax ? Number.POSITIVE_INFINITY : fetchStarvedBytes;
  }

  #awaitRead(place: Place<P>, bytes: number, read: Promise<FetchedPartition | Failure>): void {
    // Taken before they are there, or a thousand readers would begin to read at once.
    this.#host.bytes.take(this.caller, bytes);
    this.#pendingReads += 1;
    this.#pendingBytes += bytes;
    place.isBeingRead = true;
    void read.then((result) => {
      this.#host.bytes.release(this.caller, bytes);
      this.#pendingReads -= 1;
      this.#pendingBytes -= bytes;
      place.isBeingRead = false;
      place.hadNews ||= place.isOvertaken; // of which nobody else tells
      if (this.#round !== null) this.#round.isRead = true;
      if (!place.isForgotten) this.#looked(place, result);
      if (this.#round !== null) this.#host.lookSoon(this);
    });
  }

  #looked(place: Place<P>, look: Look): void {
    const round = this.#round;
    if (look === notYetKnown) {
      if (round?.isDue !== true) this.#unknown.add(place);
      else this.#failed(place, this.#host.reader.whyNotYetKnown(place.asked));
    } else if ("error" in look) {
      this.#failed(place, look);
    } else {
      this.#found(place, look);
    }
  }

  /** What goes before an error is dropped with it: who asks again elsewhere asks for it, too. */
  #failed(place: Place<P>, failure: PartitionFailure): void {
    this.#giveBack(place);
    place.failure = failure;
    this.#touched.add(place);
    if (this.#round !== null) this.#round.isReady = true;
  }

  #found(place: Place<P>, fetched: FetchedPartition): void {
    const end = readableEnd(fetched, this.#round?.isolation ?? "readUncommitted");
    const isMore = fetched.nextOffset > place.nextOffset && fetched.nextOffset < end;
    const isDirty = isMore || place.hadNews;
    place.hadNews = false;
    const isSentOn = fetched.preferredReplica !== undefined;
    if (isSentOn && this.#round !== null) this.#round.isReady = true;
    if (fetched.sizeBytes > 0 || isSentOn) {
      place.add(fetched);
      this.#touched.add(place);
      this.#readBytes += fetched.sizeBytes;
      this.#host.bytes.take(this.caller, fetched.sizeBytes);
    }
    if (isDirty) this.#mark(place);
  }

  #answer({ done }: Round<P>): void {
    this.#round = null;
    this.#host.wheel.remove(this.#deadline);
    this.#answeredBytes += this.#readBytes;
    this.#readBytes = 0;
    const touched = [...this.#touched];
    this.#touched.clear();
    for (const place of this.#later) this.#dirty.add(place);
    this.#later.clear();
    const results = touched.map((place) => {
      const result = place.takeResult();
      if ("error" in result) this.forget(place.asked);
      return { asked: place.asked, result };
    });
    done(results);
  }

  #mark(place: Place<P>): void {
    if (place.failure !== null) return; // it is forgotten with the answer
    if (place.isBeingRead) {
      place.hadNews = true;
      return;
    }
    // A partition gives its first batch, however little was asked of it (KIP-74).
    if (place.foundBytes >= Math.max(1, place.asked.bytesMax)) {
      this.#later.add(place);
      return;
    }
    this.#dirty.add(place);
    if (this.#round !== null) this.#host.lookSoon(this);
  }

  /** Nothing of the place is answered any more. */
  #drop(place: Place<P>): void {
    place.forget();
    this.#dirty.delete(place);
    this.#unknown.delete(place);
    this.#later.delete(place);
    if (this.#touched.delete(place)) this.#giveBack(place);
  }

  /** What was found of the place since the last answer is not in the next one. */
  #giveBack(place: Place<P>): void {
    this.#readBytes -= place.foundBytes;
    this.#host.bytes.release(this.caller, place.foundBytes);
    place.found = null;
  }
}

interface Round<P extends FetchPartition> {
  readonly bytesMax: number;
  readonly bytesMin: number;
  readonly isolation: Isolation;
  readonly done: (results: readonly CursorResult<P>[]) => void;
  /** The time is over: answer with what there is. */
  isDue: boolean;
  /** There is something that should not wait for more bytes. */
  isReady: boolean;
  /** Something came from a disk: it is there in plenty, and to wait for more would be odd. */
  isRead: boolean;
}

/** One partition of a cursor. */
class Place<P extends FetchPartition> implements ReplicaObserver {
  readonly asked: P;
  readonly #mark: (place: Place<P>) => void;
  /** Who tells of news; null before the first look. */
  #replica: Readable | null = null;
  nextOffset: number;
  found: FetchedPartition | null = null;
  failure: PartitionFailure | null = null;
  isBeingRead = false;
  hadNews = false;
  hasAwaitedLeader = false;
  isForgotten = false;

  constructor(asked: P, mark: (place: Place<P>) => void) {
    this.asked = asked;
    this.nextOffset = asked.offset;
    this.#mark = mark;
  }

  /** What to look for next. The epoch that the reader named is that before its first offset. */
  get next(): FetchPartition {
    const { asked, nextOffset } = this;
    if (nextOffset === asked.offset) return asked;
    return { ...asked, offset: nextOffset, lastEpoch: -1 };
  }

  get foundBytes(): number {
    return this.found?.sizeBytes ?? 0;
  }

  /** What it is to read next has been deleted. */
  get isOvertaken(): boolean {
    return this.nextOffset < (this.#replica?.logStart ?? 0);
  }

  /** Hears of what is new there from now on. */
  readFrom(replica: Readable): void {
    if (replica === this.#replica) return;
    this.#replica?.unobserve(this);
    this.#replica = replica;
    replica.observe(this);
  }

  forget(): void {
    this.isForgotten = true;
    this.#replica?.unobserve(this);
  }

  onBegun(): void {
    this.#mark(this);
  }

  onCommitted(): void {
    this.#mark(this);
  }

  onEnded(): void {
    this.#mark(this);
  }

  add(fetched: FetchedPartition): void {
    const { found } = this;
    this.nextOffset = fetched.nextOffset;
    this.found =
      found === null
        ? fetched
        : {
            ...fetched,
            runs: [...found.runs, ...fetched.runs],
            sizeBytes: found.sizeBytes + fetched.sizeBytes,
          };
  }

  takeResult(): FetchedPartition | PartitionFailure {
    const result = this.failure ?? this.found;
    assert(result !== null, "a touched partition has a result");
    this.found = null;
    this.failure = null;
    return result;
  }
}

class RoundDeadline extends Deadline {
  readonly #callback: () => void;

  constructor(callback: () => void) {
    super();
    this.#callback = callback;
  }

  override onDue(): void {
    this.#callback();
  }
}
