import type { Duplex } from "node:stream";
import { unaryCallsPerConnectionMax } from "../limits.ts";
import type { Budgets } from "./budgets.ts";

/** A connection that somebody else has accepted. */
export interface Accepted {
  readonly socket: Duplex;
  /** Hears when it has no call any more (true) or has one again; it has none at first. */
  readonly onIdle: (isIdle: boolean) => void;
}

/** One client's connection: what it holds, and which of its calls have begun. */
export class Connection {
  readonly #budgets: Budgets;
  /** Calls that wait for a place, in the order in which they came. */
  readonly #waiting = new Set<() => void>();
  #unaryCalls = 0;
  #isAwaitingRoom = false;

  readonly #socket: Duplex;
  readonly #onIdle: (isIdle: boolean) => void;
  #calls = 0;

  constructor(budgets: Budgets, { socket, onIdle }: Accepted) {
    this.#budgets = budgets;
    this.#socket = socket;
    this.#onIdle = onIdle;
  }

  // HTTP/2 has taken over what lies under the socket, and lets nobody pause the socket itself.
  readonly stopReading = (): void => handleOf(this.#socket)?.readStop?.();

  /**
   * While the client does not take what is written to it, Node does not read the connection either,
   * and goes on by itself; against its will, it would gather all that comes.
   */
  readonly startReading = (): void => {
    const handle = handleOf(this.#socket);
    if ((handle?.writeQueueSize ?? 0) === 0) handle?.readStart?.();
  };

  schedule(bytes: number, deliver: () => boolean): boolean {
    const { inbound } = this.#budgets;
    if (inbound.tryStart(this, bytes)) return deliver();
    inbound.enqueue(this, () => {
      if (!inbound.hasQueued(this)) this.startReading();
      inbound.charge(bytes);
      deliver();
    });
    this.stopReading();
    return false;
  }

  callBegins(): void {
    this.#calls += 1;
    if (this.#calls === 1) this.#onIdle(false);
  }

  callEnds(): void {
    this.#calls -= 1;
    if (this.#calls === 0) this.#onIdle(true);
  }

  /**
   * Begins a unary call now or when earlier ones have ended and their answers have been read, since
   * an answer is written whether somebody reads it or not. Gives the function that ends it.
   */
  beginUnary(begin: () => void): () => void {
    let hasBegun = false;
    const start = (): void => {
      hasBegun = true;
      this.#unaryCalls += 1;
      begin();
    };
    this.#waiting.add(start);
    this.#next();
    return () => {
      this.#waiting.delete(start);
      if (hasBegun) this.#unaryCalls -= 1;
      hasBegun = false;
      this.#next();
    };
  }

  #next(): void {
    while (this.#waiting.size > 0 && this.#unaryCalls < unaryCallsPerConnectionMax) {
      if (!this.#budgets.unread.hasCapacity(this)) return this.#awaitRoom();
      const [start] = this.#waiting as Set<() => void>;
      if (start === undefined) return;
      this.#waiting.delete(start);
      start();
    }
  }

  #awaitRoom(): void {
    if (this.#isAwaitingRoom) return;
    this.#isAwaitingRoom = true;
    this.#budgets.unread.onceAvailable(this, () => {
      this.#isAwaitingRoom = false;
      this.#next();
    });
  }
}

interface ReadableHandle {
  /** Bytes that the system has not taken yet. */
  readonly writeQueueSize?: number;
  readonly readStop?: () => void;
  readonly readStart?: () => void;
}

/** Of a socket of Node's; no other stream has one, nor has a socket that is closed. */
function handleOf(socket: Duplex): ReadableHandle | null | undefined {
  return (socket as { readonly _handle?: ReadableHandle | null })._handle;
}
