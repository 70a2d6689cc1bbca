import { expect, test } from "vitest";
import { deploymentsFocus } from "./streams-focus.ts";
import { drawFocusedScenario } from "../../src/run/focus.ts";
import { runScenario } from "../../src/run/run-seed.ts";

test("I139 holds while instances run different versions", { timeout: 300_000 }, async () => {
  const { violation, counts } = await runScenario(drawFocusedScenario(2, deploymentsFocus));
  expect(violation).toBeNull();
  expect(counts["Finished a replay"]).toBeGreaterThan(0);
  expect(counts["Streams results of optional stores checked"]).toBeGreaterThan(0);
});
