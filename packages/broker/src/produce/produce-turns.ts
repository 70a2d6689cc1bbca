import type { CallerId } from "../admission/caller.ts";
import { Fifo, type Timers } from "@sordini/base";
import { batchLengthAtByte, batchLengthEndsAtByte } from "@sordini/records";
import type { ProduceDone, ProducePartition, ProduceRequest } from "../api.ts";
import { type BatchAllowance, newBatchAllowance, type ProducePath } from "./produce.ts";
import { produceBytesPerCost, produceCostPerSlice, produceCostPerTurn } from "../limits.ts";

export interface ProduceTurnsOptions {
  readonly timers: Pick<Timers, "soon">;
  readonly append: ProducePath["produce"];
}

/**
 * Bounds what one turn of the event loop appends. A request within what is left of the turn is
 * appended at once, as nearly all are; one of a thousand partitions, or of as many tiny batches as
 * a message holds, is cut into slices that have their turns one after the other, callers in
 * rotation. What a caller sends behind them waits for them, so that its order stays (I27). What
 * waits is bounded by what its listener lets a caller have unanswered.
 */
export class ProduceTurns {
  readonly #options: ProduceTurnsOptions;
  /** Callers in the order of their next slice. */
  readonly #waiting = new Map<CallerId, Fifo<Slice>>();
  #left = produceCostPerTurn;
  #isTurnDue = false;

  constructor(options: ProduceTurnsOptions) {
    this.#options = options;
  }

  produce(request: ProduceRequest, done: ProduceDone): void {
    const cost = request.partitions.reduce((sum, partition) => sum + costOf(partition), 0);
    const waiting = this.#waiting.get(request.caller.address);
    if (waiting === undefined && cost <= this.#left) {
      this.#left -= cost;
      this.#options.append(request, done);
    } else {
      const queue = waiting ?? new Fifo<Slice>();
      for (const slice of slicesOf(request, done)) queue.push(slice);
      if (queue.length > 0) this.#waiting.set(request.caller.address, queue);
    }
    this.#turnSoon();
  }

  #turnSoon(): void {
    if (this.#isTurnDue) return;
    this.#isTurnDue = true;
    this.#options.timers.soon(() => this.#turn());
  }

  #turn(): void {
    this.#isTurnDue = false;
    this.#left = produceCostPerTurn;
    for (const [caller, queue] of this.#waiting) {
      if (this.#left <= 0) break;
      const slice = queue.shift();
      this.#waiting.delete(caller);
      if (slice === undefined) continue;
      if (queue.length > 0) this.#waiting.set(caller, queue); // behind the others
      this.#left -= slice.cost;
      this.#options.append(slice.request, slice.done, slice.allowance);
    }
    if (this.#waiting.size > 0) this.#turnSoon();
  }
}

interface Slice {
  readonly request: ProduceRequest;
  readonly done: ProduceDone;
  readonly allowance: BatchAllowance;
  readonly cost: number;
}

/** A request of no partition has no slice, and nobody to tell. */
function* slicesOf(request: ProduceRequest, done: ProduceDone): Iterable<Slice> {
  const { partitions } = request;
  const allowance = newBatchAllowance();
  for (let from = 0; from < partitions.length; ) {
    let cost = 0;
    let to = from;
    while (to < partitions.length && (to === from || cost < produceCostPerSlice)) {
      cost += costOf(partitions[to] as ProducePartition);
      to += 1;
    }
    const first = from;
    yield {
      request: { ...request, partitions: partitions.slice(from, to) },
      done: (index, result) => done(first + index, result),
      allowance,
      cost,
    };
    from = to;
  }
}

/** A partition and each batch cost one, and their bytes; what is malformed is refused cheaply. */
function costOf({ batches }: ProducePartition): number {
  let count = 1;
  for (let at = 0; at + batchLengthEndsAtByte <= batches.length; ) {
    const length = int32At(batches, at + batchLengthAtByte);
    count += 1;
    if (length <= 0) break;
    at += batchLengthEndsAtByte + length;
  }
  return count + batches.length / produceBytesPerCost;
}

function int32At(bytes: Uint8Array, at: number): number {
  const [a = 0, b = 0, c = 0, d = 0] = bytes.subarray(at, at + 4);
  return (a << 24) | (b << 16) | (c << 8) | d;
}
