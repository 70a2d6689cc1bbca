import { expect, test } from "vitest";
import { runScenario } from "../../src/run/run-seed.ts";
import { drawFaultScenario } from "../../src/run/scenario.ts";

test("the history of a topic explains the configs that tier it", { timeout: 120_000 }, async () => {
  const scenario = drawFaultScenario(881200484);
  const shape = { ...scenario.shape, controllers: 1, hasStore: true, tiersOtherTopics: true };
  // With this seed, the administrator describes the permanent topic on the only controller.
  const actions = [{ atMs: 1_500, fault: "administration", seed: 396945115 }];
  const { violation } = await runScenario({ ...scenario, shape, faultsMs: 1_600, actions });
  expect(violation).toBeNull();
});
