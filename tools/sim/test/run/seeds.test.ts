import { expect, inject, test } from "vitest";
import { runSeed, type SeedResult } from "../../src/run/run-seed.ts";
import { runSeeds } from "../../src/threads/seed-pool.ts";

const from = inject("seed");
const seeds = Array.from({ length: 2 }, (_, index) => from + index);

// Each seed has its own check for hangs, so this timeout need not be tight.
const timeout = 30 * 60_000;

test(`seeds ${from}..${seeds.at(-1)} keep every invariant, and repeat`, { timeout }, async () => {
  const results: SeedResult[] = [];
  // A second thread would have to load and optimize all code again.
  await runSeeds(seeds, { jobs: 1, onResult: (result) => results.push(result) });
  expect(results.map(({ seed, violation }) => ({ seed, violation }))).toEqual(
    seeds.map((seed) => ({ seed, violation: null })),
  );
  const shortest = results.reduce((a, b) => (a.events <= b.events ? a : b));
  expect((await runSeed(shortest.seed)).hash).toBe(shortest.hash);
});
