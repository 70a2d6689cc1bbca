import { RoundRobin } from "./round-robin.ts";

/** A connection, as far as bytes come from it. */
export interface Source {
  readonly stopReading: () => void;
  readonly startReading: () => void;
}

export interface InboundTurnsOptions {
  readonly bytesPerTurn: number;
  readonly msPerTurn: number;
  /** Calls back at the end of the event-loop turn. */
  readonly soon: (callback: () => void) => void;
  /** Calls back in the same turn, once what was just begun has no more to do in it. */
  readonly settled: (callback: () => void) => void;
  /** Milliseconds that never go back. */
  readonly now: () => number;
}

interface Waiting {
  readonly bytes: number;
  readonly deliver: () => boolean;
}

/**
 * How much is taken in before everything else has its turn. One look at the sockets can bring
 * megabytes from each of them, and what they ask for would be done before the next heartbeat
 * leaves. So a turn of the event loop delivers so many bytes, for so long, since a byte can ask for
 * much or for little; what came beyond them waits for the next turns, the connections one after the
 * other. A connection of which something waits is not read, so that what waits stays in its socket
 * and costs no memory: of what lies here for a while, the collector gets rid only much later.
 * Whoever has something to do for each byte loses nothing by it: the turns follow each other at
 * once.
 */
export class InboundTurns<Owner extends Source> {
  readonly #options: InboundTurnsOptions;
  readonly #waiting = new RoundRobin<Owner, Waiting>();
  #spentBytes = 0;
  #endMs = Number.POSITIVE_INFINITY;
  #isScheduled = false;

  constructor(options: InboundTurnsOptions) {
    this.#options = options;
  }

  /** What `deliver` says, or false when that has to wait; the order of an owner is kept. */
  pass(owner: Owner, bytes: number, deliver: () => boolean): boolean {
    this.#schedule();
    if (!this.#waiting.has(owner) && !this.#isOver()) {
      this.#spentBytes += bytes;
      return deliver();
    }
    this.#waiting.push(owner, { bytes, deliver });
    owner.stopReading(); // each time, since Node begins to read again after some writes
    return false;
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#endMs = this.#options.now() + this.#options.msPerTurn;
    this.#options.soon(() => {
      this.#spentBytes = 0;
      this.#endMs = this.#options.now() + this.#options.msPerTurn;
      this.#serve();
    });
  }

  #isOver(): boolean {
    return this.#spentBytes >= this.#options.bytesPerTurn || this.#options.now() >= this.#endMs;
  }

  readonly #serve = (): void => {
    const next = this.#isOver() ? undefined : this.#waiting.shift();
    if (next === undefined) {
      this.#isScheduled = false;
      if (!this.#waiting.isEmpty) this.#schedule();
      return;
    }
    const { owner, item } = next;
    if (!this.#waiting.has(owner)) owner.startReading();
    this.#spentBytes += item.bytes;
    item.deliver();
    this.#options.settled(this.#serve);
  };
}
