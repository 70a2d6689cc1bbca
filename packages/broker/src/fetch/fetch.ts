import type { Caller } from "../admission/caller.ts";
import { Budget, type Failure, failure, FairScheduler, type Timers } from "@sordini/base";
import type { FetchCursor, FetchPartition } from "../api.ts";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import { Cursor, type CursorHost } from "./fetch-cursor.ts";
import { FetchReader, type FetchReaderOptions } from "./fetch-reader.ts";
import {
  fetchCursorsMax,
  fetchCursorsPerCallerMax,
  fetchHeldBytesMax,
  fetchHeldBytesPerCallerMax,
  fetchLooksPerTurnMax,
  fetchPlacesMax,
  fetchPlacesPerCallerMax,
} from "../limits.ts";

export interface FetchPathOptions extends FetchReaderOptions {
  readonly timers: Timers;
  readonly wheel: DeadlineWheel;
  readonly waits: CursorHost["waits"];
}

/**
 * Serves committed batches to clients, through cursors alone. What one turn of the event loop may
 * look at and answer with is bounded over all of them, so that a thousand readers that wake up at
 * once do not hold up a heartbeat; the rest has its turn behind the events that came meanwhile.
 */
export class FetchPath {
  readonly #reader: FetchReader;
  readonly #host: CursorHost;
  readonly #cursors = new Budget({
    total: fetchCursorsMax,
    perClient: fetchCursorsPerCallerMax,
  });

  constructor({ timers, wheel, waits, ...where }: FetchPathOptions) {
    this.#reader = new FetchReader(where);
    this.#host = {
      reader: this.#reader,
      wheel,
      waits,
      bytes: new Budget({
        total: fetchHeldBytesMax,
        perClient: fetchHeldBytesPerCallerMax,
      }),
      places: new Budget({ total: fetchPlacesMax, perClient: fetchPlacesPerCallerMax }),
      responseBytesMax: () => where.view.setting("fetch.max.bytes"),
      scheduler: new FairScheduler({ timers, costPerTick: fetchLooksPerTurnMax }),
      closed: (caller) => this.#cursors.release(caller, 1),
    };
  }

  /** `rack`: the reader's. */
  openCursor<P extends FetchPartition>(
    { address: caller, listener }: Caller,
    rack = "",
  ): FetchCursor<P> | Failure {
    if (!this.#cursors.hasCapacity(caller) || this.#cursors.used >= fetchCursorsMax) {
      const what =
        `${this.#cursors.usedBy(caller)} readers of this connection and ` +
        `${this.#cursors.used} in all read here, ${fetchCursorsPerCallerMax} and ` +
        `${fetchCursorsMax} may; close some first`;
      return failure("THROTTLING_QUOTA_EXCEEDED", what);
    }
    this.#cursors.acquire(caller, 1);
    return new Cursor<P>(caller, { rack, listener }, this.#host);
  }
}
