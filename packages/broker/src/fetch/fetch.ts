import { type Caller, callerIdOf } from "../admission/caller.ts";
import { type Budget, type Failure, failure, FairScheduler, type Timers } from "@sordini/base";
import type { FetchCursor, FetchPartition } from "../api.ts";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import { Cursor, type CursorHost, type OpenCursor } from "./fetch-cursor.ts";
import { FetchReader, type FetchReaderOptions } from "./fetch-reader.ts";
import { clientFraction, costPerTickMax, fetchCursorsMax } from "../limits.ts";
import type { Budgets } from "../quotas/budgets.ts";

export interface FetchPathOptions extends FetchReaderOptions {
  readonly budgets: Budgets;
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
  readonly #cursors: Budget;

  constructor({ timers, wheel, waits, budgets, ...readerOptions }: FetchPathOptions) {
    this.#cursors = budgets.fetchSessions;
    this.#reader = new FetchReader(readerOptions);
    this.#host = {
      reader: this.#reader,
      wheel,
      waits,
      bytes: budgets.fetchBytes,
      assignments: budgets.fetchPartitions,
      responseBytesMax: () => readerOptions.view.setting("fetch.max.bytes"),
      scheduler: new FairScheduler({ timers, costPerTick: costPerTickMax }),
      closed: (cursor) => {
        this.#open.delete(cursor);
        this.#cursors.release(cursor.caller, 1);
      },
    };
  }

  /** Opens a cursor for a consumer with this `client.rack`. Fails if too many are open. */
  openCursor<P extends FetchPartition>(sender: Caller, rack = ""): FetchCursor<P> | Failure {
    const caller = callerIdOf(sender);
    if (!this.#cursors.hasCapacity(caller) || !this.#cursors.isWithinPortion(caller)) {
      return failure(
        "THROTTLING_QUOTA_EXCEEDED",
        `Too many open fetches: ${this.#cursors.usedBy(caller)} on this connection ` +
          `(limit ${fetchCursorsMax * clientFraction}) and ${this.#cursors.used} on this broker ` +
          `(limit ${fetchCursorsMax}, with a portion for each principal). Close some consumers.`,
      );
    }
    this.#cursors.acquire(caller, 1);
    const cursor = new Cursor<P>(caller, { rack, listener: sender.listener }, this.#host);
    this.#open.add(cursor);
    return cursor;
  }

  /** Ends the waiting fetches that have lost a permission. Call it after the ACLs have changed. */
  recheckPermissions(): void {
    for (const cursor of this.#open) cursor.recheckPermissions();
  }
}
