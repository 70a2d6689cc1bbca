import { expect, test } from "vitest";
import { compareWithRecording } from "../src/scripts/run.ts";
import { scenarios } from "../src/scripts/scenarios.ts";

test.for(scenarios)(
  "the output in $name equals the recorded output of Kafka's own tools",
  { timeout: 300_000 },
  async (scenario) => {
    expect(await compareWithRecording(scenario)).toEqual([]);
  },
);
