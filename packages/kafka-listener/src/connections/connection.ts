import {
  assert,
  type Budget,
  copyIfSmallView,
  createLease,
  type FairScheduler,
  type Lease,
  MalformedError,
  totalBytesOf,
} from "@sordini/base";
import type { ConnectionAdmission } from "@sordini/security";
import { restoreRecords } from "@sordini/wire";
import { inFlightPauseBytes, requestOverheadBytes, requestsPerConnectionMax } from "../limits.ts";
import { ClosingError } from "./closing-error.ts";
import { apiKeyOf, FrameReader } from "./frames.ts";

/** The part of a Duplex stream that a connection uses. Input arrives through `receive`. */
export interface Transport {
  write(bytes: Uint8Array, sent: () => void): unknown;
  cork(): void;
  uncork(): void;
  pause(): unknown;
  resume(): unknown;
  end(): unknown;
  destroy(): unknown;
}

/** A response with its length prefix, in the parts that are written to the socket. */
export interface EncodedResponse {
  readonly parts: readonly Uint8Array[];
  /** Called when the whole response has been handed to the kernel. */
  readonly onSent?: () => void;
}

/** Lets a running request make way for the next one of its connection. */
export interface Pipelining {
  /**
   * Reports that the broker has all batches of this request and will append them before any later
   * ones. If `expectsResponse` is false, the request must end without a response.
   */
  releaseNext(options: { readonly expectsResponse: boolean }): void;
  /** Calls back once another request waits behind this one, so that a long poll can end early. */
  onceNextArrives(callback: () => void): void;
}

/**
 * Handles one request, and returns its response, or null if it has none. Throws or rejects with a
 * MalformedError or a ClosingError to close the connection.
 */
export type Serve = (
  frame: Uint8Array,
  pipelining: Pipelining,
) => EncodedResponse | null | Promise<EncodedResponse | null>;

/** The budgets that all listeners of a process share. Each connection is a client. */
export interface Budgets {
  /** Bytes of requests that are incomplete or have not started. */
  readonly received: Budget<object>;
  /**
   * Bytes of running requests and queued responses, except Produce requests, which the broker core
   * counts.
   */
  readonly inFlight: Budget<object>;
  /** Bytes of responses that have been written but not sent yet. */
  readonly unread: Budget<object>;
  /** Decides in which event-loop tick a request may start. */
  readonly inbound: FairScheduler<object | string>;
}

export interface ConnectionOptions {
  readonly transport: Transport;
  readonly budgets: Budgets;
  /**
   * The budgets treat all connections with the same portion as one. Default: a portion of its own.
   */
  readonly portion?: object | undefined;
  /** Returns the principal of the client. Default: the anonymous principal. */
  readonly principal?: () => string;
  readonly requestBytesMax: number;
  /** Is charged instead of the budgets until the client has authenticated. */
  readonly admission: ConnectionAdmission;
  readonly serve: Serve;
  readonly isProduce: (frame: Uint8Array) => boolean;
  /** Calls back once the broker core accepts more requests from this client. */
  readonly onceAccepting: (callback: () => void) => void;
  /** Whether the next request may start. `next` is null if it has not been read yet. */
  readonly canAccept: (next: Uint8Array | null) => boolean;
  /**
   * Called with true when the connection becomes idle, and with false when it has a request in
   * flight again. It starts idle.
   */
  readonly onIdle: (isIdle: boolean) => void;
  /** Called when the broker closes the connection, with the reason. */
  readonly onRejected: (reason: string) => void;
  /** Called once when the connection has closed, whichever side closed it. */
  readonly onClosed: () => void;
}

interface Request {
  /** The bytes that are charged to `Budgets.inFlight` for this request. */
  chargedBytes: number;
  /** Undefined while the request runs. */
  response: EncodedResponse | null | undefined;
  onNextArrived?: () => void;
}

const noBytes = new Uint8Array(0);

/**
 * One client's connection. Its requests take effect in the order in which they were sent
 * (docs/design/requests.md#order): a request starts when all earlier ones have finished. The one
 * exception is a Produce request behind other Produce requests, which starts as soon as the broker
 * has their batches. Responses leave in the order of the requests.
 *
 * While a request cannot start, the socket is not read, and the bytes behind that request stay
 * unparsed: thousands of small requests would take far more memory than their bytes.
 */
export class Connection {
  readonly #options: ConnectionOptions;
  readonly #portion: object;
  readonly #frames: FrameReader;
  readonly #received: Lease<object>;
  readonly #inFlight: Lease<object>;
  readonly #unread: Lease<object>;
  /** The next request, if it is complete but has not started. */
  #next: Uint8Array | null = null;
  /** Received bytes that have not been parsed yet. */
  #unparsed: Uint8Array = noBytes;
  /** The started requests whose responses have not been written, oldest first. */
  readonly #started: Request[] = [];
  /** Requests that have started and not finished, with or without a response to come. */
  #runningCount = 0;
  /** The running request, if any, that no other request may overlap. */
  #exclusive: Request | null = null;
  /** Whether the request that started last was a Produce request. */
  #isProducing = true;
  /** True if the client has disconnected, but its last Produce requests have yet to start. */
  #isDraining = false;
  /** False while `#next` is queued in the scheduler. */
  #isAdmitted = true;
  #isPaused = false;
  #isAdvancing = false;
  #isWaitingForCapacity = false;
  #isOpen = true;

  constructor(options: ConnectionOptions) {
    this.#options = options;
    this.#portion = options.portion ?? this;
    this.#frames = new FrameReader(options.requestBytesMax);
    const evict = (reason: string): void => this.reject(reason);
    const lease = () => createLease(this.#portion, evict, options.principal);
    [this.#received, this.#inFlight, this.#unread] = [lease(), lease(), lease()];
  }

  get isIdle(): boolean {
    return this.#runningCount === 0 && this.#next === null;
  }

  /** Processes received bytes. The caller may reuse their memory afterwards. */
  receive(chunk: Uint8Array): void {
    // The bytes are copied into a request, and again when that is decoded.
    if (!this.#isOpen || !this.#chargeAdmission(2 * chunk.length)) return;
    this.#unparsed = this.#unparsed.length === 0 ? chunk : Buffer.concat([this.#unparsed, chunk]);
    this.#advance();
    if (this.#unparsed.buffer === chunk.buffer) this.#unparsed = copyOf(this.#unparsed);
  }

  /** Reports that the client has taken part of a large response, so that it has not stalled. */
  onSliceSent(): void {
    this.#options.budgets.unread.recordProgress(this.#unread);
  }

  /** Closes the connection and reports the reason, unless it is closed already. */
  reject(reason: string): void {
    if (!this.#isOpen) return;
    this.#close();
    this.#options.onRejected(reason);
    this.#options.transport.destroy();
  }

  /**
   * Like `reject`, but closes only the sending side, and discards further input. A socket that is
   * destroyed with unread input is reset, which the client would see as a second, unrelated error.
   * The caller must destroy the socket later if the client leaves it open.
   */
  end(reason: string): void {
    if (!this.#isOpen) return;
    this.#close();
    this.#options.onRejected(reason);
    this.#options.transport.resume();
    this.#options.transport.end();
  }

  /**
   * Called when the socket has closed. No more responses are sent. A producer with acks=0 may close
   * right after sending, so the Produce requests that were received in full are still appended.
   */
  closed(): void {
    if (!this.#isOpen) return;
    this.#isDraining = true;
    this.#advance();
  }

  /**
   * Draining stops at the first request that is not a Produce request. Such a request could wait
   * for a long time, and its client is gone.
   */
  get #isDrained(): boolean {
    if (this.#exclusive !== null && !this.#isProducing) return true;
    return this.#next === null ? this.#unparsed.length === 0 : !this.#options.isProduce(this.#next);
  }

  #close(): void {
    this.#isOpen = false;
    this.#next = null;
    this.#unparsed = noBytes;
    this.#started.length = 0;
    const { received, inFlight, unread } = this.#options.budgets;
    received.resize(this.#received, 0);
    inFlight.resize(this.#inFlight, 0);
    unread.resize(this.#unread, 0);
    this.#options.onClosed();
  }

  /** Parses and starts requests until one has to wait or the input is used up. */
  #advance(): void {
    if (this.#isAdvancing) return; // A request finished synchronously; the loop below continues.
    this.#isAdvancing = true;
    while (this.#isOpen) {
      if (this.#isDraining && this.#isDrained) this.#close();
      else if (!(this.#next === null ? this.#readNext() : this.#startNext())) break;
    }
    this.#isAdvancing = false;
    if (!this.#isOpen) return;
    // A small remainder is copied so that it does not keep a large buffer alive.
    if (2 * this.#unparsed.length < this.#unparsed.buffer.byteLength)
      this.#unparsed = copyOf(this.#unparsed);
    this.#countReceived();
    this.#pauseOrResume();
  }

  /** Returns false if there is no input, or if parsing has to wait. */
  #readNext(): boolean {
    if (this.#unparsed.length === 0 || this.#isBlocked) return false;
    this.#closeOnClientError(() => {
      const taken = this.#frames.read(this.#unparsed);
      this.#unparsed = taken < this.#unparsed.length ? this.#unparsed.subarray(taken) : noBytes;
    });
    const frame = this.#isOpen ? this.#frames.take() : null;
    if (frame === null) return this.#isOpen;
    if (!this.#chargeAdmission(requestOverheadBytes)) return false;
    if (this.isIdle) this.#options.onIdle(false);
    this.#next = frame;
    this.#exclusive?.onNextArrived?.();
    const { inbound } = this.#options.budgets;
    this.#isAdmitted = inbound.tryStart(this.#portion, frame.length);
    if (this.#isAdmitted) return true;
    // Principals are served in rotation, so that many connections do not give one more time.
    // A request may still start at once, above, while other connections of its principal wait.
    const { portion, principal } = this.#options;
    inbound.enqueue(portion ?? principal?.() ?? this, () => {
      // Using `frame` here would keep it in memory after the connection has closed.
      inbound.charge(this.#next?.length ?? 0);
      this.#isAdmitted = true;
      this.#advance();
    });
    return true;
  }

  /** Returns false if the next request has to wait. */
  #startNext(): boolean {
    const frame = this.#next as Uint8Array;
    if (!this.#isAdmitted) return false;
    const isProduce = this.#options.isProduce(frame);
    if (isProduce ? this.#exclusive !== null : this.#runningCount > 0) return false;
    const chargedBytes = isProduce || this.#options.admission.isPending ? 0 : chargeOf(frame);
    if (!this.#canStart(chargedBytes)) return false;
    this.#next = null;
    this.#isProducing = isProduce;
    this.#start(frame, chargedBytes);
    return true;
  }

  /** No new request is read while none could start. A partly received one is read to its end. */
  get #isBlocked(): boolean {
    return this.#frames.isBetweenRequests && !this.#canStart(0);
  }

  #canStart(chargedBytes: number): boolean {
    const { budgets, canAccept, onceAccepting } = this.#options;
    if (this.#started.length >= requestsPerConnectionMax || this.#isWaitingForCapacity)
      return false;
    if (!this.#hasCapacity(budgets.unread)) return false;
    if (chargedBytes > 0 && !this.#hasCapacity(budgets.inFlight)) return false;
    if (canAccept(this.#next)) return true;
    this.#waitForCapacity(onceAccepting);
    return false;
  }

  #hasCapacity(budget: Budget<object>): boolean {
    if (budget.hasCapacity(this.#portion)) return true;
    this.#waitForCapacity((callback) => budget.onceAvailable(this.#portion, callback));
    return false;
  }

  #waitForCapacity(onceAvailable: (callback: () => void) => void): void {
    this.#isWaitingForCapacity = true;
    onceAvailable(() => {
      this.#isWaitingForCapacity = false;
      this.#advance();
    });
  }

  #start(frame: Uint8Array, chargedBytes: number): void {
    const request: Request = { chargedBytes: 0, response: undefined };
    this.#started.push(request);
    this.#runningCount += 1;
    this.#exclusive = request;
    this.#setChargedBytes(request, chargedBytes);
    if (!this.#isOpen) return; // The budget has evicted this connection.
    this.#closeOnClientError(() => {
      const response = this.#options.serve(frame, {
        releaseNext: ({ expectsResponse }) => this.#releaseNext(request, expectsResponse),
        onceNextArrives: (callback) => {
          if (this.#next === null) request.onNextArrived = callback;
          else callback();
        },
      });
      if (response instanceof Promise) void this.#awaitResponse(request, response);
      else this.#onFinished(request, response);
    });
  }

  /** A request without a response takes no response slot; the broker bounds such requests. */
  #releaseNext(request: Request, expectsResponse: boolean): void {
    if (!this.#isOpen) return;
    assert(this.#exclusive === request, "releaseNext must be called once, by the running request");
    this.#exclusive = null;
    if (!expectsResponse) this.#started.pop();
    this.#advance();
  }

  async #awaitResponse(request: Request, pending: Promise<EncodedResponse | null>): Promise<void> {
    try {
      this.#onFinished(request, await pending);
    } catch (error) {
      this.#closeOnClientError(() => {
        throw error;
      });
    }
  }

  #onFinished(request: Request, response: EncodedResponse | null): void {
    if (!this.#isOpen) return;
    request.response = response;
    this.#runningCount -= 1;
    if (this.#exclusive === request) this.#exclusive = null;
    if (request === this.#started[0]) this.#sendFinished();
    else this.#setChargedBytes(request, queuedBytesOf(response));
    if (this.#isOpen && this.isIdle) this.#options.onIdle(true);
    this.#advance();
  }

  /** Sends the responses that no longer wait for an earlier one. */
  #sendFinished(): void {
    const { transport } = this.#options;
    transport.cork();
    for (let first = this.#started[0]; first?.response !== undefined; first = this.#started[0]) {
      this.#started.shift();
      this.#setChargedBytes(first, 0);
      if (first.response !== null && !this.#isDraining) this.#send(first.response);
    }
    transport.uncork();
  }

  #setChargedBytes(request: Request, chargedBytes: number): void {
    if (!this.#isOpen) return;
    const { inFlight } = this.#options.budgets;
    const change = chargedBytes - request.chargedBytes;
    request.chargedBytes = chargedBytes;
    inFlight.resize(this.#inFlight, this.#inFlight.bytes + change);
  }

  #send({ parts, onSent }: EncodedResponse): void {
    const { transport, budgets, admission } = this.#options;
    if (admission.isPending && !this.#chargeAdmission(totalBytesOf(parts))) return;
    if (admission.isPending) admission.onResponse();
    const bytes = admission.isPending ? 0 : totalBytesOf(parts);
    budgets.unread.resize(this.#unread, this.#unread.bytes + bytes);
    if (!this.#isOpen) return; // The budget has evicted this connection.
    const sent = (): void => {
      if (!this.#isOpen) return;
      budgets.unread.resize(this.#unread, this.#unread.bytes - bytes);
      onSent?.();
    };
    const last = parts.length - 1;
    // A client that does not read would keep the buffers of its responses in memory.
    const isBehindUnsent = this.#unread.bytes > bytes;
    for (const [index, part] of parts.entries()) {
      transport.write(isBehindUnsent ? copyIfSmallView(part) : part, index < last ? ignore : sent);
    }
  }

  /** Returns false if the client has exceeded the limits that apply before authentication. */
  #chargeAdmission(bytes: number): boolean {
    if (this.#options.admission.charge(bytes)) return true;
    this.#close();
    return false;
  }

  #countReceived(): void {
    if (this.#options.admission.isPending) return;
    const { received } = this.#options.budgets;
    const bytes = this.#frames.allocatedBytes + this.#unparsed.length + (this.#next?.length ?? 0);
    received.resize(this.#received, bytes);
  }

  #pauseOrResume(): void {
    const isPaused = this.#next !== null || this.#isBlocked;
    if (!this.#isOpen || isPaused === this.#isPaused) return;
    this.#isPaused = isPaused;
    if (isPaused) this.#options.transport.pause();
    else this.#options.transport.resume();
  }

  /** A client's error closes the connection. Any other error is a bug and ends the process. */
  #closeOnClientError(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (!(error instanceof MalformedError || error instanceof ClosingError)) throw error;
      this.reject(error.message);
    }
  }
}

/**
 * Returns the bytes to charge for a queued response. A response with `onSent` counts as 0, because
 * its handler charges it to another budget.
 */
function queuedBytesOf(response: EncodedResponse | null): number {
  return response === null || response.onSent !== undefined ? 0 : totalBytesOf(response.parts);
}

function copyOf(bytes: Uint8Array): Uint8Array {
  return bytes.length === 0 ? noBytes : new Uint8Array(bytes);
}

function ignore(): void {
  // Only the last part of a response needs a callback.
}

/**
 * RestoreRecords must carry any batch that Produce has accepted, even one that exceeds a
 * connection's limit. Its charge still pauses the connection, and bounds how many are in flight.
 */
function chargeOf(frame: Uint8Array): number {
  const apiKey = apiKeyOf(frame);
  return apiKey === restoreRecords.key ? Math.min(frame.length, inFlightPauseBytes) : frame.length;
}
