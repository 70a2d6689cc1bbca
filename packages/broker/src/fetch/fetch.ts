import type { Caller } from "../admission/caller.ts";
import {
  Budget,
  type Failure,
  failure,
  FairScheduler,
  isFailure,
  type Timers,
} from "@sordini/base";
import type {
  FetchCursor,
  FetchHandle,
  FetchPartition,
  FetchRequest,
  FetchResponse,
  PartitionFailure,
} from "../api.ts";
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
}
