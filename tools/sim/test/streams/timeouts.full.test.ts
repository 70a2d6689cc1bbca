import { expect, test } from "vitest";
import { appFocus } from "../../src/mutants/small-focus.ts";
import { drawFocusedScenario } from "../../src/run/focus.ts";
import { runScenario } from "../../src/run/run-seed.ts";

test("I154 holds while instances come and go", { timeout: 300_000 }, async () => {
  const scenario = drawFocusedScenario(1, appFocus({ hasOnlyTimeouts: true }));
  const { violation, counts } = await runScenario(scenario);
  expect(violation).toBeNull();
  expect(counts["Streams timeout calls checked"]).toBeGreaterThan(0);
});
