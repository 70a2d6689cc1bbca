import { expect, inject, test } from "vitest";
import { drawProfileScenario } from "../../src/run/profiles.ts";
import { runScenario } from "../../src/run/run-seed.ts";
import { drawScenario } from "../../src/run/scenario.ts";
import { SeedThread } from "../../src/threads/seed-thread.ts";

const seed = inject("seed");

// Each seed has its own check for hangs, so this timeout need not be tight.
const timeout = 30 * 60_000;

test(`seeds from ${seed} on keep every invariant, and repeat`, { timeout }, async (context) => {
  // A second thread would have to load and optimize all code again.
  const thread = new SeedThread();
  context.onTestFinished(() => thread.close());
  const small = Array.from({ length: 10 }, (_, i) => drawProfileScenario(seed + i, "log"));
  const hashes: string[] = [];
  for (const scenario of [...small, drawScenario(seed)]) {
    const { violation, hash } = await thread.run(scenario);
    expect(violation, `seed ${scenario.seed}, profile ${scenario.profile ?? "none"}`).toBeNull();
    hashes.push(hash);
  }
  const repeated = await runScenario(drawProfileScenario(seed + 9, "log"));
  expect(repeated.hash).toBe(hashes[9]);
});
