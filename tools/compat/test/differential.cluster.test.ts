import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { acceptedDifferences } from "../src/diff/accepted-differences.ts";
import { classify, findDifferences } from "../src/diff/compare.ts";
import { startSordini } from "../src/diff/nodes.ts";
import { readRecording, recordingsDirectory } from "../src/diff/recordings.ts";
import { runScenarios } from "../src/diff/run.ts";
import { scenarios } from "../src/diff/scenarios.ts";

// The full tier adds the generated scenarios, which vary each field of each request, and those
// that need a secure node or two nodes. Only that run can find a stale accepted difference.
const scripted = scenarios.filter(({ name, isSecure, isReplicated }) => {
  return !isSecure && !isReplicated && !/^(fields|random-walk)-/.test(name);
});

test("responses equal Kafka's recorded ones in every sixth scripted scenario", async () => {
  const sample = scripted.filter((_, index) => index % 6 === 0);
  const differences: string[] = [];
  for await (const { name, observations: sordini } of runScenarios(sample, startSordini)) {
    differences.push(...findDifferences({ kafka: readRecording(name), sordini }));
  }
  expect(scripted.length).toBeGreaterThan(20);
  expect(classify(differences, acceptedDifferences).unexpected).toEqual([]);
});

test("every recording belongs to a scenario", () => {
  const expected = scenarios.map(({ name }) => `${name}.txt`);
  expect(readdirSync(recordingsDirectory).sort()).toEqual(expected.sort());
});
