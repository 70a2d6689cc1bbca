import { expect, test } from "vitest";
import { compareWithRecording } from "../src/scripts/run.ts";
import { quickScenario } from "../src/scripts/scenarios.ts";

test("a health check and an init container see the output of Kafka's own tools", async () => {
  expect(await compareWithRecording(quickScenario)).toEqual([]);
});
