import { readdirSync } from "node:fs";
import type { Mutant } from "./mutant.ts";

const directory = new URL("planted/", import.meta.url);

/** All planted bugs: the default export of each file in `planted/`, ordered by file name. */
export const mutants: readonly Mutant[] = await Promise.all(
  readdirSync(directory)
    .filter((file) => file.endsWith(".ts"))
    .toSorted()
    .map(load),
);

async function load(file: string): Promise<Mutant> {
  const module = (await import(new URL(file, directory).href)) as { readonly default: Mutant };
  return module.default;
}
