import { execFile } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

/** A commit that is installed in a temporary directory. Disposing of it deletes the directory. */
export interface InstalledCommit extends Disposable {
  /** The abbreviated hash. */
  readonly commit: string;
  readonly directory: string;
}

const run = promisify(execFile);
/** The tag or commit that `last-release` means. Update it after each release. */
const lastRelease = "4d16ab3b7";
/** The root of this checkout. */
export const repository = join(import.meta.dirname, "..", "..", "..", "..");

/**
 * Installs the commit, tag or branch `ref` of this repository from its own lockfile. Returns null
 * if git does not know `ref`, and rejects if the installation fails.
 */
export async function installCommit(ref: string): Promise<InstalledCommit | null> {
  const commit = await commitOf(ref);
  if (commit === null) return null;
  const directory = mkdtempDisposableSync(join(tmpdir(), "sordini-old-"));
  try {
    const cwd = directory.path;
    const archive = join(cwd, "sources.tar");
    await run("git", ["archive", "--output", archive, commit], { cwd: repository });
    await run("tar", ["-xf", archive], { cwd });
    await run("npm", ["ci", "--omit=dev", "--ignore-scripts", "--no-audit"], { cwd });
    return { commit, directory: cwd, [Symbol.dispose]: () => directory.remove() };
  } catch (error) {
    directory.remove();
    throw error;
  }
}

/** Returns the entry point of the server in a checkout. */
export function serverProgramIn(directory: string): string {
  return join(directory, "packages/server/bin/server.js");
}

/** Returns the abbreviated hash of a git ref or of `last-release`, or null if it is unknown. */
export function commitOf(name: string): Promise<string | null> {
  const ref = name === "last-release" ? lastRelease : name;
  const args = ["rev-parse", "--short", "--verify", "--end-of-options", `${ref}^{commit}`];
  return run("git", args, { cwd: repository }).then(
    ({ stdout }) => stdout.trim(),
    () => null,
  );
}
