import { expect, inject, test } from "vitest";
import { drawProfileScenario } from "../../src/run/profiles.ts";
import { runScenario } from "../../src/run/run-seed.ts";

const seeds = Array.from({ length: 2 }, (_, index) => inject("seed") + index);

test.each(seeds)(
  "ordinary day %i causes no false alarm (I100)",
  { timeout: 300_000 },
  async (seed) => {
    const { violation, counts } = await runScenario(drawProfileScenario(seed, "ordinary"));
    expect(violation).toBeNull();
    expect(counts["ordinary days checked"]).toBe(1);
    expect(counts["records written with acks=1"]).toBeGreaterThan(0);
  },
);
