import { expect, inject, test } from "vitest";
import { storeAccidents } from "../../src/restores/store-accidents.ts";
import { drawProfileScenario } from "../../src/run/profiles.ts";
import { runScenario } from "../../src/run/run-seed.ts";

const options = { timeout: 300_000, retry: 0 };
const firstSeed = inject("seed");

test.each(storeAccidents.map(({ name }, index) => [name, firstSeed + index] as const))(
  'backups restore after the accident "%s" (seed %i)',
  options,
  async (name, seed) => {
    const scenario = { ...drawProfileScenario(seed, "restore"), storeAccident: name };
    const { violation, counts } = await runScenario(scenario);
    expect(violation).toBeNull();
    expect(counts[`store accident: ${name}`]).toBe(1);
    expect(counts["restored items checked"]).toBeGreaterThan(0);
  },
);

test("a Streams app continues after a restore, in a repeatable run", options, async () => {
  const drawn = drawProfileScenario(firstSeed + storeAccidents.length, "restore");
  const scenario = { ...drawn, storeAccident: "none", shape: { ...drawn.shape, streamsHosts: 1 } };
  const { violation, counts, hash } = await runScenario(scenario);
  expect(violation).toBeNull();
  expect(counts["holds under load"]).toBeGreaterThan(0);
  expect(counts["restored Streams apps checked"]).toBeGreaterThan(0);
  expect((await runScenario(scenario)).hash).toBe(hash);
});
