import {
  errorCode,
  type LogSink,
  MalformedError,
  RateLimitedLogger,
  rejectionLogIntervalMs,
} from "@sordini/base";
import {
  endWithFailure,
  type Handlers,
  type Method,
  refusalOf,
  type ServerStream,
  toServiceError,
  type UnaryHandler,
} from "./rpc/index.ts";

/** A monotonic clock, in milliseconds. */
type Now = () => number;

/** The origin of a message, for the log. */
export interface Source {
  /** The path of the gRPC method. */
  readonly path: string;
  readonly peer: string;
}

/**
 * Limits the effect of malformed input. If a handler throws a MalformedError, the guard logs it and
 * closes only that stream or call. It guards both ends of a stream, because a response from another
 * node is as untrusted as a request.
 *
 * Any other error means that an invariant is broken. It is rethrown and ends the process.
 */
export class InputGuard {
  readonly #logger: RateLimitedLogger;

  constructor(log: LogSink, now: Now = () => performance.now()) {
    this.#logger = new RateLimitedLogger({ log, now, pauseMs: rejectionLogIntervalMs });
  }

  /** Wraps the handlers of a service, so that malformed input ends only its own call. */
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

  /**
   * Runs the handler of one message. Returns the reason if it was malformed, and otherwise null.
   */
  handleMessage(from: Source, handle: () => void): string | null {
    try {
      handle();
      return null;
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      this.#report(from, error.message);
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
        this.#report({ path: method.path, peer: origin.getPeer() }, error.message);
        throw toServiceError(malformed(error.message));
      }
    };
  }

  /** After a stream has failed, the messages that were still in flight are dropped. */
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
      const reason = this.handleMessage(from, () => listener(message));
      if (reason === null) return;
      open = false;
      endWithFailure(stream, malformed(reason));
    };
    const guarded = {
      on: (event: string, listener: (argument: never) => void): unknown =>
        stream.on(event as "data", (event === "data" ? onData(listener) : listener) as () => void),
      write: (message: never, sent?: () => void) => stream.write(message, sent),
      getPeer: () => from.peer,
      identity: stream.identity,
      delegation: stream.delegation,
      pause: () => stream.pause(),
      resume: () => stream.resume(),
      end: () => stream.end(),
      emit: (event: "error", error: Error) => {
        open = false;
        return stream.emit(event, error);
      },
    };
    return guarded;
  }

  #report({ path, peer }: Source, reason: string): void {
    const logMessage = "Closed a stream because it carried a malformed message";
    this.#logger.report(path, { logMessage, fields: { path, peer, reason } });
  }
}

function malformed(reason: string) {
  return invalidRequest(`Malformed message: ${reason}`);
}

function invalidRequest(message: string) {
  return { errorCode: errorCode("INVALID_REQUEST"), message, controllerId: -1 };
}

/** A log that discards everything. */
export const silentLog: LogSink = { debug: ignore, info: ignore, warn: ignore, error: ignore };

function ignore(): void {
  // This function intentionally does nothing.
}
