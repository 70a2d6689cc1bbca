import { readFileSync, writeFileSync } from "node:fs";

// Which seed caught each planted bug last. Only a hint: what a seed does changes with the product,
// though its cluster and its faults stay, and a bug that its seed misses is hunted from seed 1 on.

const file = new URL("../../mutant-seeds.json", import.meta.url);

/** By name of mutant. */
export function readLastSeeds(): Map<string, number> {
  return new Map(Object.entries(JSON.parse(readFileSync(file, "utf8")) as Record<string, number>));
}

/** At once, so that a hunt that is interrupted keeps what it has found. */
export function rememberSeed(name: string, seed: number): void {
  const sorted = [...readLastSeeds().set(name, seed)].sort(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`);
}
