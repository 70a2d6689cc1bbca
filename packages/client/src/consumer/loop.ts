import type { Millis } from "@sordini/base";
import { loopTurnMs } from "../limits.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { Iteration } from "./iteration.ts";
import type { FetchedBatch, FetchedRecord } from "./record.ts";

export type LoopItem = FetchedRecord | FetchedBatch;
type Result = IteratorResult<LoopItem, undefined>;

/** What a group member adds to a loop. */
export interface LoopMember {
  join(): Promise<void>;
  mayDeliver(nowMs: Millis): boolean;
  /** Returns false if the item counts as finished without being delivered. */
  deliver(item: LoopItem, partition: AssignedPartition, nowMs: Millis): boolean;
  /** Called when the next item is requested. */
  finish(nowMs: Millis): void;
  /** Rejects if the member has failed. */
  leave(): Promise<void>;
}

const resolved = Promise.resolve();

/**
 * The iterator of a `for await` loop over records or batches. A buffered item costs one promise. A
 * partition's turn lasts for one batch, or for `loopTurnMs` if the loop is slow.
 */
export class Loop implements AsyncIterableIterator<LoopItem> {
  readonly #iteration: Iteration;
  readonly #isOfBatches: boolean;
  readonly #member: LoopMember | null;
  #state: "new" | "running" | "done" = "new";
  /** The pending `next` call. Concurrent calls queue behind it to preserve order. */
  #waiting: Promise<Result> | null = null;
  /** The partition of the latest item. */
  #current: AssignedPartition | null = null;
  #turnEndMs: Millis = 0;
  /** The time of the latest request or wake-up, so that an item costs one read of the clock. */
  #nowMs: Millis = 0;

  constructor(iteration: Iteration, items: "records" | "batches", member: LoopMember | null) {
    this.#iteration = iteration;
    this.#isOfBatches = items === "batches";
    this.#member = member;
    iteration.buffer.reader = { needsWholeBatches: this.#isOfBatches };
  }

  next(): Promise<Result> {
    this.#nowMs = this.#iteration.clock.monotonicMs();
    if (this.#waiting === null) this.#member?.finish(this.#nowMs);
    // Taking the item a microtask later lets a pause, a seek or a close apply that follows at once.
    return resolved.then(this.#respond);
  }

  async return(): Promise<Result> {
    this.#state = "done";
    await this.#member?.leave();
    this.#iteration.stop();
    return { done: true, value: undefined };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  readonly #respond = (): Result | Promise<Result> => {
    if (this.#waiting !== null) return this.#waiting.then(this.#respond, this.#respond);
    const item = this.#state === "running" ? this.#take() : null;
    if (item !== null) return { done: false, value: item };
    this.#waiting = this.#takeLater().finally(() => (this.#waiting = null));
    return this.#waiting;
  };

  async #takeLater(): Promise<Result> {
    const iteration = this.#iteration;
    if (this.#state === "done") return { done: true, value: undefined };
    if (this.#state === "new") {
      this.#state = "running";
      if (this.#member === null) iteration.start();
      else await this.#member.join();
    }
    for (;;) {
      this.#nowMs = iteration.clock.monotonicMs();
      const item = this.#take();
      if (item !== null) return { done: false, value: item };
      if (iteration.isOver) break;
      await (iteration.slice.isUsedUp ? iteration.slice.ended : iteration.changes.next());
    }
    const result = await this.return(); // A member's failure takes precedence over an abort reason.
    iteration.throwIfFailed();
    return result;
  }

  #take(): LoopItem | null {
    const iteration = this.#iteration;
    const nowMs = this.#nowMs;
    this.#member?.finish(nowMs); // A concurrent call may have taken an item since `next`.
    if (iteration.isOver || !iteration.slice.hasTime(nowMs)) return null;
    if (this.#member?.mayDeliver(nowMs) === false) return null;
    const partition = this.#current;
    const item = partition?.batch && nowMs < this.#turnEndMs ? this.#takeFrom(partition) : null;
    return item ?? this.#beginTurn();
  }

  #beginTurn(): LoopItem | null {
    const iteration = this.#iteration;
    const { buffer, slice } = iteration;
    if (this.#current !== null) buffer.offer(this.#current);
    this.#turnEndMs = this.#nowMs + loopTurnMs;
    while (!iteration.isOver && slice.hasTime()) {
      this.#current = buffer.next();
      if (this.#current === null) {
        iteration.endIfAllRead();
        break;
      }
      const item = this.#takeFrom(this.#current);
      if (item !== null) return item;
    }
    return null;
  }

  #takeFrom(partition: AssignedPartition): LoopItem | null {
    const { buffer } = this.#iteration;
    const batch = buffer.open(partition);
    if (batch === null || this.#iteration.isOver) return null;
    if (this.#isOfBatches) buffer.close(partition);
    const item = this.#isOfBatches ? batch.fetched : buffer.read(partition, batch);
    if (item !== null && this.#member?.deliver(item, partition, this.#nowMs) !== false) return item;
    buffer.offer(partition);
    return null;
  }
}
