import { createServer, IncomingMessage, type ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { getRequestListener } from "@hono/node-server";
import type { Millis, Timer, Timers } from "@sordini/base";
import type { AcceptedConnection, Serve } from "@sordini/listeners/acceptor";
import type { Context, Hono } from "hono";
import { bodyMsMax, chunkBytesMin, headerBytesMax, scrapeMsMax, smallChunksMax } from "./limits.ts";

/** What a route knows about its request, as `context.env`. */
export interface HttpEnv {
  readonly Bindings: {
    /** The same object for all requests of one connection. */
    readonly connection: AcceptedConnection;
    readonly incoming: IncomingMessage;
    readonly outgoing: ServerResponse;
  };
}

/** The part of a route's context that describes its request. */
export type HttpRequest = Pick<Context<HttpEnv>, "req" | "env">;

export interface ServeHttpOptions {
  /** `connections.max.idle.ms`, or Infinity. */
  readonly idleMsMax: Millis;
  readonly timers: Timers;
}

interface ConnectionState {
  readonly connection: AcceptedConnection;
  /** Closes the connection unless the rest of this request, or the next one, arrives first. */
  deadline: Timer | null;
  response: ServerResponse | null;
  /** The number of responses that the operating system has not accepted completely. */
  unsentCount: number;
}

/**
 * Returns a function that serves HTTP/1.1 on an accepted connection. Node's server never listens
 * itself, so its deadlines for slow requests do not run, and this function sets its own.
 */
export function serveHttp(app: Hono<HttpEnv>, { idleMsMax, timers }: ServeHttpOptions): Serve {
  const states = new WeakMap<Duplex, ConnectionState>();
  const stateOf = ({ socket }: IncomingMessage) => states.get(socket) as ConnectionState;
  const handle = getRequestListener(
    (request, bindings) => {
      const { connection } = stateOf(bindings.incoming as IncomingMessage);
      return app.fetch(request, { ...bindings, connection });
    },
    // By default, the adapter replaces the process's Request and Response classes.
    { overrideGlobalObjects: false },
  );

  const onRequest = (incoming: IncomingMessage, outgoing: ServerResponse): void => {
    const state = stateOf(incoming);
    const { stream, admission, onIdle } = state.connection;
    // Node would run pipelined requests concurrently, without a limit. Browsers do not send them.
    if (stream.destroyed || isPipelining(state)) return closeAndStopParsing(stream);
    if (admission.isPending) {
      // Unless this request authenticates, it is the connection's only one. It may be a scrape.
      if (state.response !== null) return closeAndStopParsing(stream);
      outgoing.setHeader("Connection", "close");
      admission.setDeadline(scrapeMsMax);
    }
    state.response = outgoing;
    state.unsentCount += 1;
    state.deadline?.cancel();
    state.deadline = timers.after(bodyMsMax, () => {
      if (!incoming.complete) stream.destroy();
    });
    onIdle(false);
    outgoing.once("finish", () => {
      state.unsentCount -= 1;
      if (state.response !== outgoing || stream.destroyed) return;
      onIdle(true);
      state.deadline?.cancel();
      state.deadline = timers.after(idleMsMax, () => stream.destroy());
    });
    // HTTP/1.0 needs no `Host`, and HAProxy's health checks send none. Browsers always send one.
    if (incoming.httpVersion === "1.0") incoming.headers.host ??= "localhost";
    void handle(incoming, outgoing);
  };
  // Node must not respond by itself, as it would to a missing `Host` or an unknown `Expect`,
  // because such requests could be pipelined. The adapter refuses a request without a host.
  const server = createServer({
    IncomingMessage: BoundedRequest,
    maxHeaderSize: headerBytesMax,
    keepAliveTimeout: 0,
    requireHostHeader: false,
  });
  server.on("request", onRequest).on("checkExpectation", onRequest);

  return (connection) => {
    const { stream } = connection;
    if (stream.destroyed) return;
    const state: ConnectionState = { connection, deadline: null, response: null, unsentCount: 0 };
    states.set(stream, state);
    stream.once("close", () => state.deadline?.cancel());
    server.emit("connection", stream);
  };
}

/** Ends the stage before authentication, once the sender of a request has been identified. */
export function admitConnection({ env: { connection, outgoing } }: HttpRequest): void {
  const { admission } = connection;
  if (!admission.isPending || !admission.complete()) return;
  if (outgoing.shouldKeepAlive) outgoing.setHeader("Connection", "keep-alive");
}

/**
 * Returns whether a new request was sent before the client had read the earlier responses. One of
 * them may count as unsent, because Node can report its last write after the next request.
 */
function isPipelining({ response, unsentCount }: ConnectionState): boolean {
  return response?.writableEnded === false || unsentCount > 1;
}

/**
 * Node goes on parsing the bytes that it has read from a destroyed socket, and keeps about 2 MB of
 * requests for each such socket until the tick ends. It has no public way to stop its parser.
 */
function closeAndStopParsing(stream: Duplex): void {
  const { parser } = stream as { parser?: { onIncoming: () => number } | null };
  const parseError = -1;
  if (parser) parser.onIncoming = () => parseError;
  stream.destroy();
}

/** Closes the connection if a body arrives in tiny chunks, each of which needs its own Buffer. */
class BoundedRequest extends IncomingMessage {
  #chunksLeft = smallChunksMax;

  override push(chunk: Buffer | null): boolean {
    if (this.#chunksLeft < 0) return false;
    if (chunk !== null) this.#chunksLeft += chunk.length / chunkBytesMin - 1;
    if (this.#chunksLeft >= 0) return super.push(chunk);
    // Without an error, the adapter would take the chunks so far for the whole body.
    this.destroy(new Error("The request's body arrived in too many small chunks"));
    return false;
  }
}
