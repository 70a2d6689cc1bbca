import { errorCode, isFailure } from "@sordini/base";

/** Returns the error fields of a result, which may be a Failure. */
export function outcome(result: object): { errorCode: number; errorMessage: string } {
  return isFailure(result)
    ? { errorCode: errorCode(result.error), errorMessage: result.message }
    : { errorCode: 0, errorMessage: "" };
}
