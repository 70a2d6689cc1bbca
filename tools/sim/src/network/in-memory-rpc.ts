import type { Timers } from "@sordini/base";
import type {
  Address,
  Connection,
  OpenStream,
  StreamHandlers,
  Transport,
} from "@sordini/client/internal";
import {
  bytesOf,
  CallError,
  type Method,
  type ReceivedResponseOf,
  type RequestOf,
} from "@sordini/rpc";
import { type ConnectionIdentity, plaintextIdentity } from "@sordini/security";
import type { InMemoryServer, ServerEnd } from "./in-memory-server.ts";

// The SDK's transport over a simulated network. Messages are serialized, so that the two sides
// never share memory. The link alone decides whether and when each message arrives.

export type Side = "client" | "server";

/** Opens connections that behave like TCP: each direction is ordered, and both break together. */
export interface Link {
  /** Never invokes a callback before it has returned. */
  connect(options: {
    readonly to: Address;
    /**
     * Called once per side when the connection is lost. Nothing is delivered to that side
     * afterwards. If `wasOpen` is false, it was never established and the server received nothing.
     */
    readonly onBroken: (side: Side, reason: string, wasOpen: boolean) => void;
  }): LinkConnection;
}

export interface LinkConnection {
  /** Unique in its network, and the same in every run of a seed. */
  readonly id: number;
  /** Runs `callback` on the given side, after everything that was sent there before. */
  deliver(to: Side, callback: () => void): void;
  /** Returns the number of messages in flight to the given side. */
  inFlight(to: Side): number;
  /** Runs `callback` once on the sending side when at most `below` messages are in flight. */
  onceDrained(to: Side, below: number, callback: () => void): void;
  /** Closes one side. The other side notices after it has received everything that was sent. */
  close(by: Side): void;
}

export interface InMemoryTransportOptions {
  readonly link: Link;
  /** The timers of the client's process. */
  readonly timers: Timers;
  /** Looks up the server at an address. It runs on the server's side when a call begins. */
  readonly serverAt: (address: Address) => InMemoryServer | undefined;
  /** Identifies the client, on the server's side, when a call begins. Default: anonymous. */
  readonly identify?: () => ConnectionIdentity;
  /** The number of messages in flight at which `write` returns false. grpc-js uses 16. */
  readonly inFlightMax?: number;
}

const inFlightMaxDefault = 16;

export function inMemoryTransport(options: InMemoryTransportOptions): Transport {
  return { connect: (address) => new InMemoryConnection(address, options) };
}

/** A channel that connects on demand, and reconnects after a connection is lost. */
class InMemoryConnection implements Connection {
  readonly #address: Address;
  readonly #options: InMemoryTransportOptions;
  #wire: Wire | null = null;

  constructor(address: Address, options: InMemoryTransportOptions) {
    this.#address = address;
    this.#options = options;
  }

  unary<M extends Method>(
    method: M,
    request: RequestOf<M>,
    { timeoutMs }: { readonly timeoutMs: number },
  ): Promise<ReceivedResponseOf<M>> {
    return new Promise((resolve, reject) => {
      const call = new ClientCall(this.#connected(), method, {
        onMessage: (response) => {
          timer.cancel();
          call.finish();
          resolve(response);
        },
        onDrain: () => {},
        onClosed: (error) => {
          timer.cancel();
          reject(error);
        },
      });
      const timer = this.#options.timers.after(timeoutMs, () => {
        call.cancel();
        reject(new CallError("timedOut", `no response within ${timeoutMs} ms`));
      });
      call.write(request);
    });
  }

  openStream<M extends Method>(method: M, handlers: StreamHandlers<M>): OpenStream<M> {
    return new ClientCall(this.#connected(), method, handlers);
  }

  close(): void {
    this.#wire?.close();
    this.#wire = null;
  }

  #connected(): Wire {
    if (this.#wire !== null) return this.#wire;
    const wire = new Wire(this.#address, this.#options, () => {
      if (this.#wire === wire) this.#wire = null;
    });
    this.#wire = wire;
    return wire;
  }
}

/** The part of a call that is notified when its connection is lost. */
interface ClientEnd {
  fail(error: CallError): void;
}

/** One connection of the link, with its calls. */
class Wire {
  readonly #options: InMemoryTransportOptions;
  readonly #address: Address;
  readonly #connection: LinkConnection;
  readonly #onGone: () => void;
  /** The client's address as the server sees it. */
  readonly peer: string;
  readonly clientEnds = new Set<ClientEnd>();
  readonly serverEnds = new Set<ServerEnd>();
  readonly #drainListeners: Record<Side, (() => void)[]> = { client: [], server: [] };

  constructor(address: Address, options: InMemoryTransportOptions, onGone: () => void) {
    this.#address = address;
    this.#options = options;
    this.#onGone = onGone;
    this.#connection = options.link.connect({
      to: address,
      onBroken: (side, reason, wasOpen) => {
        if (side === "server") this.#cancelAll();
        else this.#failAll(new CallError(wasOpen ? "broken" : "unreachable", reason));
      },
    });
    this.peer = `wire ${String(this.#connection.id).padStart(10, "0")}`;
  }

  /** The server. Only use it on the server's side. */
  get server(): InMemoryServer | undefined {
    return this.#options.serverAt(this.#address);
  }

  /** Returns the client's identity. Only use it on the server's side. */
  identify(): ConnectionIdentity {
    return this.#options.identify?.() ?? plaintextIdentity;
  }

  deliver(to: Side, callback: () => void): void {
    this.#connection.deliver(to, callback);
  }

  /** Returns false if the direction is full, and then calls `onDrain` once it has drained. */
  hasCapacity(to: Side, onDrain: () => void): boolean {
    const { inFlightMax = inFlightMaxDefault } = this.#options;
    if (this.#connection.inFlight(to) < inFlightMax) return true;
    const waiting = this.#drainListeners[to];
    waiting.push(onDrain);
    if (waiting.length === 1) {
      this.#connection.onceDrained(to, inFlightMax >> 1, () => {
        for (const call of waiting.splice(0)) call();
      });
    }
    return false;
  }

  close(): void {
    this.#connection.close("client");
    this.#failAll(new CallError("cancelled", "the connection was closed"));
  }

  /** Closes the connection from the server's side, because no server is running there. */
  refuse(): void {
    this.#connection.close("server");
  }

  #failAll(error: CallError): void {
    this.#onGone();
    for (const end of [...this.clientEnds]) end.fail(error);
  }

  #cancelAll(): void {
    for (const end of [...this.serverEnds]) end.cancel();
    this.serverEnds.clear();
  }
}

/** The client's end of one unary or streaming call. */
class ClientCall<M extends Method> implements OpenStream<M>, ClientEnd {
  readonly #wire: Wire;
  readonly #method: M;
  readonly #handlers: StreamHandlers<M>;
  readonly #onDrain = (): void => {
    if (this.#isOpen) this.#handlers.onDrain();
  };
  /** Only used on the server's side. */
  #serverEnd: ServerEnd | null = null;
  #isOpen = true;

  constructor(wire: Wire, method: M, handlers: StreamHandlers<M>) {
    this.#wire = wire;
    this.#method = method;
    this.#handlers = handlers;
    wire.clientEnds.add(this);
    wire.deliver("server", () => this.#begin());
  }

  write(message: RequestOf<M>): boolean {
    if (!this.#isOpen) return true;
    const bytes = bytesOf(this.#method.requestSerialize(message as never));
    this.#wire.deliver("server", () => this.#serverEnd?.receive(bytes));
    return this.#wire.hasCapacity("server", this.#onDrain);
  }

  /** Marks the call as complete. */
  finish(): void {
    this.#isOpen = false;
    this.#wire.clientEnds.delete(this);
  }

  cancel(): void {
    if (!this.#isOpen) return;
    this.finish();
    this.#wire.deliver("server", () => this.#detach()?.cancel());
  }

  fail(error: CallError): void {
    if (!this.#isOpen) return;
    this.finish();
    this.#handlers.onClosed(error);
  }

  #begin(): void {
    const wire = this.#wire;
    if (wire.server === undefined) {
      wire.refuse();
      return;
    }
    this.#serverEnd = wire.server.accept(this.#method.path, {
      peer: wire.peer,
      identity: wire.identify(),
      message: (bytes) => wire.deliver("client", () => this.#receive(bytes)),
      respond: (bytes) => {
        this.#detach();
        wire.deliver("client", () => this.#receive(bytes));
      },
      hasCapacity: (onDrain) => wire.hasCapacity("client", onDrain),
      end: (error) => {
        this.#detach();
        const ended = error ?? new CallError("broken", "the broker ended the stream");
        wire.deliver("client", () => this.fail(ended));
      },
    });
    if (this.#serverEnd !== null) wire.serverEnds.add(this.#serverEnd);
  }

  #receive(bytes: Buffer): void {
    if (!this.#isOpen) return;
    const message = this.#method.responseDeserialize(bytes);
    this.#handlers.onMessage(message as ReceivedResponseOf<M>);
  }

  /** Detaches the server's end of the call and returns it. It runs on the server's side. */
  #detach(): ServerEnd | null {
    const end = this.#serverEnd;
    this.#serverEnd = null;
    if (end !== null) this.#wire.serverEnds.delete(end);
    return end;
  }
}
