import { findPackageJSON } from "node:module";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { readManifest } from "./checkout.ts";

/** Maps a library to the dependency that ships with it although the bundler never loads it. */
const hiddenDependencies: Readonly<Record<string, string>> = {
  // Dagre is published as a bundle.
  "@dagrejs/dagre": "@dagrejs/graphlib",
  // `copyLevelDb` copies this loader.
  "classic-level": "node-gyp-build",
};

/** Returns the directories of the libraries that ship in a bundle, given its modules' paths. */
export function bundledLibraries(modules: readonly string[]): string[] {
  const library = /^.*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/;
  const directories = new Set(modules.flatMap((path) => library.exec(path)?.[0] ?? []));
  for (const directory of directories) {
    const hidden = hiddenDependencies[readManifest(directory).name];
    if (hidden === undefined) continue;
    const importer = pathToFileURL(join(directory, "package.json"));
    directories.add(dirname(findPackageJSON(hidden, importer) as string));
  }
  return [...directories];
}
