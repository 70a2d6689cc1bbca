import { randomUUID } from "node:crypto";
import { linkSync, renameSync, rmSync, writeFileSync } from "node:fs";

export interface AtomicWriteOptions {
  /** Whether only the owner may read the file (mode 0600). */
  readonly isSecret: boolean;
  /** Whether to fail with EEXIST instead of replacing an existing file. */
  readonly mustBeNew?: boolean;
}

/**
 * Writes a file so that a reader, such as a node that reloads its certificate, sees either the old
 * or the new contents. A secret is never readable by other users, not even briefly.
 */
export function writeFileAtomically(
  path: string,
  text: string,
  { isSecret, mustBeNew = false }: AtomicWriteOptions,
): void {
  const temporary = `${path}.${randomUUID()}.tmp`;
  try {
    writeFileSync(temporary, text, { flag: "wx", mode: isSecret ? 0o600 : 0o644, flush: true });
    // Unlike a rename, a link fails if its target exists.
    if (mustBeNew) linkSync(temporary, path);
    else renameSync(temporary, path);
  } finally {
    rmSync(temporary, { force: true });
  }
}
