import { bounded, errorCode, isFailure } from "@sordini/base";
import {
  type LargeRequestLimits,
  type Pause,
  runInTimeSlices,
  type SizedRequest,
} from "@sordini/broker";
import { toServiceError } from "@sordini/rpc";
import { toCallError } from "../translate/refuse.ts";

/** Answers at once, or in turns where much is asked for. */
export async function inTurns<T extends object>(
  { wide, ...question }: SizedRequest & { readonly wide: LargeRequestLimits },
  answer: (pause: Pause) => Promise<T>,
): Promise<T> {
  const answered = await runInTimeSlices(wide, question, answer);
  if (isFailure<T>(answered)) throw toCallError(answered);
  return answered;
}

/** A thing that is asked for twice in one request makes two answers that nobody can tell apart. */
export function refuseTwice(keys: Iterable<string>): void {
  const seen = new Set<string>();
  for (const key of keys) {
    if (seen.has(key))
      throw invalidRequest(`the request names ${bounded(key)} twice; name each once`);
    seen.add(key);
  }
}

export function invalidRequest(message: string): Error {
  return toServiceError({ errorCode: errorCode("INVALID_REQUEST"), message, controllerId: -1 });
}
