import { existsSync, readFileSync, writeFileSync } from "node:fs";

// This module stores the seed that last caught each planted bug, in a file that is checked in. A
// seed is only a hint, because a change to the code can change its schedule.

const file = new URL("../../mutant-seeds.json", import.meta.url);

/** Returns the stored seeds by mutant name. */
export function readLastSeeds(): Map<string, number> {
  if (!existsSync(file)) return new Map();
  return new Map(Object.entries(JSON.parse(readFileSync(file, "utf8")) as Record<string, number>));
}

/** Writes the file immediately, so that an interrupted search keeps its results. */
export function rememberSeed(name: string, seed: number): void {
  const sorted = [...readLastSeeds().set(name, seed)].sort(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`);
}
