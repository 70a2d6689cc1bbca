import { rmSync } from "node:fs";
import { dirname } from "node:path";
import { expect } from "vitest";
import { type KillOptions, LiveView, runChaos } from "../../src/index.ts";
import { LogWorkload } from "../../src/workloads/log.ts";

const silent = new LiveView({ write: () => undefined });

type Case = Pick<KillOptions, "client" | "target">;

/** Kills the target once under load, and checks that every record is stored exactly once. */
export async function expectNoLossAfterKill({ client, target }: Case): Promise<void> {
  const report = await runChaos(
    {
      client,
      kills: 1,
      target,
      recordsPerSecond: 500,
      seed: 1,
      durability: "fsync",
    },
    silent,
    new LogWorkload(),
  );
  expect(report).toMatchObject({
    violations: [],
    lost: 0,
    reordered: 0,
    duplicated: 0,
    failed: 0,
    kills: 1,
    episodes: 1,
  });
  expect(report.acknowledged).toBe(report.sent);
  expect(report.read).toBe(report.sent);
  expect(report.sent).toBeGreaterThan(100);
  expect(report.pauseMsMax).toBeGreaterThan(0);
  rmSync(dirname(report.historyPath), { recursive: true });
}
