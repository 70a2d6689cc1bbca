import type { Millis } from "@sordini/base";
import type { SordiniError } from "../errors.ts";
import type { OnDelivery, RecordMetadata } from "../types/producer.ts";
import type { WaitingMany } from "./topic-entry.ts";

export interface ManySends<R> {
  readonly records: Iterable<R>;
  /** Puts a record into its batch, for which there is room. Throws where it cannot be sent. */
  readonly put: (record: R, onDelivery: OnDelivery) => void;
  readonly sinceMs: Millis;
  readonly signal: AbortSignal | undefined;
}

/**
 * A `sendMany` as one place in its topic's line, which it keeps until its last record is taken.
 * Records are taken as there is room, so the iterable may be longer than memory.
 */
export function waitingMany<R>({ records, put, sinceMs, signal }: ManySends<R>): WaitingMany {
  const outcome = Promise.withResolvers<RecordMetadata[]>();
  const places: RecordMetadata[] = [];
  let firstError: SordiniError | null = null;
  /** The records that are under way, and the iterable itself. */
  let open = 1;
  const settleOne = (): void => {
    if (--open > 0) return;
    if (firstError === null) outcome.resolve(places);
    else outcome.reject(firstError);
  };

  function* putEach(source: Iterable<R>): Generator<void> {
    try {
      let count = 0;
      for (const record of source) {
        signal?.throwIfAborted();
        const index = count++;
        put(record, (error, place) => {
          firstError ??= error;
          places[index] = place;
          settleOne();
        });
        open += 1;
        yield;
      }
      settleOne();
    } catch (error) {
      outcome.reject(error);
    }
  }

  // Who gathers records in an array empties it once he has handed it over.
  const steps = putEach(Array.isArray(records) ? [...records] : records);
  outcome.promise.catch(() => steps.return(undefined));
  return { kind: "many", sinceMs, outcome, putNext: () => steps.next().done !== true };
}
