import {
  AuthenticationError,
  ConnectionError,
  type SordiniError,
  TimeoutError,
} from "../errors.ts";
import { inSeconds } from "../retries/waiting.ts";

/** Called after each failed attempt, with the address that was tried. */
export type OnFailed = (error: SordiniError, target: string) => void;

/** Builds the error for a call that ran out of time, listing the last error of each address. */
export function retriesExhausted(
  tried: ReadonlyMap<string, SordiniError>,
  afterMs: number,
): SordiniError {
  // Sort the addresses, because the order of attempts depends on concurrent calls.
  const sorted = [...tried].toSorted(([a], [b]) => (a < b ? -1 : 1));
  const reasons = sorted.map(([target, { message }]) => withTarget(target, message));
  const errors = [...tried.values()];
  const details = { cause: errors.at(-1) };
  const time = `within ${inSeconds(afterMs)}`;
  if (errors.length === 0) return new TimeoutError(`No broker responded ${time}`);
  if (errors.every(isConnectFailure)) {
    const message = `No broker could be reached ${time}. Tried ${reasons.join("; ")}`;
    return new ConnectionError(message, details);
  }
  return new TimeoutError(`No response ${time}: ${reasons.join("; ")}`, details);
}

function isConnectFailure(error: SordiniError): boolean {
  return error instanceof ConnectionError || error instanceof AuthenticationError;
}

function withTarget(target: string, message: string): string {
  return message.startsWith(target) ? message : `${target}: ${message}`;
}
