import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Mutant } from "./mutant.ts";

const directory = join(import.meta.dirname, "planted");

/** All planted bugs: the default export of each file in `planted/`, ordered by file name. */
export const mutants: readonly Mutant[] = await Promise.all(
  readdirSync(directory)
    .filter((file) => file.endsWith(".ts"))
    .toSorted()
    .map(load),
);

async function load(file: string): Promise<Mutant> {
  const module = (await import(`./planted/${file}`)) as { readonly default: Mutant };
  return module.default;
}
