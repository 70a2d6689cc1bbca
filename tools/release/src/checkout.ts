import { globSync, readFileSync } from "node:fs";
import { dirname, join, posix, resolve } from "node:path";

/** The root of the repository. */
export const root = resolve(import.meta.dirname, "../../..");

/** The fields of a package.json that the build reads. */
export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly description?: string;
  readonly license?: string;
  readonly exports?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

/** Reads the package.json in `directory`. */
export function readManifest(directory: string): Manifest {
  return JSON.parse(readFileSync(join(directory, "package.json"), "utf8")) as Manifest;
}

/** Returns the directory in which `npm ci` has installed a library or linked a workspace. */
export function installedDirectory(name: string): string {
  return join(root, "node_modules", name);
}

/** Maps each import specifier of the workspaces to its source file, relative to the root. */
export function workspaceEntries(): ReadonlyMap<string, string> {
  const entries = new Map<string, string>();
  for (const directory of globSync("packages/*/package.json", { cwd: root }).map(dirname)) {
    const { name, exports = {} } = readManifest(join(root, directory));
    for (const [subpath, source] of Object.entries(exports)) {
      entries.set(posix.join(name, subpath), join(directory, source));
    }
  }
  return entries;
}
