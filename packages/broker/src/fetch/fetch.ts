import type { Caller } from "../admission/caller.ts";
import {
  Budget,
  type Failure,
  failure,
  FairScheduler,
  pendingBytesMax,
  type Timers,
} from "@sordini/base";
import type { FetchCursor, FetchPartition } from "../api.ts";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import { Cursor, type CursorHost, type OpenCursor } from "./fetch-cursor.ts";
import { FetchReader, type FetchReaderOptions } from "./fetch-reader.ts";
import { clientShare, costPerTickMax, fetchCursorsMax, trackedEntriesMax } from "../limits.ts";

export interface FetchPathOptions extends FetchReaderOptions {
  readonly timers: Timers;
  readonly wheel: DeadlineWheel;
  readonly waits: CursorHost["waits"];
}

/**
 * Creates fetch cursors and holds the limits that they share. The work of all cursors in one
 * event-loop tick is bounded, so that a thousand consumers that wake up together do not delay a
 * heartbeat.
 */
export class FetchPath {
  readonly #reader: FetchReader;
  readonly #host: CursorHost;
  readonly #open = new Set<OpenCursor>();
  readonly #cursors = new Budget({
    total: fetchCursorsMax,
    perClient: fetchCursorsMax * clientShare,
  });

  constructor({ timers, wheel, waits, ...readerOptions }: FetchPathOptions) {
    this.#reader = new FetchReader(readerOptions);
    this.#host = {
      reader: this.#reader,
      wheel,
      waits,
      bytes: new Budget({
        total: pendingBytesMax,
        perClient: pendingBytesMax * clientShare,
      }),
      assignments: new Budget({
        total: trackedEntriesMax,
        perClient: trackedEntriesMax * clientShare,
      }),
      responseBytesMax: () => readerOptions.view.setting("fetch.max.bytes"),
      scheduler: new FairScheduler({ timers, costPerTick: costPerTickMax }),
      closed: (cursor) => {
        this.#open.delete(cursor);
        this.#cursors.release(cursor.caller, 1);
      },
    };
  }

  /** Opens a cursor for a consumer with this `client.rack`. Fails if too many are open. */
  openCursor<P extends FetchPartition>(
    { address: caller, listener }: Caller,
    rack = "",
  ): FetchCursor<P> | Failure {
    if (!this.#cursors.hasCapacity(caller) || this.#cursors.used >= fetchCursorsMax) {
      return failure(
        "THROTTLING_QUOTA_EXCEEDED",
        `Too many open fetches: ${this.#cursors.usedBy(caller)} on this connection ` +
          `(limit ${fetchCursorsMax * clientShare}) and ${this.#cursors.used} on this broker ` +
          `(limit ${fetchCursorsMax}). Close some consumers.`,
      );
    }
    this.#cursors.acquire(caller, 1);
    const cursor = new Cursor<P>(caller, { rack, listener }, this.#host);
    this.#open.add(cursor);
    return cursor;
  }

  /** Ends the waiting fetches that have lost a permission. Call it after the ACLs have changed. */
  recheckPermissions(): void {
    for (const cursor of this.#open) cursor.recheckPermissions();
  }
}
