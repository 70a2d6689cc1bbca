import { expect, inject, test } from "vitest";
import { runScenario, type SeedResult } from "../../src/run/run-seed.ts";
import { drawFaultScenario } from "../../src/run/scenario.ts";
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

test("the history of a topic explains the configs that tier it", { timeout: 120_000 }, async () => {
  const scenario = drawFaultScenario(881200484);
  const shape = { ...scenario.shape, controllers: 1, hasStore: true, tiersOtherTopics: true };
  // With this seed, the administrator describes the permanent topic on the only controller.
  const actions = [{ atMs: 1_500, fault: "administration", seed: 396945115 }];
  const { violation } = await runScenario({ ...scenario, shape, faultsMs: 1_600, actions });
  expect(violation).toBeNull();
});
