import { describe, expect, test } from "vitest";
import { expectLawAtEveryMove } from "./enumerate.ts";
import { fates, generateScript } from "./runs.ts";
import { lawTopologies } from "./topologies.ts";

describe("a crash or a rebalance at any point changes no committed result", () => {
  test.each(lawTopologies)("$name", async (topology) => {
    const subject = { topology, script: generateScript(3, [7]), partitions: 2 };
    const timing = { seed: 1, commitPercent: 55, scanLimit: 1 };
    const oneFate = (move: number) => fates.filter((_, index) => index === move % fates.length);
    const { topics, deadLetters } = await expectLawAtEveryMove(subject, timing, oneFate);
    expect(topics.out?.length).toBeGreaterThan(0);
    const deadLettersMin = topology.name.startsWith("dead letters") ? 1 : 0;
    expect(deadLetters.length).toBeGreaterThanOrEqual(deadLettersMin);
  });
});
