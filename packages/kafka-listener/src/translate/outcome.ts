import { errorCode, type Failure, isFailure } from "@sordini/base";
import { ClosingError } from "../connections/closing-error.ts";

/** A message may quote a long name from the request, and a string holds at most 32,767 bytes. */
const messageLengthMax = 10_000;

/** Returns the error code and message with which a response reports one result. */
export function outcomeOf(result: object | Failure): {
  readonly errorCode: number;
  readonly errorMessage: string | null;
} {
  if (!isFailure(result)) return { errorCode: 0, errorMessage: null };
  const errorMessage = result.message.slice(0, messageLengthMax);
  return { errorCode: errorCode(result.error), errorMessage };
}

/** Returns the result, or closes the connection because the response has no field for an error. */
export function orClose<T extends object>(result: T | Failure): T {
  if (isFailure<T>(result)) throw new ClosingError(result.message);
  return result;
}

/** Returns the result of one item of a list operation, which may have failed as a whole. */
export function resultAt<T>(results: readonly T[] | Failure, index: number): T | Failure {
  return isFailure<readonly T[]>(results) ? results : (results[index] as T);
}
