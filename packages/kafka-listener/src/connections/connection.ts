import {
  assert,
  type Budget,
  createLease,
  type FairScheduler,
  type Lease,
  MalformedError,
} from "@sordini/base";
import { requestsPerConnectionMax } from "../limits.ts";
import { ClosingError } from "./closing-error.ts";
import { FrameReader } from "./frames.ts";

/** What goes out to the client. A socket of Node's is one. */
export interface Transport {
  write(bytes: Uint8Array, sent: () => void): unknown;
  cork(): void;
  uncork(): void;
  pause(): unknown;
  resume(): unknown;
  destroy(): unknown;
}

/** An answer, ready to leave. */
export interface Answer {
  readonly parts: readonly Uint8Array[];
  /** All of it has left the memory of this process. */
  readonly onSent?: () => void;
}

/** Lets a running Produce request tell its connection that the next one may start. */
export interface Pipelining {
  /**
   * The core has all batches of this request and will append them before any that it is given
   * later. With `expectsResponse` false the request must end without a response.
   */
  releaseNext(options: { readonly expectsResponse: boolean }): void;
}

/**
 * Handles one request, and returns its response, or null if it has none. Throws or rejects with a
 * MalformedError or a ClosingError to close the connection.
 */
export type Serve = (
  frame: Uint8Array,
  pipelining: Pipelining,
) => Answer | null | Promise<Answer | null>;

/** What all connections of a process share, whichever listener they came through. */
export interface Budgets {
  /** Bytes of requests that have not begun, whole or not. */
  readonly received: Budget<object>;
  /** Bytes of requests that are not answered yet, except Produce, which the core counts. */
  readonly atWork: Budget<object>;
  /** Bytes of answers that have not left yet. */
  readonly unread: Budget<object>;
  /** When clients' bytes are taken in. */
  readonly inbound: FairScheduler<object>;
}

export interface ConnectionOptions {
  readonly transport: Transport;
  readonly budgets: Budgets;
  readonly requestBytesMax: number;
  readonly serve: Serve;
  readonly isProduce: (frame: Uint8Array) => boolean;
  /** Calls back once the broker core accepts more requests from this client. */
  readonly onceAccepting: (callback: () => void) => void;
  readonly canAccept: () => boolean;
  /** Hears when it has no request any more (true) or has one again; it has none at first. */
  readonly onIdle: (isIdle: boolean) => void;
  /** It was closed from here, for this reason. */
  readonly onRefused: (why: string) => void;
  /** It is closed, by whomever; said once. */
  readonly onClosed: () => void;
}

interface Request {
  /** What of it counts as being at work. */
  weight: number;
  /** Undefined while the request runs. */
  answer: Answer | null | undefined;
}

const nothing = new Uint8Array(0);

/**
 * One client's connection. Its requests take effect in the order in which they were sent
 * (docs/adr/0030): a request starts when all earlier ones have finished. The one exception is a
 * Produce request behind other Produce requests, which starts as soon as the core has their
 * batches. Responses leave in the order of the requests.
 *
 * While a request cannot start, the socket is not read, and the bytes behind that request stay
 * unparsed: thousands of small requests would take far more memory than their bytes.
 */
export class Connection {
  readonly #options: ConnectionOptions;
  readonly #frames: FrameReader;
  readonly #received: Lease<object>;
  readonly #atWork: Lease<object>;
  readonly #unread: Lease<object>;
  /** Whole, and not begun. */
  #next: Uint8Array | null = null;
  /** Came behind it. */
  #rest: Uint8Array = nothing;
  /** Begun, and their answers have not left, oldest first. */
  readonly #begun: Request[] = [];
  /** Requests that have started and not finished, with or without a response to come. */
  #runningCount = 0;
  /** The running request, if any, that no other request may overlap. */
  #exclusive: Request | null = null;
  /** Whether the request that started last was a Produce request. */
  #isProducing = true;
  /** The client is gone, but Produce requests that it sent before have yet to start. */
  #isDraining = false;
  /** False: `#next` waits for others' bytes to be taken in. */
  #isInTurn = true;
  #isPaused = false;
  #isGoingOn = false;
  #isAwaitingRoom = false;
  #isOpen = true;

  constructor(options: ConnectionOptions) {
    this.#options = options;
    this.#frames = new FrameReader(options.requestBytesMax);
    const giveUp = (why: string): void => this.refuse(why);
    const holder = () => createLease(this, giveUp);
    [this.#received, this.#atWork, this.#unread] = [holder(), holder(), holder()];
  }

  get isIdle(): boolean {
    return this.#runningCount === 0 && this.#next === null;
  }

  /** What has come; the memory may be used again afterwards. */
  receive(chunk: Uint8Array): void {
    if (!this.#isOpen) return;
    this.#rest = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    this.#goOn();
    if (this.#rest.buffer === chunk.buffer) this.#rest = copyOf(this.#rest);
  }

  /** Closes it from here; says so once. */
  refuse(why: string): void {
    if (!this.#isOpen) return;
    this.#close();
    this.#options.onRefused(why);
    this.#options.transport.destroy();
  }

  /**
   * The socket has closed, and no response is sent any more. A producer with acks=0 may close right
   * after sending, so the Produce requests that were received in full are still appended.
   */
  closed(): void {
    if (!this.#isOpen) return;
    this.#isDraining = true;
    this.#goOn();
  }

  /** Draining stops at any other request, which might wait long and whose client is gone. */
  get #isDrained(): boolean {
    if (this.#exclusive !== null && !this.#isProducing) return true;
    return this.#next === null ? this.#rest.length === 0 : !this.#options.isProduce(this.#next);
  }

  #close(): void {
    this.#isOpen = false;
    this.#next = null;
    this.#rest = nothing;
    this.#begun.length = 0;
    const { received, atWork, unread } = this.#options.budgets;
    received.resize(this.#received, 0);
    atWork.resize(this.#atWork, 0);
    unread.resize(this.#unread, 0);
    this.#options.onClosed();
  }

  /** Begins what may begin, and reads what has come, as far as nothing has to wait. */
  #goOn(): void {
    if (this.#isGoingOn) return; // an answer that was there at once: the loop goes on
    this.#isGoingOn = true;
    while (this.#isOpen) {
      if (this.#isDraining && this.#isDrained) this.#close();
      else if (!(this.#next === null ? this.#readNext() : this.#beginNext())) break;
    }
    this.#isGoingOn = false;
    if (!this.#isOpen) return;
    // Or little would keep the memory of much.
    if (2 * this.#rest.length < this.#rest.buffer.byteLength) this.#rest = copyOf(this.#rest);
    this.#countReceived();
    this.#pauseOrResume();
  }

  /** False: there is nothing more to read, or it has to wait. */
  #readNext(): boolean {
    if (this.#rest.length === 0 || this.#isFull) return false;
    this.#attempt(() => {
      const taken = this.#frames.read(this.#rest);
      this.#rest = taken < this.#rest.length ? this.#rest.subarray(taken) : nothing;
    });
    const frame = this.#isOpen ? this.#frames.take() : null;
    if (frame === null) return this.#isOpen;
    if (this.isIdle) this.#options.onIdle(false);
    this.#next = frame;
    const { inbound } = this.#options.budgets;
    this.#isInTurn = inbound.tryStart(this, frame.length);
    if (this.#isInTurn) return true;
    inbound.enqueue(this, () => {
      inbound.charge(frame.length);
      this.#isInTurn = true;
      this.#goOn();
    });
    return true;
  }

  /** False: it has to wait. */
  #beginNext(): boolean {
    const frame = this.#next as Uint8Array;
    if (!this.#isInTurn) return false;
    const isProduce = this.#options.isProduce(frame);
    if (isProduce ? this.#exclusive !== null : this.#runningCount > 0) return false;
    const weight = isProduce ? 0 : frame.length;
    if (!this.#mayBegin(weight)) return false;
    this.#next = null;
    this.#isProducing = isProduce;
    this.#begin(frame, weight);
    return true;
  }

  /** A request that could not begin is not read either, unless a part of it is here. */
  get #isFull(): boolean {
    return this.#frames.isBetween && !this.#mayBegin(0);
  }

  #mayBegin(weight: number): boolean {
    const { budgets, canAccept, onceAccepting } = this.#options;
    if (this.#begun.length >= requestsPerConnectionMax || this.#isAwaitingRoom) return false;
    if (!this.#hasRoom(budgets.unread)) return false;
    if (weight > 0 && !this.#hasRoom(budgets.atWork)) return false;
    if (canAccept()) return true;
    this.#awaitRoom(onceAccepting);
    return false;
  }

  #hasRoom(ledger: Budget<object>): boolean {
    if (ledger.hasCapacity(this)) return true;
    this.#awaitRoom((callback) => ledger.onceAvailable(this, callback));
    return false;
  }

  #awaitRoom(onceRoom: (callback: () => void) => void): void {
    this.#isAwaitingRoom = true;
    onceRoom(() => {
      this.#isAwaitingRoom = false;
      this.#goOn();
    });
  }

  #begin(frame: Uint8Array, weight: number): void {
    const request: Request = { weight: 0, answer: undefined };
    this.#begun.push(request);
    this.#runningCount += 1;
    this.#exclusive = request;
    this.#count(request, weight);
    if (!this.#isOpen) return; // that was too much
    this.#attempt(() => {
      const answer = this.#options.serve(frame, {
        releaseNext: ({ expectsResponse }) => this.#releaseNext(request, expectsResponse),
      });
      if (answer instanceof Promise) void this.#awaitAnswer(request, answer);
      else this.#answered(request, answer);
    });
  }

  /** A request without a response takes none of the slots for responses; the core bounds those. */
  #releaseNext(request: Request, expectsResponse: boolean): void {
    if (!this.#isOpen) return;
    assert(this.#exclusive === request, "a request releases the next one once, while it runs");
    this.#exclusive = null;
    if (!expectsResponse) this.#begun.pop();
    this.#goOn();
  }

  async #awaitAnswer(request: Request, pending: Promise<Answer | null>): Promise<void> {
    try {
      this.#answered(request, await pending);
    } catch (error) {
      this.#attempt(() => {
        throw error;
      });
    }
  }

  #answered(request: Request, answer: Answer | null): void {
    if (!this.#isOpen) return;
    request.answer = answer;
    this.#runningCount -= 1;
    if (this.#exclusive === request) this.#exclusive = null;
    if (request === this.#begun[0]) this.#sendFinished();
    else this.#count(request, heldBytesOf(answer));
    if (this.#isOpen && this.isIdle) this.#options.onIdle(true);
    this.#goOn();
  }

  /** Sends the responses that no longer wait for an earlier one. */
  #sendFinished(): void {
    const { transport } = this.#options;
    transport.cork();
    for (let first = this.#begun[0]; first?.answer !== undefined; first = this.#begun[0]) {
      this.#begun.shift();
      this.#count(first, 0);
      if (first.answer !== null && !this.#isDraining) this.#send(first.answer);
    }
    transport.uncork();
  }

  #count(request: Request, weight: number): void {
    if (!this.#isOpen) return;
    const { atWork } = this.#options.budgets;
    const change = weight - request.weight;
    request.weight = weight;
    atWork.resize(this.#atWork, this.#atWork.bytes + change);
  }

  #send({ parts, onSent }: Answer): void {
    const { transport, budgets } = this.#options;
    const bytes = bytesOf(parts);
    budgets.unread.resize(this.#unread, this.#unread.bytes + bytes);
    if (!this.#isOpen) return; // that was too much
    const sent = (): void => {
      if (!this.#isOpen) return;
      budgets.unread.resize(this.#unread, this.#unread.bytes - bytes);
      onSent?.();
    };
    const last = parts.length - 1;
    for (const [index, part] of parts.entries())
      transport.write(part, index < last ? ignore : sent);
  }

  #countReceived(): void {
    const { received } = this.#options.budgets;
    const bytes = this.#frames.heldBytes + this.#rest.length + (this.#next?.length ?? 0);
    received.resize(this.#received, bytes);
  }

  #pauseOrResume(): void {
    const isPaused = this.#next !== null || this.#isFull;
    if (!this.#isOpen || isPaused === this.#isPaused) return;
    this.#isPaused = isPaused;
    if (isPaused) this.#options.transport.pause();
    else this.#options.transport.resume();
  }

  /** Nonsense ends the connection; any other error is one of our own and ends the process. */
  #attempt(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (!(error instanceof MalformedError || error instanceof ClosingError)) throw error;
      this.refuse(error.message);
    }
  }
}

/** Of an answer that waits for an earlier one. Who hears when it is sent counts it himself. */
function heldBytesOf(answer: Answer | null): number {
  return answer === null || answer.onSent !== undefined ? 0 : bytesOf(answer.parts);
}

function bytesOf(parts: readonly Uint8Array[]): number {
  return parts.reduce((sum, { length }) => sum + length, 0);
}

function copyOf(bytes: Uint8Array): Uint8Array {
  return bytes.length === 0 ? nothing : new Uint8Array(bytes);
}

function ignore(): void {
  // Told of the last part only.
}
