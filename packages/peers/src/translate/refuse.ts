import { errorCode, type Failure, failure, isFailure } from "@sordini/base";
import type { Redirect } from "@sordini/metadata";
import { endWithFailure, type Method, type ServerStream, toServiceError } from "../rpc/index.ts";

// Helpers with which a handler fails a whole call or stream.

/** Ends a stream whose client has violated the protocol. */
export function refuse(stream: Pick<ServerStream<Method>, "emit">, message: string): void {
  refuseWith(stream, failure("INVALID_REQUEST", message));
}

/** Ends a stream with the failure as its status. */
export function refuseWith(
  stream: Pick<ServerStream<Method>, "emit">,
  { error, message }: Failure,
): void {
  endWithFailure(stream, { errorCode: errorCode(error), message, controllerId: -1 });
}

/** Returns the result. If it is a failure, throws the error that ends the call with it. */
export function orThrow<T extends object>(result: T | Failure | Redirect): T {
  if (!isFailure<T>(result)) return result;
  const controllerId = "controllerId" in result ? result.controllerId : -1;
  throw toServiceError({
    errorCode: errorCode(result.error),
    message: result.message,
    controllerId,
  });
}

/** Returns the error that ends a call with INVALID_REQUEST. */
export function invalidRequest(message: string): Error {
  return toServiceError({ errorCode: errorCode("INVALID_REQUEST"), message, controllerId: -1 });
}
