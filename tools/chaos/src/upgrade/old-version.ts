import type { avro } from "@sordini/client/avro";
import { UsageError } from "@sordini/toolkit/flags";
import { installCommit, type InstalledCommit } from "@sordini/toolkit/install-commit";
import { loadFrom, type Sdk } from "../cluster/sdk.ts";

/** An earlier commit and its SDK, because clients are upgraded after the brokers. */
export interface OldVersion extends InstalledCommit {
  readonly sdk: Sdk;
  readonly avro: typeof avro;
}

/** Installs a git ref or `last-release` from its own lockfile. Throws UsageError if unknown. */
export async function installOldVersion(ref: string): Promise<OldVersion> {
  const installed = await installCommit(ref);
  if (installed === null) {
    throw new UsageError(
      `--upgrade-from ${ref}: expected last-release, or a commit, tag or branch of this ` +
        "repository. In a shallow clone, run `git fetch --unshallow --tags` first.",
    );
  }
  try {
    const { directory } = installed;
    const serdes = loadFrom("@sordini/client/avro", directory) as Pick<OldVersion, "avro">;
    return { ...installed, sdk: loadFrom("@sordini/client", directory) as Sdk, avro: serdes.avro };
  } catch (error) {
    installed[Symbol.dispose]();
    throw error;
  }
}
