import { Deadline } from "../admission/deadlines.ts";
import type { CursorResult, FetchPartition, FetchRound } from "../api.ts";
import type { CursorPartition } from "./cursor-partition.ts";

/** One request for data, from `next` until its response. */
export interface Round<P extends FetchPartition> extends FetchRound {
  readonly done: (results: readonly CursorResult<P>[]) => void;
  /** The pass in progress, or null while the round waits. */
  pass: Pass<P> | null;
  /** True if a partition changed after the latest pass started. */
  needsPass: boolean;
  /** True once `maxWaitMs` has passed. */
  isDue: boolean;
  /** True if the response must not wait for `minBytes`, for example because a partition failed. */
  isUrgent: boolean;
}

/** One walk over the partitions that have changed or have unread batches. */
export interface Pass<P extends FetchPartition> {
  /** The remaining partitions, in reverse order. */
  readonly stack: CursorPartition<P>[];
  /** True if the response had no batches when the pass started, so it is filled in rank order. */
  readonly isInOrder: boolean;
  /** The reads whose next batch did not fit into the rest of the response. */
  oversizedReads: number;
}

export class RoundDeadline extends Deadline {
  readonly #callback: () => void;

  constructor(callback: () => void) {
    super();
    this.#callback = callback;
  }

  override onDue(): void {
    this.#callback();
  }
}
