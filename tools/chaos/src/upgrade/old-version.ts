import { execFile } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Client } from "@sordini/client";
import { UsageError } from "@sordini/sim";
import type { OpenGenerator } from "../generators/generator.ts";
import { openSordini } from "../generators/sordini.ts";

/** An earlier commit, installed in a temporary directory. Disposing of it deletes the directory. */
export interface OldVersion extends Disposable {
  readonly commit: string;
  /** The entry point of the old server. */
  readonly program: string;
  /** Creates a producer of the old SDK, because clients are upgraded after the brokers. */
  readonly openGenerator: OpenGenerator;
}

const run = promisify(execFile);
const repository = join(import.meta.dirname, "..", "..", "..", "..");

/** Installs the commit `ref` from its own lockfile. Throws UsageError if `ref` is unknown. */
export async function installOldVersion(ref: string): Promise<OldVersion> {
  const commit = await commitOf(ref);
  const directory = mkdtempDisposableSync(join(tmpdir(), "sordini-old-"));
  try {
    const cwd = directory.path;
    const archive = join(cwd, "sources.tar");
    await run("git", ["archive", "--output", archive, commit], { cwd: repository });
    await run("tar", ["-xf", archive], { cwd });
    await run("npm", ["ci", "--omit=dev", "--ignore-scripts", "--no-audit"], { cwd });
    const load = createRequire(join(cwd, "package.json"));
    const sdk = load("@sordini/client") as { readonly Client: typeof Client };
    return {
      commit,
      program: join(cwd, "packages/server/bin/server.js"),
      openGenerator: (options) => openSordini(options, sdk.Client),
      [Symbol.dispose]: () => directory.remove(),
    };
  } catch (error) {
    directory.remove();
    throw error;
  }
}

async function commitOf(ref: string): Promise<string> {
  const args = ["rev-parse", "--short", "--verify", "--end-of-options", `${ref}^{commit}`];
  try {
    return (await run("git", args, { cwd: repository })).stdout.trim();
  } catch (error) {
    const message = `--upgrade-from ${ref}: expected a commit, tag or branch of this repository`;
    throw new UsageError(message, { cause: error });
  }
}
