import type { ErrorName } from "@sordini/base";

/** Returns the value that Kafka leaves in the timestamps of a token request that fails. */
export function unsetTimestampOf(error: ErrorName): number {
  return error === "DELEGATION_TOKEN_REQUEST_NOT_ALLOWED" ? -1 : 0;
}
