import { readFileSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "vitest";
import { LiveView, runChaos, type TimedOptions } from "../../src/index.ts";
import { hasProcfs } from "../../src/runner/requirements.ts";
import { LogWorkload } from "../../src/workloads/log.ts";

const silent = new LiveView({ write: () => undefined });
const options: TimedOptions = {
  minutes: 0.4,
  faults: ["kill", "pause", "partition"],
  recordsPerSecond: 300,
  seed: 11,
  durability: "fsync",
  client: "sordini",
};

// This test injects kills, pauses and partitions for half a minute, alone and combined.
test.skipIf(!hasProcfs())("overlapping kills, pauses and partitions lose no record", async () => {
  const report = await runChaos(options, silent, new LogWorkload());
  expect(report).toMatchObject({
    violations: [],
    lost: 0,
    reordered: 0,
    failed: 0,
    skipped: [],
    comparedPartitions: 6,
    falseFailovers: expect.any(Number),
  });
  expect(Object.keys(report.faults)).toEqual(["kill", "partition", "pause"]);
  expect(report.read).toBe(report.sent);
  expect(report.acknowledged).toBe(report.sent);
  expect(report.comparedBytes).toBeGreaterThan(0);
  expect(report.calmMs).toBeGreaterThan(1000);
  const page = readFileSync(report.reportPath, "utf8");
  expect(page).toContain("All checks passed.");
  expect(page).toContain("kill -9 node");
  rmSync(dirname(report.historyPath), { recursive: true });
});
