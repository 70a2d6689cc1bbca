import { expect, inject, test } from "vitest";
import planted from "../../src/mutants/planted/rewrite-drops-other-ranges.ts";
import { drawFocusedScenario } from "../../src/run/focus.ts";
import { runScenario } from "../../src/run/run-seed.ts";

const seeds = Array.from({ length: 4 * inject("runsFactor") }, (_, i) => inject("seed") + i);

test("several corrupt ranges of one segment are all repaired (I20, I77)", async () => {
  let repairs = 0;
  for (const seed of seeds) {
    const { violation, counts } = await runScenario(drawFocusedScenario(seed, planted.focus));
    expect(violation, `seed ${seed}`).toBeNull();
    repairs += counts["log.repaired"] ?? 0;
  }
  expect(repairs).toBeGreaterThan(0);
});
