import { cpSync, existsSync } from "node:fs";
import { join } from "node:path";
import { buildProduct } from "./build.ts";
import { installedDirectory, readManifest } from "./checkout.ts";
import { pruneLevelDb } from "./leveldb.ts";
import { sordini, testing } from "./products.ts";

/**
 * Builds `sordini` into `directory` and copies its dependencies for this platform from the
 * checkout. The result runs as it is, with the lockfile's versions and without a registry.
 */
export async function buildStandalone(directory: string): Promise<void> {
  await buildProduct(sordini, directory);
  pruneLevelDb(directory);
  for (const name of sordini.optionalDependencies ?? []) {
    copyLibrary(name, join(directory, "node_modules"));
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

/** Copies a library and the packages with its binaries, if they are installed. */
function copyLibrary(name: string, modules: string): void {
  const from = installedDirectory(name);
  if (!existsSync(from)) return;
  cpSync(from, join(modules, name), { recursive: true });
  const { optionalDependencies = {} } = readManifest(from);
  for (const each of Object.keys(optionalDependencies)) copyLibrary(each, modules);
}
