import type { Caller } from "../admission/caller.ts";
import { type Failure, failure, isFailure, type Timers } from "@sordini/base";
import type {
  FetchCursor,
  FetchHandle,
  FetchPartition,
  FetchRequest,
  FetchResponse,
  PartitionFailure,
} from "../api.ts";
import { CallerBudget } from "../admission/caller-budget.ts";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import { Cursor, type CursorHost, type Looking } from "./fetch-cursor.ts";
import { FetchReader, type FetchReaderOptions } from "./fetch-reader.ts";
import {
  fetchBytesPerTurnMax,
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
  readonly #timers: Timers;
  readonly #reader: FetchReader;
  readonly #host: CursorHost;
  readonly #cursors = new CallerBudget({
    totalMax: fetchCursorsMax,
    callerMax: fetchCursorsPerCallerMax,
  });
  #scheduled: Looking[] = [];
  #isTurnDue = false;

  constructor({ timers, wheel, waits, ...where }: FetchPathOptions) {
    this.#timers = timers;
    this.#reader = new FetchReader(where);
    this.#host = {
      reader: this.#reader,
      wheel,
      waits,
      bytes: new CallerBudget({
        totalMax: fetchHeldBytesMax,
        callerMax: fetchHeldBytesPerCallerMax,
      }),
      places: new CallerBudget({ totalMax: fetchPlacesMax, callerMax: fetchPlacesPerCallerMax }),
      responseBytesMax: () => where.view.setting("fetch.max.bytes"),
      lookSoon: (cursor) => this.#lookSoon(cursor),
      closed: (caller) => this.#cursors.release(caller, 1),
    };
  }

  /** `rack`: the reader's. */
  openCursor<P extends FetchPartition>(
    { address: caller, listener }: Caller,
    rack = "",
  ): FetchCursor<P> | Failure {
    if (!this.#cursors.hasRoom(caller) || this.#cursors.taken >= fetchCursorsMax) {
      const what =
        `${this.#cursors.takenBy(caller)} readers of this connection and ` +
        `${this.#cursors.taken} in all read here, ${fetchCursorsPerCallerMax} and ` +
        `${fetchCursorsMax} may; close some first`;
      return failure("THROTTLING_QUOTA_EXCEEDED", what);
    }
    this.#cursors.take(caller, 1);
    return new Cursor<P>(caller, { rack, listener }, this.#host);
  }

  /** One round of a cursor that lives no longer. */
  fetch(request: FetchRequest): FetchHandle {
    const cursor = this.openCursor<FetchPartition>(request.caller, request.rack);
    if (isFailure<FetchCursor<FetchPartition>>(cursor)) {
      const refused: PartitionFailure = cursor;
      return {
        response: Promise.resolve(request.partitions.map(() => refused)),
        cancel: () => {},
      };
    }
    for (const partition of request.partitions) cursor.assign(partition);
    const response = new Promise<FetchResponse>((resolve) => {
      cursor.next(request, (results) => {
        cursor.close();
        const found = new Map(results.map(({ requested: asked, result }) => [asked, result]));
        resolve(request.partitions.map((asked) => found.get(asked) ?? cursor.standing(asked)));
      });
    });
    return { response, cancel: () => cursor.close() };
  }

  #lookSoon(cursor: Looking): void {
    if (cursor.isScheduled) return;
    cursor.isScheduled = true;
    this.#scheduled.push(cursor);
    this.#turnSoon();
  }

  #turnSoon(): void {
    if (this.#isTurnDue) return;
    this.#isTurnDue = true;
    this.#timers.soon(() => this.#turn());
  }

  #turn(): void {
    this.#isTurnDue = false;
    const scheduled = this.#scheduled;
    this.#scheduled = [];
    const allowance = { looks: fetchLooksPerTurnMax, bytes: fetchBytesPerTurnMax };
    let done = 0;
    for (const cursor of scheduled) {
      if (allowance.looks <= 0 || allowance.bytes <= 0) break;
      done += 1;
      allowance.looks -= 1;
      cursor.isScheduled = false;
      cursor.look(allowance);
    }
    if (done < scheduled.length) this.#scheduled = [...scheduled.slice(done), ...this.#scheduled];
    if (this.#scheduled.length > 0) this.#turnSoon();
  }
}
