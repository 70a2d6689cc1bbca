import type { SordiniError } from "@sordini/client";
import { messageOf, oneLine } from "../errors.ts";

/** The exceptions whose names do not follow from their error codes. */
const irregularExceptions: ReadonlyMap<string, string> = new Map([
  ["TOPIC_ALREADY_EXISTS", "TopicExists"],
  ["INVALID_CONFIG", "InvalidConfiguration"],
  ["NON_EMPTY_GROUP", "GroupNotEmpty"],
  ["MESSAGE_TOO_LARGE", "RecordTooLarge"],
  ["REQUEST_TIMED_OUT", "Timeout"],
  // Java's client retries an unreachable broker until it times out, and so does the SDK.
  ["NETWORK_EXCEPTION", "Timeout"],
  ["TLS_HANDSHAKE_FAILED", "SslAuthentication"],
]);

/** Returns whether the SDK raised `error`. It checks the shape, to avoid loading the SDK. */
export function isClientError(error: unknown): error is SordiniError {
  return error instanceof Error && "code" in error && "retriable" in error;
}

/** Returns an error's message, without advice that names the flags of other commands. */
export function errorMessage(error: unknown): string {
  return oneLine(isClientError(error) ? error.message : messageOf(error));
}

/**
 * Returns an error as Java prints it, such as `org.apache.kafka.common.errors.TimeoutException:
 * ...`, because scripts search for these names. Other errors than the SDK's have only a message.
 */
export function exceptionText(error: unknown): string {
  if (!isClientError(error)) return errorMessage(error);
  const name = irregularExceptions.get(error.code) ?? regularException(error.code);
  return `org.apache.kafka.common.errors.${name}Exception: ${errorMessage(error)}`;
}

/** Converts TOPIC_AUTHORIZATION_FAILED to TopicAuthorization. */
function regularException(code: string): string {
  const words = code.replace(/_(FAILED|EXCEPTION|ERROR)$/, "").split("_");
  return words.map((word) => word.charAt(0) + word.slice(1).toLowerCase()).join("");
}
