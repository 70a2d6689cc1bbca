import { type Failure, MalformedError } from "@sordini/base";
import { FileError } from "./ports/files.ts";

// What this package throws, beside the errors of its ports (ports/files.ts, ports/key-value.ts).

/** The directory went offline (I26): what was asked for did not happen, or may not have. */
export class DirectoryOfflineError extends Error {
  override readonly name = "DirectoryOfflineError";
}

/** A log's files are not what was written. */
export class LogDamagedError extends Error {
  override readonly name = "LogDamagedError";
}

/** A deletion, a quarantine or a shutdown closed the log before the job began. */
export class LogClosedError extends Error {
  override readonly name = "LogClosedError";
}

export function storageFailure(message: string): Failure {
  return { error: "KAFKA_STORAGE_ERROR", message };
}

/**
 * What may go wrong with a log in a sound program: its disk, its files, or bytes of an earlier
 * version that nobody would append today. Throws anything else on: whoever goes on after a broken
 * invariant may acknowledge what is not there, so it must end the process.
 */
export function storageErrorOr(error: unknown): Error {
  const isOfStorage =
    error instanceof FileError ||
    error instanceof LogDamagedError ||
    error instanceof LogClosedError ||
    error instanceof DirectoryOfflineError ||
    error instanceof MalformedError;
  if (isOfStorage) return error;
  throw error;
}
