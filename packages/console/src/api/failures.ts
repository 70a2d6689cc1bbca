import type { LogSink } from "@sordini/base";
import { SordiniError } from "@sordini/client";
import type { ApiFailure } from "../protocol.ts";

/** A handler throws this to refuse a call for a reason of its own. The page shows the message. */
export class EndpointError extends Error {
  override readonly name = "EndpointError";
  readonly failure: ApiFailure;

  constructor(message: string, { status = 400, code = "INVALID_REQUEST" } = {}) {
    super(message);
    this.failure = { status, code, message };
  }
}

/** Converts what a handler threw. An unexpected error is logged, and its text is not revealed. */
export function failureOf(
  error: unknown,
  endpoint: string,
  log: Pick<LogSink, "error">,
): ApiFailure {
  if (error instanceof EndpointError) return error.failure;
  if (error instanceof SordiniError) {
    return { status: statusOf(error), code: error.code, message: error.message };
  }
  const reason = error instanceof Error ? error.stack : String(error);
  log.error("A console request failed", { endpoint, reason });
  const message = "The request failed unexpectedly. The node's log has the details.";
  return { status: 500, code: "UNKNOWN_SERVER_ERROR", message };
}

/** Throws the first error if every result has one, which usually means a missing permission. */
export function throwIfAllFailed(results: readonly { readonly error: Error | null }[]): void {
  const error = results[0]?.error;
  if (error && results.every((result) => result.error !== null)) throw error;
}

// No SDK error maps to 401 or 503, because these tell the page that its login or its node is gone.
function statusOf({ code, retriable }: SordiniError): number {
  if (code.endsWith("_AUTHORIZATION_FAILED")) return 403;
  if (/^UNKNOWN_TOPIC_|_NOT_(FOUND|REGISTERED|SET)$/.test(code)) return 404;
  if (code.endsWith("_ALREADY_EXISTS")) return 409;
  if (code === "REQUEST_TIMED_OUT") return 504;
  if (retriable || code === "CLIENT_CLOSED") return 502;
  if (code === "UNKNOWN_SERVER_ERROR" || code === "CLIENT_FAULT") return 500;
  return 400;
}
