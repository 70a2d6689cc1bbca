import { type ErrorName, isAuthorizationError } from "@sordini/base";
import { registryErrorCode } from "@sordini/model/schemas";
import { AuthenticationError, SordiniError } from "@sordini/client";

/** Confluent's codes for the errors that do not come from the registry's own rules. */
const codes = {
  unauthenticated: 40101,
  denied: 40301,
  invalidRequest: 422,
  throttled: 42901,
  storeFailed: 50001,
  timedOut: 50002,
  leaderUnreachable: 50003,
} as const;

/** An error as the REST API reports it. */
export class RestError extends Error {
  /** The value of `error_code`. */
  readonly code: number;

  /** `code` is a number, or the name of one of the registry's errors. */
  constructor(code: number | ErrorName, message: string) {
    super(message);
    this.code = typeof code === "number" ? code : (registryErrorCode(code) ?? codes.invalidRequest);
  }

  /** The HTTP status, which is the first three digits of the code. */
  get status(): number {
    return Number(String(this.code).slice(0, 3));
  }
}

/** Returns the error for a feature of Confluent's registry that Sordini lacks. */
export function unsupported(feature: string): RestError {
  const message = `Sordini's schema registry does not support ${feature}`;
  return new RestError("REGISTRY_OPERATION_NOT_PERMITTED", message);
}

/** Converts the error of a route. Returns null if it is unexpected. */
export function toRestError(error: unknown): RestError | null {
  if (error instanceof RestError) return error;
  return error instanceof SordiniError ? new RestError(codeOf(error), error.message) : null;
}

function codeOf(error: SordiniError): number {
  if (error instanceof AuthenticationError) return codes.unauthenticated;
  if (isAuthorizationError(error.code)) return codes.denied;
  switch (error.code) {
    case "INVALID_CONFIG":
    case "INVALID_REQUEST":
      return codes.invalidRequest;
    case "THROTTLING_QUOTA_EXCEEDED":
      return codes.throttled;
    case "REQUEST_TIMED_OUT":
      return codes.timedOut;
    case "CLIENT_CLOSED":
      return codes.leaderUnreachable;
    case "CLIENT_FAULT":
    case "PROCESSING_TIMED_OUT":
    case "TLS_HANDSHAKE_FAILED":
    case "TRANSACTION_ABORTED":
    case "TRANSACTION_OUTCOME_UNKNOWN":
      return codes.storeFailed;
    default:
      if (error.retriable) return codes.leaderUnreachable;
      return registryErrorCode(error.code) ?? codes.storeFailed;
  }
}
