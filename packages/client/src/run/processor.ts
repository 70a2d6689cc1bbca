import type { FetchedRecord } from "../consumer/record.ts";
import type { Work } from "../group/ownership.ts";
import type { HandlerContext, PartitionRecords } from "../types/group.ts";
import type { Producer } from "../types/producer.ts";
import type { DeadLetters, HandlerFailure } from "./dead-letters.ts";

/**
 * Calls the handler and commits its results, either at least once or exactly once. `Runner` decides
 * which record is handled when. `Output` is what a successful attempt produces for the commit.
 */
export interface Processor<Output> {
  /** Runs before the member joins its group, so that `run` fails at once if it cannot work. */
  prepare(signal: AbortSignal | undefined): Promise<void>;
  /** Makes one attempt at the record or, in `runBatches`, at the batch that starts with it. */
  handle(
    record: FetchedRecord,
    context: HandlerContext,
    batch?: PartitionRecords<FetchedRecord>,
  ): Output | Promise<Output>;
  /** Sends a record that has failed its last attempt to the dead-letter topic. */
  deadLetter(record: FetchedRecord, failure: HandlerFailure): Output | Promise<Output>;
  /** Marks the record as processed, so that its offset and its output can be committed. */
  finish(work: Work, output: Output): void;
  /** While this is true, no handler may start. */
  readonly isBlocked: boolean;
  /**
   * Called when every record has been handled. Returns false while some may have to be handled
   * again, and wakes the member when that changes.
   */
  drain(): boolean;
  close(): Promise<void>;
}

/** A record is finished when its handler returns, and the member commits its offset later. */
export class AtLeastOnce implements Processor<unknown> {
  readonly isBlocked = false;
  readonly handle: Processor<unknown>["handle"];
  readonly #deadLetters: { readonly queue: DeadLetters; readonly producer: Producer } | null;

  constructor(
    handle: Processor<unknown>["handle"],
    deadLetters: { readonly queue: DeadLetters; readonly producer: Producer } | null,
  ) {
    this.handle = handle;
    this.#deadLetters = deadLetters;
  }

  async prepare(signal: AbortSignal | undefined): Promise<void> {
    await this.#deadLetters?.queue.check(this.#deadLetters.producer, signal);
  }

  async deadLetter(record: FetchedRecord, failure: HandlerFailure): Promise<void> {
    if (this.#deadLetters === null) throw failure.error;
    await this.#deadLetters.queue.send(this.#deadLetters.producer, record, failure);
  }

  finish(work: Work): void {
    work.ownership.finish(work);
  }

  drain(): boolean {
    return true;
  }

  /** Does not flush: pending dead letters belong to uncommitted records, which are redelivered. */
  async close(): Promise<void> {
    await this.#deadLetters?.producer.close({ timeoutMs: 0 });
  }
}
