import { type ServiceError, status } from "@grpc/grpc-js";
import { type CallFailure, fromServiceError } from "./failures.ts";

export type CallErrorKind =
  /** The handler returned an error, which is in `failure`. */
  | "refused"
  /** No connection was established, so nothing was sent. */
  | "unreachable"
  /** The connection was lost: the call may have taken effect. */
  | "broken"
  /** The deadline has passed. The call may have taken effect. */
  | "timedOut"
  | "cancelled"
  /** The other side does not know the method. */
  | "unknownMethod"
  /** Any other error of the transport. */
  | "failed";

/** The failure of a whole call or stream, independent of the transport. */
export class CallError extends Error {
  override readonly name = "CallError";
  readonly kind: CallErrorKind;
  /** The handler's error if `kind` is "refused", and otherwise null. */
  readonly failure: CallFailure | null;

  constructor(
    kind: CallErrorKind,
    message: string,
    options: { readonly failure?: CallFailure; readonly cause?: unknown } = {},
  ) {
    super(message, options.cause === undefined ? {} : { cause: options.cause });
    this.kind = kind;
    this.failure = options.failure ?? null;
  }
}

/** Converts an error of grpc-js, or one that a handler threw, into a CallError. */
export function toCallError(error: Error | ServiceError): CallError {
  const failure = fromServiceError(error);
  if (failure !== null) return new CallError("refused", failure.message, { failure, cause: error });
  const details = "details" in error ? error.details : error.message;
  const code = "code" in error ? error.code : status.UNKNOWN;
  return new CallError(kindOf(code, details), causeIn(details), { cause: error });
}

function kindOf(code: status, details: string): CallErrorKind {
  switch (code) {
    case status.UNAVAILABLE:
      // Only a connection that was never established proves that nothing was sent.
      return /no connection|name resolution failed/i.test(details) ? "unreachable" : "broken";
    case status.INTERNAL:
    case status.UNKNOWN:
      // A connection that breaks in the middle of a message shows up as one of these.
      return "broken";
    case status.RESOURCE_EXHAUSTED:
      // This is how grpc-js reports HTTP/2's ENHANCE_YOUR_CALM: a busy server reset the stream.
      return /bandwidth exhausted/i.test(details) ? "broken" : "failed";
    case status.DEADLINE_EXCEEDED:
      return "timedOut";
    case status.CANCELLED:
      return "cancelled";
    case status.UNIMPLEMENTED:
      return "unknownMethod";
    default:
      return "failed";
  }
}

// Extracts the socket's error from grpc-js's message, which looks like "No connection established.
// Last error: Error: connect ECONNREFUSED 127.0.0.1:1. Resolution note: ".
function causeIn(details: string): string {
  return /Last error: (?:Error: )?(.+?)\.(?: Resolution note:.*)?$/.exec(details)?.[1] ?? details;
}
