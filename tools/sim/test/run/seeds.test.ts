import { spawnSync } from "node:child_process";
import { describe, expect, inject, test } from "vitest";
import { runMany } from "../../src/cli/run-many.ts";
import type { SimReport } from "../../src/cli/tally.ts";

const minuteMs = 60_000;
const isFullTier = inject("tier") === "nightly";

interface Seeds {
  readonly from: number;
  readonly to: number;
  readonly twice?: boolean;
  readonly jobs?: number;
}

function run({ from, to, twice = false, jobs = 2 }: Seeds): Promise<SimReport> {
  const onProgress = (): void => undefined;
  return runMany({ from, to, twice, jobs, minutes: null }, { onProgress });
}

// Each seed has its own check for hangs, so this timeout need not be tight.
describe("the simulated cluster", { timeout: 60 * minuteMs }, () => {
  const from = firstSeedOfCommit();
  const to = from + (isFullTier ? 300 : 12) - 1;

  test(`keeps every invariant in seeds ${from}..${to}, which the commit hash selects`, async () => {
    const report = await run({ from, to });
    expect(report.violations).toEqual([]);
    expect(report.seeds).toBe(to - from + 1);
  });

  test("repeats a run exactly with the same seed", async () => {
    // Starting a thread costs more than a seed, so the quick tier's two seeds share one.
    const seeds = isFullTier ? { from: 1, to: 30 } : { from: 1, to: 2, jobs: 1 };
    const report = await run({ ...seeds, twice: true });
    expect(report.violations.filter(isOfDeterminism)).toEqual([]);
  });
});

function isOfDeterminism({ invariant }: { readonly invariant: string }): boolean {
  return invariant === "determinism";
}

/**
 * Every commit tests new seeds, and the same commit always tests the same ones. Sources without a
 * git history start at seed 1.
 */
function firstSeedOfCommit(): number {
  const git = spawnSync("git", ["rev-parse", "HEAD"], {
    cwd: import.meta.dirname,
    encoding: "utf8",
  });
  return git.status === 0 ? 1 + Number.parseInt(git.stdout.slice(0, 7), 16) : 1;
}
