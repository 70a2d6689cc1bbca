import { describe, expect, test } from "vitest";
import { expectSameResultsAfterEachCrash } from "./enumerate.ts";
import { diskStates, generateScript } from "./runs.ts";
import { topologies } from "./topologies.ts";

describe("a crash or a rebalance at any point changes no committed result", () => {
  test.each(topologies)("$name", async (topology) => {
    const subject = { topology, script: generateScript(3, [7]), partitions: 2 };
    const timing = { seed: 1, commitPercent: 55, scanLimit: 1 };
    const oneDiskState = (action: number) =>
      diskStates.filter((_, index) => index === action % diskStates.length);
    const { topics, deadLetters } = await expectSameResultsAfterEachCrash(
      subject,
      timing,
      oneDiskState,
    );
    expect(topics.out?.length).toBeGreaterThan(0);
    const deadLettersMin = topology.name.startsWith("dead letters") ? 1 : 0;
    expect(deadLetters.length).toBeGreaterThanOrEqual(deadLettersMin);
  });
});
