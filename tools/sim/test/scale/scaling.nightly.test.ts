import { beforeAll, expect, test } from "vitest";
import {
  type Measurement,
  measureScenarios,
  type ScenarioName,
} from "../../src/scale/scenarios.ts";
import { tableOf } from "../../src/scale/table.ts";

// Both clusters have the same number of replicas per broker, so each scenario changes the same
// number of partitions in both.
const small = { brokers: 3, partitions: 200 };
const large = { brokers: 30, partitions: 2_000 };
/** Deleting the topic takes a single record, but affects this many partitions. */
const deletedPartitions = 10;

let inSmall: readonly Measurement[];
let inLarge: readonly Measurement[];

beforeAll(async () => {
  inSmall = await measureScenarios(small);
  inLarge = await measureScenarios(large);
}, 600_000);

function measured(name: ScenarioName): readonly [Measurement, Measurement] {
  const find = (all: readonly Measurement[]) => all.find(({ scenario }) => scenario === name);
  return [find(inSmall), find(inLarge)] as [Measurement, Measurement];
}

test.each<ScenarioName>([
  "idle",
  "create a topic",
  "change its config",
  "delete it",
  "broker failure",
  "broker return",
  "controller failover",
])("%s: a node's work grows with the change, not with the cluster", (name) => {
  const [before, after] = measured(name);
  expect(after.records).toBeLessThanOrEqual(1.1 * before.records);
  const changed = name === "delete it" ? deletedPartitions : after.records;
  // The controller may also list the brokers a few times.
  expect(after.controller.visits).toBeLessThanOrEqual(16 * changed + 4 * large.brokers);
  const others = large.brokers - 1;
  expect(after.brokers.visits / others).toBeLessThanOrEqual(6 * changed);
  expect(after.brokers.metadataBytes / others).toBeLessThanOrEqual(200 * changed + 10);
});

test("a controller failover writes no record and resends no metadata", () => {
  const [, { records, brokers }] = measured("controller failover");
  expect(records).toBe(0);
  expect(brokers.visits).toBe(0);
  // Each broker receives the new leader's first entry, which is an empty batch.
  expect(brokers.metadataBytes).toBe("[]".length * (large.brokers - 1));
});

test("the table has a line for each scenario", () => {
  const lines = tableOf(inSmall.map((each) => ({ ...each, size: small }))).split("\n");
  expect(lines.filter((line) => line.startsWith("| broker failure "))).toHaveLength(1);
});
