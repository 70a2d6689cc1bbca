import { expect, inject, test } from "vitest";
import type { SeedResult } from "../../src/run/run-seed.ts";
import { runSeeds } from "../../src/threads/seed-pool.ts";

/** The quick tier runs the seed before these. */
const seeds = Array.from({ length: 10 }, (_, index) => inject("seed") + 1 + index);

test("more seeds keep every invariant", { timeout: 30 * 60_000, retry: 0 }, async () => {
  const results: SeedResult[] = [];
  await runSeeds(seeds, { jobs: 1, onResult: (result) => results.push(result) });
  expect(results.map(({ seed, violation }) => ({ seed, violation }))).toEqual(
    seeds.map((seed) => ({ seed, violation: null })),
  );
});
