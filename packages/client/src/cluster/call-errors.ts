import { unreachable } from "@sordini/base";
import { CallError } from "@sordini/rpc";
import { ConnectionError, errorOf, SordiniError, TimeoutError } from "../errors.ts";

/** Converts a transport error to a SordiniError. `target` is the broker's address. */
export function fromCallError(error: unknown, target: string): SordiniError {
  if (error instanceof SordiniError) return error;
  if (!(error instanceof CallError)) {
    // The transport threw before anything was sent.
    const said = error instanceof Error ? error.message : String(error);
    return new ConnectionError(`${target}: ${said}`, { cause: error });
  }
  const { kind, message, failure } = error;
  const facts = { cause: error };
  if (failure !== null) return errorOf(failure.errorCode, message, facts);
  switch (kind) {
    case "unreachable":
    case "broken":
      return new ConnectionError(`${target}: ${message}`, facts);
    case "cancelled":
      return new ConnectionError(`${target}: the call was cancelled`, facts);
    case "timedOut":
      return new TimeoutError(`${target} did not respond in time`, facts);
    case "unknownMethod": {
      const what = `${target} does not support this call. It is older, or not a broker listener.`;
      return new SordiniError("UNSUPPORTED_VERSION", what, facts);
    }
    case "refused":
    case "failed":
      return new SordiniError("UNKNOWN_SERVER_ERROR", `${target}: ${message}`, facts);
    default:
      return unreachable(kind);
  }
}
