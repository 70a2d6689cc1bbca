import type { PartitionRef } from "@sordini/metadata";
import {
  assert,
  type Budget,
  type Failure,
  type FairScheduler,
  isFailure,
  partitionKey,
} from "@sordini/base";
import type {
  CursorResult,
  FetchCursor,
  FetchedPartition,
  FetchPartition,
  FetchRound,
  Isolation,
  PartitionFailure,
} from "../api.ts";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import {
  bytesPerCost,
  diskReadsMax,
  fetchWaitMsMax,
  oversizedReadsMax,
  coldWaitMs,
  reservedBytes,
} from "../limits.ts";
import { downloading } from "../replicas/cold-log.ts";
import type { LeaderWaits } from "../replicas/leader-waits.ts";
import type { ReadableReplica } from "../replicas/readable-replica.ts";
import { endsInsideAbortedTransaction } from "./aborted-reads.ts";
import { CursorPartition, inRankOrder } from "./cursor-partition.ts";
import {
  type FetchReader,
  type ReadOutcome,
  notYetKnown,
  type PartitionRead,
  readableEnd,
  type ConsumerLocation,
} from "./fetch-reader.ts";
import { type Pass, type Round, RoundDeadline } from "./fetch-round.ts";
import { PartitionList } from "./partition-list.ts";
import { ResponseBuilder } from "./response-builder.ts";

/** The services and budgets that all cursors of one broker share. */
export interface CursorHost {
  readonly reader: FetchReader;
  readonly wheel: DeadlineWheel;
  readonly waits: Pick<LeaderWaits, "mustWait" | "wait">;
  /** Bytes that have been read but not sent yet. */
  readonly bytes: Budget;
  /** Partitions that are assigned to a cursor. */
  readonly assignments: Budget;
  /** The broker's `fetch.max.bytes`. */
  responseBytesMax(): number;
  /** Bounds the partitions and bytes that all cursors process in one event-loop tick. */
  readonly scheduler: FairScheduler;
  closed(cursor: OpenCursor): void;
}

export type OpenCursor = Pick<Cursor<FetchPartition>, "caller" | "recheckPermissions">;

/**
 * Serves the fetches of one fetch session. Replicas notify the cursor
 * of changes, so the cost of a round depends on what changed and not on how much is assigned.
 *
 * Sizes follow KIP-74. Partitions are read in order, each up to the smaller of its own limit and
 * what remains of the response's. Only the first batch of the response may exceed a limit.
 */
export class Cursor<P extends FetchPartition> implements FetchCursor<P> {
  readonly caller: string;
  readonly #location: ConsumerLocation;
  readonly #host: CursorHost;
  readonly #partitions = new Map<string, CursorPartition<P>>();
  /** Partitions that have changed or have unread batches. */
  readonly #pending = new PartitionList<CursorPartition<P>>("pendingIndex");
  /** Partitions whose replica does not know yet what is committed. */
  readonly #unknown = new Set<CursorPartition<P>>();
  readonly #response: ResponseBuilder<P>;
  readonly #deadline = new RoundDeadline(() => this.#onDue());
  #round: Round<P> | null = null;
  /** The isolation level of the latest round. */
  #isolation: Isolation | null = null;
  #nextRank = 0;
  /** The disk reads in progress, and the sum of their limits. */
  #diskReads = 0;
  #diskReadBytes = 0;
  /** Bytes of earlier responses that have not been sent yet. */
  #unsentBytes = 0;
  #isWaitingForMemory = false;
  #isScheduled = false;
  #skipsNextWait = false;
  /** True if a partition was added or the ACLs have changed since `takeUnchecked`. */
  #needsPermissionCheck = false;
  isOpen = true;

  constructor(caller: string, location: ConsumerLocation, host: CursorHost) {
    this.caller = caller;
    this.#location = location;
    this.#host = host;
    this.#response = new ResponseBuilder(host.bytes, caller);
  }

  get size(): number {
    return this.#partitions.size;
  }

  get hasCapacity(): boolean {
    return this.#host.assignments.hasCapacity(this.caller);
  }

  assign(requested: P): void {
    assert(this.isOpen, "a partition was assigned to a closed cursor");
    const key = partitionKey(requested);
    const rank = requested.rank ?? this.#nextRank++;
    let partition = this.#partitions.get(key);
    if (partition === undefined) this.#needsPermissionCheck = true;
    if (this.#round === null && partition?.canMoveTo(requested) === true) {
      partition.moveTo(requested, rank);
      // A consumer that has caught up needs no pass until the replica reports a change.
      if (!partition.hasChanged && this.#host.reader.isAtEnd(requested, this.#location)) return;
    } else {
      // A disk read or a wait for the leader may still refer to the previous object.
      if (partition !== undefined) this.forget(requested);
      partition = new CursorPartition(requested, rank, this.#onChanged);
      this.#partitions.set(key, partition);
      this.#host.assignments.acquire(this.caller, 1);
    }
    this.#onChanged(partition);
  }

  takeUnchecked(): P[] {
    if (!this.#needsPermissionCheck) return [];
    this.#needsPermissionCheck = false;
    return Array.from(this.#partitions.values(), (partition) => partition.requested);
  }

  forget(ref: PartitionRef): void {
    const key = partitionKey(ref);
    const partition = this.#partitions.get(key);
    if (partition === undefined) return;
    partition.remove();
    this.#partitions.delete(key);
    this.#pending.delete(partition);
    this.#unknown.delete(partition);
    this.#response.discard(partition);
    this.#host.assignments.release(this.caller, 1);
  }

  describe(requested: P): FetchedPartition | PartitionFailure {
    return this.#host.reader.describe(requested, this.#location);
  }

  next(request: FetchRound, done: (results: readonly CursorResult<P>[]) => void): void {
    assert(this.#round === null, "a cursor has one round at a time");
    assert(this.isOpen, "a round was started on a closed cursor");
    const { maxWaitMs, isolation, includesEmpty = false } = request;
    const bytesMax = Math.max(0, Math.min(request.bytesMax, this.#host.responseBytesMax()));
    const minBytes = this.#skipsNextWait ? 0 : Math.min(request.minBytes, bytesMax);
    this.#skipsNextWait = false;
    if (isolation !== this.#isolation) {
      // A Kafka fetch session may change its isolation level, and with it what is readable.
      this.#isolation = isolation;
      for (const partition of this.#partitions.values()) this.#onChanged(partition);
    }
    this.#round = {
      bytesMax,
      minBytes,
      maxWaitMs,
      isolation,
      includesEmpty,
      recheckPermissions: request.recheckPermissions,
      onWake: request.onWake,
      done,
      pass: null,
      needsPass: false,
      isDue: false,
      isUrgent: false,
    };
    if (maxWaitMs <= 0 || this.size === 0) this.#onDue();
    else this.#host.wheel.add(this.#deadline, Math.min(maxWaitMs, fetchWaitMsMax));
    if (this.#pending.items.length > 0 || minBytes <= 0) this.#requestPass();
  }

  endWait(): void {
    if (this.#round === null) this.#skipsNextWait = true;
    else this.#round.isUrgent = true;
    this.#requestPass();
  }

  sent(bytes: number): void {
    if (!this.isOpen) return; // `close` has released everything.
    assert(bytes <= this.#unsentBytes, "more bytes were sent than the cursor returned");
    this.#unsentBytes -= bytes;
    this.#host.bytes.release(this.caller, bytes);
  }

  close(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.#round = null;
    this.#host.wheel.remove(this.#deadline);
    for (const partition of this.#partitions.values()) partition.remove();
    this.#host.assignments.release(this.caller, this.#partitions.size);
    this.#partitions.clear(); // A later `forget` must not release anything a second time.
    this.#host.bytes.release(this.caller, this.#response.sizeBytes + this.#unsentBytes);
    this.#host.closed(this);
  }

  /** Ends the wait of the running round if the caller may no longer read one of its partitions. */
  recheckPermissions(): void {
    this.#needsPermissionCheck = true;
    if (this.#round?.recheckPermissions === undefined) return;
    this.#host.scheduler.enqueue(this.caller, () => {
      this.#host.scheduler.charge(1 + this.size);
      if (this.#round?.recheckPermissions?.() === true) this.#onDue();
    });
  }

  #schedulePass(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#host.scheduler.enqueue(this.caller, this.#continuePass);
  }

  /** Continues the current pass, or starts one, until this tick's budget is used up. */
  readonly #continuePass = (): void => {
    this.#isScheduled = false;
    const { scheduler } = this.#host;
    const round = this.#round;
    if (round === null) return;
    const pass = round.pass ?? this.#startPass(round);
    const { stack } = pass;
    for (let partition = stack.at(-1); partition !== undefined; partition = stack.at(-1)) {
      if (this.#dependsOnDiskReads(partition, round)) return;
      if (scheduler.isExhausted) {
        this.#schedulePass();
        return;
      }
      stack.pop();
      const bytesBefore = this.#response.sizeBytes + this.#diskReadBytes;
      if (this.#visit(partition, round)) scheduler.charge(1);
      const bytesRead = this.#response.sizeBytes + this.#diskReadBytes - bytesBefore;
      scheduler.charge(bytesRead / bytesPerCost);
    }
    if (this.#diskReads === 0) this.#endPass(round, pass);
  };

  readonly #onChanged = (partition: CursorPartition<P>): void => {
    partition.hasChanged = true;
    this.#pending.add(partition);
    this.#requestPass();
  };

  #onDue(): void {
    if (this.#round === null) return;
    this.#round.isDue = true;
    for (const partition of this.#unknown) this.#onChanged(partition);
    this.#requestPass();
  }

  #requestPass(): void {
    const round = this.#round;
    if (round === null) return;
    if (round.pass === null && !round.needsPass) round.onWake?.();
    round.needsPass = true;
    this.#schedulePass();
  }

  #startPass(round: Round<P>): Pass<P> {
    const stack = inRankOrder(this.#pending.items).reverse();
    round.needsPass = false;
    round.pass = { stack, isInOrder: this.#response.sizeBytes === 0, oversizedReads: 0 };
    return round.pass;
  }

  #endPass(round: Round<P>, { isInOrder }: Pass<P>): void {
    round.pass = null;
    const isComplete = round.isDue || round.isUrgent || this.#response.reaches(round.minBytes);
    if (!isComplete) {
      if (round.needsPass) this.#schedulePass();
    } else if (!isInOrder && this.#hasReachedLimit(round)) {
      this.#readAgain(round);
    } else if (this.#mustAwaitDownloads(round)) {
      this.#round = { ...round, maxWaitMs: coldWaitMs, minBytes: 1, isDue: false };
      this.#host.wheel.remove(this.#deadline);
      this.#host.wheel.add(this.#deadline, coldWaitMs - Math.max(0, round.maxWaitMs));
      if (round.needsPass) this.#schedulePass();
    } else {
      this.#respond(round);
    }
  }

  /** Returns true if all partitions are downloading, which extends a short wait, as in Kafka. */
  #mustAwaitDownloads({ maxWaitMs, isUrgent }: Round<P>): boolean {
    if (maxWaitMs >= coldWaitMs || isUrgent || this.#response.sizeBytes > 0) return false;
    for (const { isDownloading } of this.#partitions.values()) if (!isDownloading) return false;
    return this.size > 0;
  }

  #hasReachedLimit({ bytesMax }: Round<P>): boolean {
    if (this.#response.chargedBytes > bytesMax) return true;
    return this.#response.partitions.some(
      ({ isLimited, sizeBytes, requested }) => isLimited || sizeBytes > requested.bytesMax,
    );
  }

  /**
   * Discards the collected batches and reads the partitions again in rank order. While a round
   * waits for `minBytes`, it collects batches as they arrive. If they do not all fit, the order of
   * the partitions must decide which ones are returned.
   */
  #readAgain(round: Round<P>): void {
    round.isUrgent = true;
    for (const partition of this.#response.partitions.slice()) {
      if (partition.hasFailed) continue;
      this.#response.discard(partition);
      this.#onChanged(partition);
    }
    this.#requestPass();
  }

  /** Disk reads run concurrently only if the result of one cannot change the limit of the next. */
  #dependsOnDiskReads({ requested, chargedBytes }: CursorPartition<P>, round: Round<P>): boolean {
    if (this.#diskReads === 0) return false;
    if (this.#diskReads >= diskReadsMax || this.#response.sizeBytes === 0) return true;
    if (!this.#host.bytes.hasCapacity(this.caller)) return true;
    return requested.bytesMax - chargedBytes > this.#remainingBytes(round) - this.#diskReadBytes;
  }

  /**
   * Returns how many more bytes the response may hold. When the memory is full, a client whose
   * principal has used its portion still makes progress with small responses.
   */
  #remainingBytes({ bytesMax, pass }: Round<P>): number {
    if (pass !== null && pass.oversizedReads >= oversizedReadsMax) return 0;
    const { bytes } = this.#host;
    const hasMemory = bytes.used < bytes.total || bytes.isWithinPortion(this.caller);
    const limitBytes = hasMemory ? bytesMax : Math.min(bytesMax, reservedBytes);
    return limitBytes - this.#response.chargedBytes;
  }

  /** Checks the partition and reads as much of it as fits. Returns false if it was skipped. */
  #visit(partition: CursorPartition<P>, round: Round<P>): boolean {
    if (partition.isRemoved || partition.hasFailed) return false;
    const limitBytes = Math.min(
      this.#remainingBytes(round),
      partition.requested.bytesMax - partition.chargedBytes,
    );
    const isFirst = this.#response.sizeBytes === 0;
    const mayRead = !partition.isLimited && (isFirst || limitBytes > 0) && this.#hasMemory(round);
    if (!mayRead && !partition.hasChanged) return false;
    partition.hasChanged = false;
    if (this.#unknown.size > 0) this.#unknown.delete(partition);

    const { reader } = this.#host;
    const { next } = partition;
    const replica = reader.find(next, this.#location);
    if (isFailure<ReadableReplica>(replica)) {
      if (!this.#awaitLeader(partition)) this.#onRead(partition, replica, 0);
      return true;
    }
    partition.watch(replica);
    const bytesMax = mayRead ? Math.max(0, limitBytes) : 0;
    const limit = { bytesMax, isStrict: !(mayRead && isFirst), isolation: round.isolation };
    const redirect =
      partition.sizeBytes === 0 ? reader.redirectToFollower(replica, next, this.#location) : null;
    const read = redirect ?? reader.read(replica, next, limit);
    if (read instanceof Promise) this.#awaitDiskRead(partition, read, bytesMax);
    else if (this.#onRead(partition, read, bytesMax)) round.pass?.stack.push(partition);
    return true;
  }

  /** Waits once for a leader that is not ready yet. The other partitions are read meanwhile. */
  #awaitLeader(partition: CursorPartition<P>): boolean {
    const { waits } = this.#host;
    if (partition.hasAwaitedLeader || !waits.mustWait(partition.requested, this.caller)) {
      return false;
    }
    partition.hasAwaitedLeader = true;
    this.#pending.delete(partition);
    waits.wait(partition.requested, { caller: this.caller, timeoutMs: fetchWaitMsMax }, () => {
      if (!partition.isRemoved) this.#onChanged(partition);
    });
    return true;
  }

  /**
   * Returns false if the client holds too many unsent bytes. The round then responds with what it
   * has read so far, or waits for memory if it has read nothing.
   */
  #hasMemory(round: Round<P>): boolean {
    if (this.#host.bytes.hasCapacity(this.caller)) return true;
    if (this.#response.sizeBytes > 0) {
      round.isUrgent = true;
    } else if (!this.#isWaitingForMemory) {
      this.#isWaitingForMemory = true;
      this.#host.bytes.onceAvailable(this.caller, () => {
        this.#isWaitingForMemory = false;
        this.#requestPass();
      });
    }
    return false;
  }

  #awaitDiskRead(
    partition: CursorPartition<P>,
    reading: Promise<PartitionRead | Failure>,
    limitBytes: number,
  ): void {
    // The memory is reserved in advance, or a thousand cursors could start to read at once.
    this.#host.bytes.acquire(this.caller, limitBytes);
    this.#diskReads += 1;
    this.#diskReadBytes += limitBytes;
    void reading.then((read) => {
      this.#host.bytes.release(this.caller, limitBytes);
      this.#diskReads -= 1;
      this.#diskReadBytes -= limitBytes;
      const round = this.#round;
      const canReadMore = !partition.isRemoved && this.#onRead(partition, read, limitBytes);
      // Many small segments on a slow disk must not delay the response beyond `maxWaitMs`.
      if (canReadMore && round?.isDue === false) round.pass?.stack.push(partition);
      if (round !== null) this.#schedulePass();
    });
  }

  /**
   * Adds the result of a read to the response. Returns true if the partition should be read again,
   * because a read can stop early at the end of a segment or buffer.
   */
  #onRead(partition: CursorPartition<P>, read: ReadOutcome, limitBytes: number): boolean {
    const round = this.#round;
    assert(round !== null && round.pass !== null, "a read must complete during its pass");
    partition.isDownloading = read === downloading;
    if (read === downloading) {
      this.#pending.delete(partition);
      return false;
    }
    if (read !== notYetKnown && "error" in read && read.error === "OFFSET_NOT_AVAILABLE") {
      // The batches before an unreadable object are still delivered. The error does not end the
      // wait, because clients retry it without a pause.
      if (partition.sizeBytes > 0) partition.isLimited = true;
      else this.#response.fail(partition, read);
      return false;
    }
    if (read === notYetKnown && !round.isDue) {
      this.#pending.delete(partition);
      this.#unknown.add(partition);
      return false;
    }
    if (read === notYetKnown || "error" in read) {
      const failure =
        read === notYetKnown
          ? this.#host.reader.offsetNotAvailableError(partition.requested)
          : read;
      this.#response.fail(partition, failure);
      round.isUrgent = true;
      return false;
    }
    // If the next batch exceeds the response's limit rather than the partition's, waiting for more
    // data cannot help.
    const partitionLimitBytes = partition.requested.bytesMax - partition.chargedBytes;
    if (read.isLimited === true && limitBytes < partitionLimitBytes) {
      round.isUrgent = true;
      round.pass.oversizedReads += 1;
    }
    this.#response.add(partition, read, limitBytes);
    if (endsInsideAbortedTransaction(read)) {
      partition.isLimited = true;
      round.isUrgent = true;
    }
    const isRedirected = read.preferredReplica !== undefined;
    if (isRedirected) round.isUrgent = true;
    const hasMore = !isRedirected && read.nextOffset < readableEnd(read, round.isolation);
    if (!hasMore && !partition.hasChanged) this.#pending.delete(partition);
    return hasMore && read.sizeBytes > 0 && !partition.isLimited;
  }

  #respond({ done, includesEmpty }: Round<P>): void {
    this.#round = null;
    this.#host.wheel.remove(this.#deadline);
    const results: CursorResult<P>[] = [];
    for (const partition of inRankOrder(this.#response.partitions)) {
      const { requested, result, sizeBytes } = partition;
      assert(result !== null, "every partition of a response has a result");
      const isEmpty = sizeBytes === 0 && !("error" in result || "preferredReplica" in result);
      if (includesEmpty || !isEmpty) results.push({ requested, result });
      // A partition that was served goes to the back, so that it cannot starve the others.
      if (sizeBytes > 0) partition.rank = requested.rank ?? this.#nextRank++;
    }
    this.#unsentBytes += this.#response.sizeBytes;
    this.#response.reset();
    for (const { requested, result } of results) if ("error" in result) this.forget(requested);
    done(results);
  }
}
