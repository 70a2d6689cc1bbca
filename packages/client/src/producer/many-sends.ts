import type { Millis } from "@sordini/base";
import { type SordiniError, TimeoutError } from "../errors.ts";
import { waitingSendOverheadBytes } from "../limits.ts";
import type { RunningClock } from "../runtime/running-clock.ts";
import type { OnDelivery, RecordMetadata } from "../types/producer.ts";
import { type AnyRecord, waitingBytesOf } from "./content.ts";
import type { WaitingCall } from "./topic-entry.ts";

export interface ManySends<R> extends Pick<WaitingCall, "owner" | "framing" | "signal"> {
  readonly runningClock: RunningClock;
  readonly records: Iterable<R>;
  /** Appends a record to its batch. Space must be available. Throws for an invalid record. */
  readonly put: (record: R, onDelivery: OnDelivery, sinceMs: Millis) => void;
}

export interface WaitingMany extends WaitingCall {
  sinceMs: Millis;
  readonly outcome: PromiseWithResolvers<RecordMetadata[]>;
}

/**
 * Represents a `sendMany` call as one entry in its topic's wait queue. Records are pulled from the
 * iterable as buffer space allows, so the iterable may be larger than memory. For the same reason,
 * each acknowledgement restarts the deadline of the records that have not been pulled yet.
 */
export function waitingMany<R extends AnyRecord>(options: ManySends<R>): WaitingMany {
  const { records, put, runningClock, owner, framing, signal } = options;
  const outcome = Promise.withResolvers<RecordMetadata[]>();
  const results: RecordMetadata[] = [];
  let firstError: SordiniError | null = null;
  /** The number of unsettled records, plus one until the iterable is exhausted. */
  let open = 1;
  const settleOne = (): void => {
    if (--open > 0) return;
    if (firstError === null) outcome.resolve(results);
    else outcome.reject(firstError);
  };

  const onRecord = (record: R, index: number): void => {
    signal?.throwIfAborted();
    const onDelivery: OnDelivery = (error, metadata) => {
      firstError ??= error;
      if (error === null) call.sinceMs = Math.max(call.sinceMs, runningClock.recentMs);
      else if (error instanceof TimeoutError) outcome.reject(firstError);
      results[index] = metadata;
      settleOne();
    };
    put(record, onDelivery, call.sinceMs);
    open += 1;
  };

  // Copy an array, because callers often clear and reuse it right after the call.
  const copy: R[] | null = Array.isArray(records) ? [...records] : null;
  const onEnd = (): void => {
    // The records are in their batches now, but a finished generator still refers to the array.
    if (copy !== null) copy.length = 0;
    settleOne();
  };
  const steps = stepThrough(copy ?? records, { onRecord, onEnd, onError: outcome.reject });
  outcome.promise.catch(() => steps.return(undefined));
  const call: WaitingMany = {
    owner,
    framing,
    signal,
    outcome,
    sinceMs: runningClock.nowMs(),
    // The first record stands for all, so that a call that need not wait pays nothing for this.
    sizeBytes: Array.isArray(records)
      ? records.length * waitingBytesOf(records[0])
      : waitingSendOverheadBytes,
    putNext: () => steps.next().done !== true,
  };
  return call;
}

interface StepHandlers<R> {
  readonly onRecord: (record: R, index: number) => void;
  readonly onEnd: () => void;
  readonly onError: (error: unknown) => void;
}

// As a nested function, this generator would get a new hidden class in each call, which would keep
// the call's results alive until a full garbage collection.
function* stepThrough<R>(records: Iterable<R>, handlers: StepHandlers<R>): Generator<void> {
  try {
    let index = 0;
    for (const record of records) yield handlers.onRecord(record, index++);
    handlers.onEnd();
  } catch (error) {
    handlers.onError(error);
  }
}
