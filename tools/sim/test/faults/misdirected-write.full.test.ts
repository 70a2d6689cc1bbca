import { expect, test } from "vitest";
import planted from "../../src/mutants/planted/unconfirmed-batches-trusted.ts";
import { drawFocusedScenario } from "../../src/run/focus.ts";
import { runScenario } from "../../src/run/run-seed.ts";

test.each([2, 4, 5])(
  "misdirected batches are repaired, and never served (I77, seed %i)",
  { timeout: 300_000 },
  async (seed) => {
    const { violation, counts } = await runScenario(drawFocusedScenario(seed, planted.focus));
    expect(violation).toBeNull();
    expect(counts["log.repaired"]).toBeGreaterThan(0);
  },
);
