import { registerHooks } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { filesOf, type SourcePatch, mutate } from "./source-patch.ts";

const repository = join(import.meta.dirname, "../../../..");

export interface Planted {
  /** The mutant's files that have not been imported yet. */
  readonly unloaded: ReadonlySet<string>;
}

/**
 * Applies the mutant to the modules that this thread loads from now on, so its files must not be
 * loaded yet. The hook edits the TypeScript source before Node strips the types. An import fails
 * with StaleMutantError if a fragment does not match.
 */
export function plant(mutant: SourcePatch): Planted {
  const files = new Map(filesOf(mutant).map((file) => [urlOf(file), file]));
  const unloaded = new Set(files.values());
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      const file = files.get(url);
      if (file === undefined || loaded.source === undefined) return loaded;
      const source = mutate(mutant, file, textOf(loaded.source));
      unloaded.delete(file);
      return { ...loaded, source };
    },
  });
  return { unloaded };
}

function urlOf(file: string): string {
  return pathToFileURL(join(repository, file)).href;
}

function textOf(source: string | ArrayBuffer | NodeJS.TypedArray): string {
  return typeof source === "string" ? source : new TextDecoder().decode(source);
}
