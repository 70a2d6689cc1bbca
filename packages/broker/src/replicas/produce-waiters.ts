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
  /** The offset that the written end (`acks=1`) or high watermark (`acks=all`) must reach. */
  readonly end: Offset;
  /** The bytes that stay in memory until the batches are written. */
  readonly sizeBytes: number;
  /** The index of the partition in the request. */
  readonly index: number;
  readonly done: ProduceDone;
}

export interface ProduceWaitersOptions {
  readonly wheel: DeadlineWheel;
  readonly budget: Budget;
  /** Returns the error for a request that has timed out. */
  readonly timeoutError: (acks: Acks) => Failure;
}

/**
 * The pending appends of one partition, the equivalent of Kafka's produce purgatory. They are kept
 * in offset order, so only the head has to be checked when the log advances. The owner must report
 * every advance of the written end and the high watermark, or a producer would wait until it times
 * out.
 */
export class ProduceWaiters {
  readonly #wheel: DeadlineWheel;
  readonly #budget: Budget;
  readonly #timeoutError: (acks: Acks) => Failure;
  /** Every append until it is written, including `acks=0`, so that its memory is accounted for. */
  readonly #unwritten = new Fifo<Waiter>();
  /** The `acks=all` appends that are not yet committed. */
  readonly #uncommitted = new Fifo<Waiter>();

  constructor({ wheel, budget, timeoutError }: ProduceWaitersOptions) {
    this.#wheel = wheel;
    this.#budget = budget;
    this.#timeoutError = timeoutError;
  }

  add(append: PendingAppend, timeoutMs: number): void {
    const waiter = new Waiter(append, this.#timeoutError);
    this.#budget.acquire(append.caller, append.sizeBytes + entryOverheadBytes);
    this.#unwritten.push(waiter);
    if (append.acks === -1) this.#uncommitted.push(waiter);
    if (append.acks !== 0) this.#wheel.add(waiter, timeoutMs);
  }

  onWritten(writtenEnd: Offset, logStart: Offset): void {
    for (;;) {
      const head = this.#unwritten.first;
      if (head === undefined || head.append.end > writtenEnd) return;
      this.#unwritten.shift();
      this.#written(head);
      if (head.append.acks === 1) this.#succeed(head, logStart);
    }
  }

  /**
   * Acknowledges the appends below the high watermark. Kafka returns
   * NOT_ENOUGH_REPLICAS_AFTER_APPEND if the ISR has shrunk by now. That is unnecessary here,
   * because the high watermark advances only while enough replicas are in sync (KIP-966).
   */
  onCommitted(highWatermark: Offset, logStart: Offset): void {
    for (;;) {
      const head = this.#uncommitted.first;
      if (head === undefined || head.append.end > highWatermark) return;
      this.#uncommitted.shift();
      this.#committed(head);
      this.#succeed(head, logStart);
    }
  }

  /** Fails all pending appends, because this replica can no longer commit them (I22, I26). */
  failAll(error: PartitionFailure): void {
    for (const waiter of this.#unwritten.drain()) {
      this.#written(waiter);
      this.#fail(waiter, error);
    }
    this.failUncommitted(error);
  }

  /** Fails the pending `acks=all` appends. Their records may still be committed. */
  failUncommitted(error: PartitionFailure): void {
    for (const waiter of this.#uncommitted.drain()) {
      this.#committed(waiter);
      this.#fail(waiter, error);
    }
  }

  /**
   * Releases the memory of the batches. An `acks=all` waiter keeps its overhead until the commit.
   */
  #written({ append: { caller, acks, sizeBytes } }: Waiter): void {
    this.#budget.release(caller, acks === -1 ? sizeBytes : sizeBytes + entryOverheadBytes);
  }

  #committed({ append }: Waiter): void {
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
  readonly #timeoutError: (acks: Acks) => Failure;
  #hasResponded: boolean;

  constructor(append: PendingAppend, timeoutError: (acks: Acks) => Failure) {
    super();
    this.append = append;
    this.#timeoutError = timeoutError;
    this.#hasResponded = append.acks === 0; // With acks=0, the response is sent on append.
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
