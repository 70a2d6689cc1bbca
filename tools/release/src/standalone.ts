import { cpSync, existsSync } from "node:fs";
import { join } from "node:path";
import { type BuildOptions, buildProduct } from "./build.ts";
import { installedDirectory, readManifest } from "./checkout.ts";
import { pruneLevelDb } from "./leveldb.ts";
import { sordini, testing } from "./products.ts";

/**
 * Builds `sordini` into `directory` and copies its dependencies for this platform from the
 * checkout. The result runs as it is, with the lockfile's versions and without a registry.
 */
export async function buildStandalone(
  directory: string,
  options: Pick<BuildOptions, "hasSbom"> = {},
): Promise<void> {
  const names = (sordini.optionalDependencies ?? []).flatMap(withBinaries);
  const copiedLibraries = names.map(installedDirectory);
  await buildProduct(sordini, directory, { ...options, copiedLibraries });
  pruneLevelDb(directory);
  for (const name of names) {
    cpSync(installedDirectory(name), join(directory, "node_modules", name), { recursive: true });
  }
}

/**
 * Builds `@sordini/testing` and the server that it spawns into `directory/node_modules`. Returns
 * the path of the module that exports `startCluster`.
 */
export async function buildTesting(directory: string): Promise<string> {
  const modules = join(directory, "node_modules");
  await buildStandalone(join(modules, sordini.name));
  await buildProduct(testing, join(modules, testing.name));
  return join(modules, testing.name, "lib/index.js");
}

/** Returns the names of a library and of the packages with its binaries, if they are installed. */
function withBinaries(name: string): string[] {
  const directory = installedDirectory(name);
  if (!existsSync(directory)) return [];
  const { optionalDependencies = {} } = readManifest(directory);
  return [name, ...Object.keys(optionalDependencies).flatMap(withBinaries)];
}
