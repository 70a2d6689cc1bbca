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

  function* putEach(source: Iterable<R>): Generator<void> {
    try {
      let count = 0;
      for (const record of source) {
        signal?.throwIfAborted();
        const index = count++;
        const onDelivery: OnDelivery = (error, metadata) => {
          firstError ??= error;
          if (error === null) call.sinceMs = Math.max(call.sinceMs, runningClock.recentMs);
          else if (error instanceof TimeoutError) outcome.reject(firstError);
          results[index] = metadata;
          settleOne();
        };
        put(record, onDelivery, call.sinceMs);
        open += 1;
        yield;
      }
      settleOne();
    } catch (error) {
      outcome.reject(error);
    }
  }

  // Copy an array, because callers often clear and reuse it right after the call.
  const steps = putEach(Array.isArray(records) ? [...records] : records);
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
