import { cpSync, existsSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { buildProduct } from "./build.ts";
import { installedFolder, readManifest } from "./checkout.ts";
import { sordini, testing } from "./products.ts";

/**
 * Builds `sordini` into `folder` with its dependencies for this platform, copied from the checkout:
 * it runs as it is, on the versions of the lockfile, and no registry is asked.
 */
export async function buildStandalone(folder: string): Promise<void> {
  await buildProduct(sordini, folder);
  for (const name of sordini.dependencies) copyLibrary(name, join(folder, "node_modules"));
}

/**
 * Builds `@sordini/testing` and the server that it spawns into `folder/node_modules`. Resolves to
 * the path of the module that exports `startCluster`.
 */
export async function buildTesting(folder: string): Promise<string> {
  const modules = join(folder, "node_modules");
  await buildStandalone(join(modules, sordini.name));
  await buildProduct(testing, join(modules, testing.name));
  return join(modules, testing.name, "lib/index.js");
}

function copyLibrary(name: string, modules: string): void {
  const from = installedFolder(name);
  const filter = (path: string): boolean => isNeededHere(relative(from, path).split(sep));
  cpSync(from, join(modules, name), { recursive: true, filter });
  const { dependencies = {}, optionalDependencies = {} } = readManifest(from);
  // The rest of what classic-level needs is in the bundle.
  const needed = name === "classic-level" ? ["node-gyp-build"] : Object.keys(dependencies);
  const binaries = Object.keys(optionalDependencies).filter((each) =>
    existsSync(installedFolder(each)),
  );
  for (const each of [...needed, ...binaries]) copyLibrary(each, modules);
}

/** Neither the C++ sources of LevelDB nor its binaries for other platforms are. */
function isNeededHere([top, below]: readonly string[]): boolean {
  if (top !== "prebuilds" || below === undefined) return top !== "deps";
  return below.startsWith(process.platform) && below.includes(process.arch);
}
