import { globSync, readFileSync } from "node:fs";
import { dirname, join, posix, resolve } from "node:path";

/** The root of the repository. */
export const root = resolve(import.meta.dirname, "../../..");

/** What the build reads of a package.json. */
export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly description?: string;
  readonly license?: string;
  readonly exports?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

/** The package.json in `folder`. */
export function readManifest(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;
}

/** Where `npm ci` has put a library or linked a workspace. */
export function installedFolder(name: string): string {
  return join(root, "node_modules", name);
}

/** Each name by which a workspace can be imported, with its source from the root. */
export function workspaceEntries(): ReadonlyMap<string, string> {
  const entries = new Map<string, string>();
  for (const folder of globSync("packages/*/package.json", { cwd: root }).map(dirname)) {
    const { name, exports = {} } = readManifest(join(root, folder));
    for (const [subpath, source] of Object.entries(exports)) {
      entries.set(posix.join(name, subpath), join(folder, source));
    }
  }
  return entries;
}
