import type { ConnectionIdentity } from "@sordini/security";
import type { Delegation } from "./delegation.ts";
import type { Method, ReceivedRequestOf, ResponseOf } from "./services.ts";

// The types of a service's handlers. They do not depend on grpc-js, so tests need no sockets.

/** The credentials of a call. Headers count only in a relay stream of a verified broker. */
export interface CallIdentity {
  readonly identity: ConnectionIdentity;
  /** Set if a broker calls on behalf of a user. */
  readonly delegation?: Delegation | undefined;
}

/** Identifies the client that made a call. */
export interface Origin extends CallIdentity {
  /** Returns the client's address. Two connections may have the same one. */
  getPeer(): string;
}

/** The server's end of a bidirectional stream. An error of either side is emitted as "error". */
export interface ServerStream<M extends Method> extends Origin {
  on(event: "data", listener: (message: ReceivedRequestOf<M>) => void): unknown;
  /** "drain" follows a `write` that returned false. "end" means that no more messages arrive. */
  on(event: "drain" | "end", listener: () => void): unknown;
  /** The client has cancelled the stream, or its connection broke. */
  on(event: "cancelled", listener: () => void): unknown;
  on(event: "error", listener: (error: Error) => void): unknown;
  /**
   * Returns false if the caller should wait for "drain". Calls `sent` once the message has been
   * sent.
   */
  write(message: ResponseOf<M>, sent?: () => void): boolean;
  /** Stops "data" events until `resume`, so that flow control slows the client down. */
  pause(): unknown;
  resume(): unknown;
  /** Ends the stream successfully. */
  end(): unknown;
  /** Ends the stream with the error, and also emits it to the stream's own listeners. */
  emit(event: "error", error: Error): boolean;
}

/** The server's end of a server-streaming call. */
export interface ServerCall<M extends Method> {
  readonly request: ReceivedRequestOf<M>;
  on(event: "cancelled", listener: () => void): unknown;
  write(message: ResponseOf<M>): boolean;
}

/** Implements a unary method. A status error that it throws becomes the call's status. */
export type UnaryHandler<M extends Method> = (
  request: ReceivedRequestOf<M>,
  origin: Origin,
) => Promise<ResponseOf<M>> | ResponseOf<M>;

/** One handler for each method of a service. */
export type Handlers<Service extends Record<string, Method>> = {
  readonly [Name in keyof Service]: Service[Name]["requestStream"] extends true
    ? (stream: ServerStream<Service[Name]>) => void
    : Service[Name]["responseStream"] extends true
      ? (call: ServerCall<Service[Name]>) => void
      : UnaryHandler<Service[Name]>;
};
