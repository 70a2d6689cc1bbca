import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { installDirectory, run } from "@sordini/toolkit/install";

/**
 * Returns a function that loads npm packages on which the repository does not depend. They are
 * given as NAME@VERSION, and are installed on first use.
 */
export async function installPackages(packages: readonly string[]): Promise<NodeJS.Require> {
  const directory = installDirectory(`npm-${packages.join("-").replaceAll(/[^\w.]+/g, "-")}`);
  const lockFile = join(directory, "package-lock.json");
  if (!existsSync(lockFile)) {
    const flags = ["--prefix", directory, "--no-audit", "--ignore-scripts"];
    await run("npm", ["install", ...flags, ...packages], { directory });
  }
  return createRequire(lockFile);
}
