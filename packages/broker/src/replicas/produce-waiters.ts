import type { CallerId } from "../admission/caller.ts";
import { type Budget, type Failure, Fifo, type Millis, type Offset } from "@sordini/base";
import type { Acks, PartitionFailure, ProduceDone, ProduceSuccess } from "../api.ts";
import { Deadline, type DeadlineWheel } from "../admission/deadlines.ts";
import { entryOverheadBytes } from "../limits.ts";

/** One partition's batches from a produce request, appended but not yet acknowledged. */
export interface PendingAppend {
  readonly caller: CallerId;
  readonly acks: Acks;
  /** The offset to return on success. */
  readonly baseOffset: Offset;
  readonly appendTimeMs: Millis;
  /** The offset after the last record. */
  readonly end: Offset;
  /** The bytes that stay in memory until the batches are written. */
  readonly sizeBytes: number;
  /** The index of the partition in the request. */
  readonly index: number;
  readonly done: ProduceDone;
}

/**
 * What an append waits for.
 * - "written": the leader has passed it to the operating system.
 * - "synced": it is committed, or every member of an ISR that is too small to commit has synced it.
 * - "committed": it is below the high watermark.
 */
export type Completion = "written" | "synced" | "committed";

export interface ProduceWaitersOptions {
  readonly wheel: DeadlineWheel;
  readonly budget: Budget;
  /** Returns the error for a request that has timed out. */
  readonly timeoutError: (acks: Acks) => Failure;
}

/**
 * The pending appends of one partition, the equivalent of Kafka's produce purgatory. They are kept
 * in offset order, so only the head has to be checked when the log advances. The owner must report
 * every advance of the three ends, or a producer would wait until it times out.
 */
export class ProduceWaiters {
  readonly #wheel: DeadlineWheel;
  readonly #budget: Budget;
  readonly #timeoutError: (acks: Acks) => Failure;
  /** Every append until it is written, so that its memory is accounted for. */
  readonly #unwritten = new Fifo<Waiter>();
  /** These have their own queue, because they overtake `acks=all` while the ISR is too small. */
  readonly #unsynced = new Fifo<Waiter>();
  readonly #uncommitted = new Fifo<Waiter>();

  constructor({ wheel, budget, timeoutError }: ProduceWaitersOptions) {
    this.#wheel = wheel;
    this.#budget = budget;
    this.#timeoutError = timeoutError;
  }

  add(append: PendingAppend, completion: Completion, timeoutMs: Millis): void {
    const waiter = new Waiter(append, completion, this.#timeoutError);
    this.#budget.acquire(append.caller, append.sizeBytes + entryOverheadBytes);
    this.#unwritten.push(waiter);
    if (completion === "synced") this.#unsynced.push(waiter);
    if (completion === "committed") this.#uncommitted.push(waiter);
    this.#wheel.add(waiter, timeoutMs);
  }

  onWritten(writtenEnd: Offset, logStart: Offset): void {
    for (;;) {
      const head = this.#unwritten.first;
      if (head === undefined || head.append.end > writtenEnd) return;
      this.#unwritten.shift();
      this.#written(head);
      if (head.completion === "written") this.#succeed(head, logStart);
    }
  }

  onSynced(syncedEnd: Offset, logStart: Offset): void {
    this.#complete(this.#unsynced, syncedEnd, logStart);
  }

  /**
   * Acknowledges the appends below the high watermark. Kafka returns
   * NOT_ENOUGH_REPLICAS_AFTER_APPEND if the ISR has shrunk by now. That is unnecessary here,
   * because the high watermark advances only while enough replicas are in sync (KIP-966).
   */
  onCommitted(highWatermark: Offset, logStart: Offset): void {
    this.#complete(this.#uncommitted, highWatermark, logStart);
  }

  /** Fails all pending appends, because this replica can no longer commit them (I22, I26). */
  failAll(error: PartitionFailure): void {
    for (const waiter of this.#unwritten.drain()) {
      this.#written(waiter);
      this.#fail(waiter, error);
    }
    this.failUnsynced(error);
    this.failUncommitted(error);
  }

  /** Fails the appends that wait for their commit. Their records may still be committed. */
  failUncommitted(error: PartitionFailure): void {
    this.#failAll(this.#uncommitted, error);
  }

  /** Like `failUncommitted`, for `acks=1`. */
  failUnsynced(error: PartitionFailure): void {
    this.#failAll(this.#unsynced, error);
  }

  #failAll(queue: Fifo<Waiter>, error: PartitionFailure): void {
    for (const waiter of queue.drain()) {
      this.#replicated(waiter);
      this.#fail(waiter, error);
    }
  }

  #complete(queue: Fifo<Waiter>, end: Offset, logStart: Offset): void {
    for (;;) {
      const head = queue.first;
      if (head === undefined || head.append.end > end) return;
      queue.shift();
      this.#replicated(head);
      this.#succeed(head, logStart);
    }
  }

  /** Releases the memory of the batches. The overhead stays during the wait for replicas. */
  #written({ append: { caller, sizeBytes }, completion }: Waiter): void {
    const overheadBytes = completion === "written" ? entryOverheadBytes : 0;
    this.#budget.release(caller, sizeBytes + overheadBytes);
  }

  #replicated({ append }: Waiter): void {
    this.#budget.release(append.caller, entryOverheadBytes);
  }

  #succeed(waiter: Waiter, logStart: Offset): void {
    this.#wheel.remove(waiter);
    const { baseOffset, appendTimeMs } = waiter.append;
    waiter.respond({ baseOffset, logStart, appendTimeMs });
  }

  #fail(waiter: Waiter, error: PartitionFailure): void {
    this.#wheel.remove(waiter);
    waiter.respond(error);
  }
}

class Waiter extends Deadline {
  readonly append: PendingAppend;
  readonly completion: Completion;
  readonly #timeoutError: (acks: Acks) => Failure;
  #hasResponded = false;

  constructor(
    append: PendingAppend,
    completion: Completion,
    timeoutError: (acks: Acks) => Failure,
  ) {
    super();
    this.append = append;
    this.completion = completion;
    this.#timeoutError = timeoutError;
  }

  /** Responds only once. An append that has timed out may still be written and committed later. */
  respond(result: ProduceSuccess | Failure): void {
    if (this.#hasResponded) return;
    this.#hasResponded = true;
    this.append.done(this.append.index, result);
  }

  override onDue(): void {
    this.respond(this.#timeoutError(this.append.acks));
  }
}
