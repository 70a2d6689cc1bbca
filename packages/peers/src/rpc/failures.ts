import { Metadata, type ServiceError, status } from "@grpc/grpc-js";
import type { ServerStream } from "./handlers.ts";
import type { Method } from "./services.ts";

// A call that fails as a whole carries two trailers besides gRPC's status: Kafka's error code and,
// for NOT_CONTROLLER, the id of the active controller.

const errorCodeKey = "sordini-error-code";
const controllerIdKey = "sordini-controller-id";

export interface CallFailure {
  /** Kafka's error code. */
  readonly errorCode: number;
  /** A message for the user. */
  readonly message: string;
  /** The active controller, or -1 if the responding node does not know it. */
  readonly controllerId: number;
}

/** Returns the error that a handler throws to end a call with one of Kafka's error codes. */
export function toServiceError(failure: CallFailure): ServiceError {
  const metadata = new Metadata();
  metadata.set(errorCodeKey, String(failure.errorCode));
  metadata.set(controllerIdKey, String(failure.controllerId));
  const details = failure.message.toWellFormed();
  return Object.assign(new Error(details), { code: status.FAILED_PRECONDITION, details, metadata });
}

/** Returns the error that a handler throws to end a call with a plain gRPC status. */
export function toStatusError(
  code: "UNAVAILABLE" | "NOT_FOUND" | "ABORTED" | "PERMISSION_DENIED",
  message: string,
): Error {
  const details = message.toWellFormed();
  return Object.assign(new Error(details), { code: status[code], details });
}

/**
 * Prepares a handler's status error for grpc-js, which percent-encodes the message and would throw
 * an uncaught error on a lone surrogate. Any other error means that an invariant is broken; it is
 * rethrown and ends the process.
 */
export function sendable(error: unknown): Error {
  if (!isStatusError(error)) throw error;
  error.message = error.message.toWellFormed();
  return error;
}

/** Returns whether the error carries a gRPC status. Any other thrown error is a bug. */
export function isStatusError(error: unknown): error is Error & Pick<ServiceError, "code"> {
  return error instanceof Error && "code" in error && typeof error.code === "number";
}

/**
 * The inverse of `toServiceError`. Returns null for gRPC's own errors, such as a lost connection.
 */
export function fromServiceError(error: Error | ServiceError): CallFailure | null {
  const errorCode = trailer(error, errorCodeKey);
  if (errorCode === null) return null;
  const message = "details" in error ? error.details : error.message;
  return { errorCode, message, controllerId: trailer(error, controllerIdKey) ?? -1 };
}

function trailer(error: Error | ServiceError, key: string): number | null {
  const text = "metadata" in error ? error.metadata?.get(key)[0] : undefined;
  const value = typeof text === "string" ? Number(text) : Number.NaN;
  return Number.isInteger(value) ? value : null;
}

/**
 * Ends a server's stream with a failure. grpc-js takes a stream's status from its "error" event;
 * `destroy` would lose it.
 */
export function endWithFailure(
  stream: Pick<ServerStream<Method>, "emit">,
  failure: CallFailure,
): void {
  stream.emit("error", toServiceError(failure));
}
