import { cpSync, existsSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { buildProduct } from "./build.ts";
import { installedDirectory, readManifest } from "./checkout.ts";
import { sordini, testing } from "./products.ts";

/**
 * Builds `sordini` into `directory` and copies its dependencies for this platform from the
 * checkout. The result runs as it is, with the lockfile's versions and without a registry.
 */
export async function buildStandalone(directory: string): Promise<void> {
  await buildProduct(sordini, directory);
  const { dependencies, optionalDependencies = [] } = sordini;
  for (const name of [...dependencies, ...optionalDependencies]) {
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

function copyLibrary(name: string, modules: string): void {
  const from = installedDirectory(name);
  const filter = (path: string): boolean => isNeededAtRuntime(relative(from, path).split(sep));
  cpSync(from, join(modules, name), { recursive: true, filter });
  const { dependencies = {}, optionalDependencies = {} } = readManifest(from);
  // The other dependencies of classic-level are bundled.
  const needed = name === "classic-level" ? ["node-gyp-build"] : Object.keys(dependencies);
  const binaries = Object.keys(optionalDependencies).filter((each) =>
    existsSync(installedDirectory(each)),
  );
  for (const each of [...needed, ...binaries]) copyLibrary(each, modules);
}

/** Returns false for LevelDB's C++ sources and for its binaries for other platforms. */
function isNeededAtRuntime([top, below]: readonly string[]): boolean {
  if (top !== "prebuilds" || below === undefined) return top !== "deps";
  return below.startsWith(process.platform) && below.includes(process.arch);
}
