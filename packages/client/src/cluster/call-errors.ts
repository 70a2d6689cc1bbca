import { unreachable } from "@sordini/base";
import { CallError } from "@sordini/rpc";
import { ConnectionError, errorOf, SordiniError, TimeoutError } from "../errors.ts";
import { describeProblem } from "./security-failures.ts";

/** Converts a transport error to a SordiniError. `target` is the broker's address. */
export function fromCallError(error: unknown, target: string): SordiniError {
  if (error instanceof SordiniError) return error;
  if (!(error instanceof CallError)) {
    // The transport threw before anything was sent.
    const detail = error instanceof Error ? error.message : String(error);
    return new ConnectionError(`${target}: ${detail}`, { cause: error });
  }
  const { kind, message, failure, securityProblem } = error;
  const details = { cause: error };
  if (failure !== null) return errorOf(failure.errorCode, message, details);
  if (securityProblem !== null) {
    return new ConnectionError(describeProblem(securityProblem, error, target), details);
  }
  switch (kind) {
    case "unreachable":
    case "broken":
      return new ConnectionError(`${target}: ${message}`, details);
    case "cancelled":
      return new ConnectionError(`${target}: the call was cancelled`, details);
    case "timedOut":
      return new TimeoutError(`${target} did not respond in time`, details);
    case "unknownMethod": {
      const message = `${target} does not support this call. It may be older, or not a broker.`;
      return new SordiniError("UNSUPPORTED_VERSION", message, details);
    }
    case "refused":
    case "failed":
      return new SordiniError("UNKNOWN_SERVER_ERROR", `${target}: ${message}`, details);
    default:
      return unreachable(kind);
  }
}
