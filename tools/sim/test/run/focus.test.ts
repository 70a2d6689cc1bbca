import { expect, test } from "vitest";
import { hasManyPartitions } from "../../src/cluster/many-partitions.ts";
import { drawFocusedScenario } from "../../src/run/focus.ts";

const seeds = [1, 2, 3, 4, 5];

test("a focus fixes the listed ingredients, and the seed decides the rest", () => {
  const shape = { brokers: 1, sdks: 1, storage: { tailBytesMax: 500 } };
  const focus = { shape, faults: ["kill", "pause"], intervalMs: 100 };
  const scenarios = seeds.map((seed) => drawFocusedScenario(seed, focus));
  for (const scenario of scenarios) {
    expect(scenario.shape).toMatchObject({ ...shape, replicationFactor: 1, groups: 0 });
    expect(scenario.shape.storage.journalFileCount).toBeDefined();
    expect(new Set(scenario.actions.map(({ fault }) => fault))).toEqual(new Set(focus.faults));
  }
  expect(new Set(scenarios.map((each) => JSON.stringify(each.shape))).size).toBe(seeds.length);
});

test("every seed has a thousand partitions if the focus asks for them", () => {
  for (const seed of seeds) {
    expect(hasManyPartitions(drawFocusedScenario(seed, "many partitions").shape)).toBe(true);
  }
});

test("an unknown fault is rejected", () => {
  const focus = { shape: {}, faults: ["kill", "flood"], intervalMs: 100 };
  expect(() => drawFocusedScenario(1, focus)).toThrow("unknown fault among kill, flood");
});
