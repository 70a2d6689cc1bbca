import { Prng, randomBelow } from "@sordini/base";
import { describe, test } from "vitest";
import { expectSameResultsAfterEachCrash, expectOutcome } from "./enumerate.ts";
import { type DiskState, diskStates, generateScript, runWithoutFaults } from "./runs.ts";
import { topologies } from "./topologies.ts";

const commitPercents = [0, 25, 50, 75];

describe.each(topologies)("$name", (topology) => {
  test.each(commitPercents)(
    "one crash at any point changes no result, when %i percent of the actions commit",
    async (commitPercent) => {
      const seed = 100 + commitPercent;
      const script = generateScript(seed, [7, 1, 5]);
      const subject = { topology, script, partitions: 1 + (seed % 3) };
      const timing = { seed, commitPercent, scanLimit: 1 + (seed % 2) };
      await expectSameResultsAfterEachCrash(subject, timing, () => diskStates);
    },
  );

  test("many crashes in longer runs change no result", async () => {
    for (let seed = 0; seed < 50; seed++) {
      const rng = new Prng(seed);
      const script = generateScript(seed, [60, 5, 30]);
      const subject = { topology, script, partitions: 1 + randomBelow(rng, 3) };
      const crash = () =>
        [randomBelow(rng, 600), diskStates[randomBelow(rng, 3)] as DiskState] as const;
      const faultPlan = {
        seed,
        commitPercent: 10 + randomBelow(rng, 70),
        scanLimit: 1 + randomBelow(rng, 4),
        crashes: new Map(Array.from({ length: 25 }, crash)),
      };
      await expectOutcome(subject, faultPlan, await runWithoutFaults(subject));
    }
  });
});
