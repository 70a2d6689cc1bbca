import { createRequire } from "node:module";
import { join } from "node:path";
import type { Client } from "@sordini/client";
import { UsageError } from "@sordini/sim";
import type { OpenGenerator } from "../generators/generator.ts";
import { openSordini } from "../generators/sordini.ts";
import { installCommit, serverProgramIn } from "./install-commit.ts";

/** An earlier commit, installed in a temporary directory. Disposing of it deletes the directory. */
export interface OldVersion extends Disposable {
  readonly commit: string;
  /** The entry point of the old server. */
  readonly program: string;
  /** Creates a producer of the old SDK, because clients are upgraded after the brokers. */
  readonly openGenerator: OpenGenerator;
}

/** Installs the commit `ref` from its own lockfile. Throws UsageError if `ref` is unknown. */
export async function installOldVersion(ref: string): Promise<OldVersion> {
  const installed = await installCommit(ref);
  if (installed === null) {
    const message = `--upgrade-from ${ref}: expected a commit, tag or branch of this repository`;
    throw new UsageError(message);
  }
  try {
    const load = createRequire(join(installed.directory, "package.json"));
    const sdk = load("@sordini/client") as { readonly Client: typeof Client };
    return {
      ...installed,
      program: serverProgramIn(installed.directory),
      openGenerator: (options) => openSordini(options, sdk.Client),
    };
  } catch (error) {
    installed[Symbol.dispose]();
    throw error;
  }
}
