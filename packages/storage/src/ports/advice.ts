import type { FileError } from "./files.ts";
import type { KeyValueStoreError, KeyValueStoreErrorCode } from "./key-value.ts";

/**
 * Returns advice for the operator, to be appended to the error's message, or an empty string. A
 * failed start or repair has not discarded any data, so it can always be retried.
 */
export function adviceFor({ code }: FileError | KeyValueStoreError): string {
  return advice[code] ?? "";
}

const checkPath = "check the path, or use another directory";

const advice: Partial<Record<KeyValueStoreErrorCode, string>> = {
  LOCKED: "; no data was lost: stop the process that is using it, then retry",
  ENOSPC: "; no data was lost: free some disk space, then retry",
  EMFILE: "; no data was lost: raise the open file limit (ulimit -n), then retry",
  EACCES: "; no data was lost: grant this process's user read and write access",
  EROFS: "; no data was lost: mount the file system read-write, then retry",
  ENOENT: `; part of the path is missing or is a broken link: ${checkPath}`,
  ENOTDIR: `; expected a directory but found a file: ${checkPath}`,
  EISDIR: `; expected a file but found a directory: ${checkPath}`,
  ELOOP: `; the path contains a loop of symbolic links: ${checkPath}`,
  ENAMETOOLONG: "; use a directory with a shorter path",
  NOT_A_FILE: "; move it away, then retry",
  EIO: "; the device reports I/O errors: check it first",
};
