import { errorCode, type LogSink, MalformedError, RateLimitedLogger } from "@sordini/base";
import {
  endWithFailure,
  type Handlers,
  type Method,
  refusalOf,
  type ServerStream,
  toServiceError,
  type UnaryHandler,
} from "@sordini/rpc";
import { clientErrorLogIntervalMs } from "./limits.ts";

/** Milliseconds that never go back. */
type Now = () => number;

/** Where a message came from, for the log. */
export interface Source {
  /** Of the method that is served or called. */
  readonly path: string;
  readonly peer: string;
}

/**
 * The one place where a peer's nonsense ends: bytes that follow no format and values that cannot
 * be, a MalformedError from whoever reads them. They close the stream on which they came, with a
 * line in the log, and nothing else; on both ends, since what a server answers is as little ours as
 * what a client asks. Everything else that is thrown is an error of our own and goes on: a process
 * whose invariants are broken must not (docs/adr/0021).
 */
export class DataPath {
  readonly #lines: RateLimitedLogger;

  constructor(log: LogSink, now: Now = () => performance.now()) {
    this.#lines = new RateLimitedLogger({ log, now, pauseMs: clientErrorLogIntervalMs });
  }

  /** The same handlers, which hear no more of a stream or a call that made no sense. */
  guard<Service extends Record<string, Method>>(
    service: Service,
    handlers: Handlers<Service>,
  ): Handlers<Service> {
    const guarded = Object.entries(service).map(([name, method]) => [
      name,
      this.#guarded(method, handlers[name]),
    ]);
    return Object.fromEntries(guarded) as Handlers<Service>;
  }

  /** Runs what one message leads to; null, or why the message made no sense. */
  take(from: Source, handle: () => void): string | null {
    try {
      handle();
      return null;
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      this.#say(from, error.message);
      return error.message;
    }
  }

  #guarded(method: Method, handler: unknown): unknown {
    if (method.requestStream) {
      const serve = handler as (stream: ServerStream<Method>) => void;
      return (stream: ServerStream<Method>) => serve(this.#guardedStream(method, stream));
    }
    return method.responseStream ? handler : this.#guardedCall(method, handler as never);
  }

  #guardedCall(method: Method, handler: UnaryHandler<Method>): UnaryHandler<Method> {
    return async (request, origin) => {
      const refusal = refusalOf(request);
      if (refusal !== null) throw toServiceError(invalidRequest(refusal));
      try {
        return await handler(request, origin);
      } catch (error) {
        if (!(error instanceof MalformedError)) throw error;
        this.#say({ path: method.path, peer: origin.getPeer() }, error.message);
        throw toServiceError(nonsense(error.message));
      }
    };
  }

  /** Once a stream has ended with an error, what was still on its way is not handled. */
  #guardedStream(method: Method, stream: ServerStream<Method>): ServerStream<Method> {
    let open = true;
    const from = { path: method.path, peer: stream.getPeer() };
    const onData = (listener: (message: never) => void) => (message: never) => {
      if (!open) return;
      const refusal = refusalOf(message);
      if (refusal !== null) {
        open = false;
        endWithFailure(stream, invalidRequest(refusal));
        return;
      }
      const why = this.take(from, () => listener(message));
      if (why === null) return;
      open = false;
      endWithFailure(stream, nonsense(why));
    };
    const guarded = {
      on: (event: string, listener: (argument: never) => void): unknown =>
        stream.on(event as "data", (event === "data" ? onData(listener) : listener) as () => void),
      write: (message: never, sent?: () => void) => stream.write(message, sent),
      getPeer: () => from.peer,
      metadata: stream.metadata,
      end: () => stream.end(),
      emit: (event: "error", error: Error) => {
        open = false;
        return stream.emit(event, error);
      },
    };
    return guarded;
  }

  #say({ path, peer }: Source, reason: string): void {
    const logMessage = "closed a stream on which something came that makes no sense";
    this.#lines.report(path, { logMessage, fields: { path, peer, reason } });
  }
}

function nonsense(reason: string) {
  return invalidRequest(`what arrived makes no sense: ${reason}`);
}

function invalidRequest(message: string) {
  return { errorCode: errorCode("INVALID_REQUEST"), message, controllerId: -1 };
}

/** For who has no log to write to. */
export const silentLog: LogSink = { debug: ignore, info: ignore, warn: ignore, error: ignore };

function ignore(): void {
  // Nobody reads it.
}
