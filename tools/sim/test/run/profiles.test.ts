import { expect, test } from "vitest";
import { parseScenario } from "../../src/cli/scenario-file.ts";
import { diskFaults } from "../../src/faults/disk-faults.ts";
import { staleDiskFaults } from "../../src/faults/stale-disk-faults.ts";
import { drawProfileScenario, profileNames } from "../../src/run/profiles.ts";
import { drawScenario } from "../../src/run/scenario.ts";

test("a seed without a profile has its usual scenario", () => {
  expect(drawProfileScenario(5)).toEqual(drawScenario(5));
});

test.each(profileNames)("a scenario of the profile %s can be saved and read again", (profile) => {
  const saved = JSON.stringify(drawProfileScenario(5, profile));
  expect(parseScenario(saved)).toEqual(drawProfileScenario(5, profile));
});

test("the log's profile injects every disk fault, always in the promise's configuration", () => {
  const scenarios = Array.from({ length: 200 }, (_, seed) => drawProfileScenario(seed, "log"));
  const promised = { replicationFactor: 3, minInsync: 2, durability: "fsync", idempotent: 1 };
  for (const { shape } of scenarios) expect(shape).toMatchObject(promised);
  const injected = new Set(scenarios.flatMap(({ actions }) => actions.map(({ fault }) => fault)));
  expect([...diskFaults, ...staleDiskFaults].filter(({ name }) => !injected.has(name))).toEqual([]);
});
