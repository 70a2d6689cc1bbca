import { describe, expect, test } from "vitest";
import type { Mutant } from "../../src/mutants/mutant.ts";
import { Baseline, type Finding, runWithMutant } from "../../src/mutants/seed-slice.ts";
import { mutantWith, offByOne } from "./mutants.ts";

const runnerUrl = new URL("./fixtures/runner.ts", import.meta.url);

function run(
  mutant: Mutant,
  seeds: readonly number[],
  stallMsMax = 60_000,
): Promise<Finding | null> {
  return runWithMutant(mutant, seeds, { runnerUrl, stallMsMax });
}

test("the baseline runs concurrent requests without the bug", async () => {
  const baseline = new Baseline({ runnerUrl });
  const findings = await Promise.all([3, 5, 4].map((seed) => baseline.run(offByOne, seed)));
  await baseline.close();
  expect(findings).toMatchObject([null, { seed: 5, caughtBy: "I5" }, null]);
});

describe("runWithMutant", () => {
  test("plants the bug and stops at the first seed that exposes it", async () => {
    const text = "counted 2 of 3";
    expect(await run(offByOne, [1, 2, 3, 4])).toEqual({ seed: 3, caughtBy: "I6", text });
    expect(await run(offByOne, [1, 2])).toBe(null);
  });

  test("reports thrown errors and unhandled rejections as a crash", async () => {
    const thrown = mutantWith('throw new Error("no such thing");');
    expect(await run(thrown, [1])).toMatchObject({ caughtBy: "crash", text: "no such thing" });
    const lost = mutantWith('void Promise.reject(new Error("lost")); return items.length;');
    expect(await run(lost, [1])).toEqual({ seed: 1, caughtBy: "crash", text: "lost" });
  });

  test("stops a seed that loops forever", async () => {
    const found = await run(mutantWith("for (;;);"), [2, 9], 2_000);
    expect(found).toEqual({
      seed: 2,
      caughtBy: "hang",
      text: "the thread made no progress for 2 s",
    });
  });

  test("rejects a stale mutant, and one whose file is never loaded", async () => {
    await expect(run(mutantWith("", "return item.length;"), [1])).rejects.toThrow(
      /mutant counts-wrong: "return item.length;" occurs 0 times/,
    );
    const [edit] = offByOne.edits;
    const elsewhere = { ...offByOne, edits: [{ ...edit, file: "tools/sim/absent.ts" }] };
    await expect(run(elsewhere as Mutant, [1])).rejects.toThrow(/tools\/sim\/absent.ts/);
    const stale = mutantWith("return nameThatWasChanged;");
    await expect(run(stale, [1])).rejects.toThrow(/nameThatWasChanged/);
  });
});
