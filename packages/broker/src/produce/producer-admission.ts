import { type Clock, type Failure, failure, type Millis } from "@sordini/base";
import { sequenceAfter } from "@sordini/model";
import type { BatchHeader } from "@sordini/records";
import { pendingEntriesMax, refusedProducerMsMax } from "../limits.ts";
import type { ProducerBudget } from "../replicas/producer-budget.ts";

type FirstBatch = Pick<BatchHeader, "producerId" | "producerEpoch" | "baseSequence">;

/**
 * Decides whether a leader accepts the first batch of a producer that its partition does not know.
 *
 * Such a producer may start at any sequence number. Suppose that its first batch is refused, and
 * the cause goes away before its second batch arrives. The second would be stored, and the retry
 * of the first would be out of order. So later batches are refused until the first has been stored.
 */
export class ProducerAdmission {
  readonly #budget: Pick<ProducerBudget, "checkCapacity">;
  readonly #clock: Pick<Clock, "monotonicMs">;
  // Refusals are kept in two generations. Dropping the older one bounds their number.
  #recent = new Map<string, Refusal>();
  #older = new Map<string, Refusal>();

  constructor(budget: Pick<ProducerBudget, "checkCapacity">, clock: Pick<Clock, "monotonicMs">) {
    this.#budget = budget;
    this.#clock = clock;
  }

  /** Returns null if the batch may be appended now, and otherwise a retriable error. */
  admit(partition: string, batch: FirstBatch, principal: string): Failure | null {
    const key = keyOf(partition, batch);
    const awaited = this.#awaitedBefore(key, batch);
    if (awaited !== null) {
      return failure(
        "NOT_ENOUGH_REPLICAS",
        `Cannot append sequence ${batch.baseSequence} of producer ${batch.producerId} to ` +
          `${partition} before sequence ${awaited}, which was refused. Nothing was stored. ` +
          "Retry both in order.",
      );
    }
    this.#older.delete(key);
    this.#recent.delete(key);
    return this.#budget.checkCapacity(partition, principal);
  }

  /** Records that the batch got a retriable error, so that `admit` refuses those after it. */
  expectRetry(partition: string, batch: FirstBatch): void {
    const key = keyOf(partition, batch);
    if (this.#awaitedBefore(key, batch) !== null) return;
    this.#recent.set(key, { sequence: batch.baseSequence, atMs: this.#clock.monotonicMs() });
    if (this.#recent.size >= pendingEntriesMax / 2) {
      this.#older = this.#recent;
      this.#recent = new Map();
    }
  }

  /** Returns the sequence of a refused batch that must be stored before this one, or null. */
  #awaitedBefore(key: string, { baseSequence }: FirstBatch): number | null {
    const earlier = this.#recent.get(key) ?? this.#older.get(key);
    if (earlier === undefined || !isAfter(baseSequence, earlier.sequence)) return null;
    const isRecent = this.#clock.monotonicMs() - earlier.atMs < refusedProducerMsMax;
    return isRecent ? earlier.sequence : null;
  }
}

function keyOf(partition: string, { producerId, producerEpoch }: FirstBatch): string {
  return `${partition} ${producerId} ${producerEpoch}`;
}

interface Refusal {
  readonly sequence: number;
  readonly atMs: Millis;
}

/** Sequence numbers wrap at 2^31, so "after" means less than half a cycle ahead. */
function isAfter(sequence: number, other: number): boolean {
  const distance = sequenceAfter(sequence, 2 ** 31 - other);
  return distance > 0 && distance < 2 ** 30;
}
