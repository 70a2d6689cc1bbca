import { describe, expect, test } from "vitest";
import { runMany } from "../../src/cli/run-many.ts";
import { missingFrom } from "../../src/cli/tally.ts";

const jobs = 2;

// Each seed has its own check for hangs, so this timeout need not be tight.
describe("the simulated cluster", { timeout: 60 * 60_000 }, () => {
  test("keeps its invariants in seeds 1..300, which cover every fault and workload", async () => {
    const seeds = { from: 1, to: 300, twice: false, jobs, minutes: null };
    const report = await runMany(seeds, { onProgress: () => undefined });
    expect(report.violations).toEqual([]);
    expect(report.seeds).toBe(300);
    expect(missingFrom(report)).toEqual([]);
  });

  test("reports a planted nondeterminism", async () => {
    const runnerUrl = new URL("./fixtures/nondeterministic-runner.ts", import.meta.url);
    const seeds = { from: 1, to: 4, twice: true, jobs, minutes: null };
    const { violations } = await runMany(seeds, { runnerUrl, onProgress: () => undefined });
    expect(violations.filter(({ invariant }) => invariant === "determinism")).toHaveLength(4);
  });
});
