import { expect, test } from "vitest";
import { parseScenario } from "../../src/cli/scenario-file.ts";
import { runScenario } from "../../src/run/run-seed.ts";
import { drawDisasterScenario } from "../../src/run/scenario.ts";

test("no acknowledged record is destroyed beyond the fault model (I80)", async () => {
  let quarantined = 0;
  // Which seeds quarantine records changes with the code, so the search goes on until one does.
  for (let seed = 1; seed <= 7 || (quarantined === 0 && seed <= 40); seed++) {
    const scenario = parseScenario(JSON.stringify(drawDisasterScenario(seed)));
    const { violation, counts } = await runScenario(scenario);
    expect(violation).toBeNull();
    quarantined += counts["acknowledged records quarantined"] ?? 0;
  }
  expect(quarantined).toBeGreaterThan(0);
}, 300_000);

test("a rebuilt cluster serves and uploads again once it has adopted its store", async () => {
  const drawn = drawDisasterScenario(1);
  const shape = { ...drawn.shape, controllers: 1, hasStore: true };
  const { violation, counts } = await runScenario({ ...drawn, shape, disaster: "rebuild" });
  expect(violation).toBeNull();
  expect(counts["disaster: rebuild"]).toBeGreaterThan(0);
}, 120_000);
