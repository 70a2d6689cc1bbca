import { expect, test } from "vitest";
import { runMany } from "../../src/cli/run-many.ts";
import { describeReport } from "../../src/cli/summary.ts";

const runnerUrl = new URL("./fixtures/branching-runner.ts", import.meta.url);
const file = "tools/sim/test/cli/fixtures/branching-runner.ts";
const seeds = { from: 1, to: 50, minutes: null, jobs: 2, twice: false };
const context = { runnerUrl, onProgress: () => undefined };

test("reports the branches that few runs or none have reached, across threads", async () => {
  // This fills the compile cache, whose code has no counters.
  await runMany(seeds, context);
  const report = await runMany({ ...seeds, branches: /branching-runner/ }, context);
  expect(report.rareBranches).toEqual([
    { location: `${file}:9`, code: 'return "rare";', runs: 1 },
    { location: `${file}:10`, code: 'return "never";', runs: 0 },
  ]);
  expect(describeReport(report)).toContain(`NEVER  ${file}:10  return "never";`);
});

test("refuses a pattern that matches no file, whose report would look complete", async () => {
  await expect(runMany({ ...seeds, jobs: 1, branches: /absent/ }, context)).rejects.toThrow(
    "--branches absent: the simulator loads no such file",
  );
});
