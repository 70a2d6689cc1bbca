import { type Failure, MalformedError } from "@sordini/base";
import { FileError } from "./ports/files.ts";

// The errors of this package. Those of its ports are in ports/files.ts and ports/key-value.ts.

/** The directory is offline (I26). The operation may or may not have taken effect. */
export class DirectoryOfflineError extends Error {
  override readonly name = "DirectoryOfflineError";
}

/** A log's files do not contain what was written to them. */
export class LogCorruptError extends Error {
  override readonly name = "LogCorruptError";
}

/** A deletion, a quarantine or a shutdown closed the log before the job began. */
export class LogClosedError extends Error {
  override readonly name = "LogClosedError";
}

/** Returns a KAFKA_STORAGE_ERROR with the given message. */
export function storageFailure(message: string): Failure {
  return { error: "KAFKA_STORAGE_ERROR", message };
}

/**
 * Returns `error` if it is an expected storage error, such as a failing disk or corrupt data, and
 * rethrows it otherwise. Any other error is a bug and must end the process, because a broker that
 * continues after a broken invariant could acknowledge records that it does not have.
 */
export function asStorageError(error: unknown): Error {
  const isStorageError =
    error instanceof FileError ||
    error instanceof LogCorruptError ||
    error instanceof LogClosedError ||
    error instanceof DirectoryOfflineError ||
    error instanceof MalformedError;
  if (isStorageError) return error;
  throw error;
}
