import { errorCode, type Failure, isFailure } from "@sordini/base";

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
