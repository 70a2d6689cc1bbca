import { assert } from "@sordini/base";
import {
  bytesOf,
  CallError,
  type Handlers,
  type Method,
  type Origin,
  type ServerStream,
  sendable,
  toCallError,
  type UnaryHandler,
} from "@sordini/rpc";
import { type ConnectionIdentity, plaintextIdentity, principalOf } from "@sordini/security";

/** Sends the responses of a call back over its connection. */
export interface Responder {
  /** The client's address. */
  readonly peer: string;
  /** The identity of the connection. Default: that of a PLAINTEXT listener. */
  readonly identity?: ConnectionIdentity;
  message(bytes: Buffer): void;
  /** Sends the response to a unary call, which ends the call. */
  respond(bytes: Buffer): void;
  /** Returns false if the connection is full, and then calls `onDrain` once it has drained. */
  hasCapacity(onDrain: () => void): boolean;
  /** Ends the call without another message. A null error means success. */
  end(error: CallError | null): void;
}

/** The server's end of one call. */
export interface ServerEnd {
  receive(bytes: Buffer): void;
  /** Called when the client cancels the call or the connection is lost. */
  cancel(): void;
}

interface Served {
  readonly method: Method;
  readonly handler: unknown;
}

/** The simulated counterpart of GrpcServer. */
export class InMemoryServer {
  readonly #served = new Map<string, Served>();

  add<Service extends Record<string, Method>>(service: Service, handlers: Handlers<Service>): void {
    for (const [name, method] of Object.entries(service)) {
      assert(method.requestStream === method.responseStream, `${name} streams one way only`);
      this.#served.set(method.path, { method, handler: handlers[name] });
    }
  }

  /** Starts a call. For an unknown method or a missing login, it ends the call and returns null. */
  accept(path: string, responder: Responder): ServerEnd | null {
    const served = this.#served.get(path);
    if (served === undefined) {
      responder.end(new CallError("unknownMethod", `nothing serves ${path}`));
      return null;
    }
    const origin = originOf(responder);
    if (origin.principal === null) {
      responder.end(new CallError("unreachable", "the connection has not logged in"));
      return null;
    }
    const { method, handler } = served;
    if (!method.requestStream) {
      return unaryEnd({ method, responder, origin, handler: handler as UnaryHandler<Method> });
    }
    const stream = new InMemoryServerStream(method, responder, origin);
    (handler as (stream: ServerStream<Method>) => void)(stream);
    return stream;
  }
}

function unaryEnd({
  method,
  responder,
  origin,
  handler,
}: {
  readonly method: Method;
  readonly responder: Responder;
  readonly origin: Origin;
  readonly handler: UnaryHandler<Method>;
}): ServerEnd {
  return {
    receive: (bytes) => {
      const request = method.requestDeserialize(bytes);
      Promise.resolve()
        .then(() => handler(request, origin))
        .then(
          (response) => responder.respond(bytesOf(method.responseSerialize(response))),
          (error: unknown) => responder.end(toCallError(sendable(error))),
        );
    },
    // As in grpc-js, a unary handler is not notified and runs to completion.
    cancel: () => {},
  };
}

/** Simulated calls carry no gRPC metadata. */
const metadata: Origin["metadata"] = { get: () => [] };

function originOf({ peer, identity = plaintextIdentity }: Responder): Origin {
  return { getPeer: () => peer, metadata, identity, principal: principalOf(identity) };
}

type Listener = (argument: never) => void;

/** The simulated counterpart of grpc-js's ServerDuplexStream. */
class InMemoryServerStream implements ServerStream<Method>, ServerEnd {
  readonly identity: ConnectionIdentity;
  readonly principal: string | null;
  readonly #method: Method;
  readonly #responder: Responder;
  readonly #listeners = new Map<string, Listener[]>();
  #isOpen = true;

  constructor(method: Method, responder: Responder, origin: Origin) {
    this.identity = origin.identity;
    this.principal = origin.principal;
    this.#method = method;
    this.#responder = responder;
  }

  on(event: string, listener: Listener): this {
    const listeners = this.#listeners.get(event) ?? [];
    listeners.push(listener);
    this.#listeners.set(event, listeners);
    return this;
  }

  getPeer(): string {
    return this.#responder.peer;
  }

  get metadata(): Origin["metadata"] {
    return metadata;
  }

  write(message: never, sent: () => void = () => {}): boolean {
    if (!this.#isOpen) return true;
    this.#responder.message(bytesOf(this.#method.responseSerialize(message)));
    const hasCapacity = this.#responder.hasCapacity(() => {
      if (!this.#isOpen) return;
      sent();
      this.#fire("drain");
    });
    if (hasCapacity) sent();
    return hasCapacity;
  }

  end(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#responder.end(null);
  }

  emit(event: "error", error: Error): boolean {
    if (!this.#isOpen) return false;
    this.#isOpen = false;
    this.#fire(event, error);
    this.#responder.end(toCallError(error));
    return true;
  }

  receive(bytes: Buffer): void {
    if (this.#isOpen) this.#fire("data", this.#method.requestDeserialize(bytes));
  }

  cancel(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#fire("cancelled");
  }

  #fire(event: string, argument?: unknown): void {
    for (const listener of this.#listeners.get(event) ?? []) listener(argument as never);
  }
}
