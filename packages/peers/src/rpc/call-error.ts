import { type ServiceError, status } from "@grpc/grpc-js";
import type { SecurityProblem } from "@sordini/security";
import { type CallFailure, fromServiceError } from "./failures.ts";
import { notSentReasonOf } from "./security-problem.ts";

export type CallErrorKind =
  /** The handler returned an error, which is in `failure`. */
  | "refused"
  /** No connection was established, secured or logged in, so the call was not executed. */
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
  /** Not null if `kind` is "unreachable" because of the TLS or SASL settings of either side. */
  readonly securityProblem: SecurityProblem | null;

  constructor(
    kind: CallErrorKind,
    message: string,
    options: {
      readonly failure?: CallFailure;
      readonly securityProblem?: SecurityProblem | null;
      readonly cause?: unknown;
    } = {},
  ) {
    super(message, options.cause === undefined ? {} : { cause: options.cause });
    this.kind = kind;
    this.failure = options.failure ?? null;
    this.securityProblem = options.securityProblem ?? null;
  }
}

/** Converts an error of grpc-js, or one that a handler threw, into a CallError. */
export function toCallError(error: Error | ServiceError): CallError {
  const failure = fromServiceError(error);
  if (failure !== null) return new CallError("refused", failure.message, { failure, cause: error });
  const details = "details" in error ? error.details : error.message;
  const code = "code" in error ? error.code : status.UNKNOWN;
  const unreachable = (securityProblem: SecurityProblem | null, message: string): CallError =>
    new CallError("unreachable", message, { securityProblem, cause: error });
  const reason = notSentReasonOf("metadata" in error ? error.metadata : undefined);
  if (reason !== null) return unreachable(reason === "network" ? null : reason, details);
  if (code === status.UNAUTHENTICATED) {
    return unreachable("saslRequired", "its listener requires a SASL login");
  }
  const kind = kindOf(code, details);
  // This is how Node's HTTP/2 client reports the alert with which a TLS server rejects plaintext.
  if (kind === "unreachable" && details.includes("Last error: Protocol error")) {
    return unreachable("tlsRequired", "it does not speak gRPC in plaintext");
  }
  return new CallError(kind, causeIn(details), { cause: error });
}

/** Returns whether the server refused a call because the caller may not act as a node. */
export function isDeniedCall({ kind, cause }: CallError): boolean {
  return (
    kind === "failed" && (cause as ServiceError | undefined)?.code === status.PERMISSION_DENIED
  );
}

/** Returns whether the details of an UNAVAILABLE status say that there was no connection. */
export function wasNeverConnected(details: string): boolean {
  return /no connection|name resolution failed/i.test(details);
}

function kindOf(code: status, details: string): CallErrorKind {
  switch (code) {
    case status.UNAVAILABLE:
      // Only a connection that was never established proves that nothing was sent.
      return wasNeverConnected(details) ? "unreachable" : "broken";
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
