import { rmSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "vitest";
import { type KillOptions, LiveView, runChaos, runSecurity } from "../../src/index.ts";
import { LogWorkload } from "../../src/workloads/log.ts";

const silent = new LiveView({ write: () => undefined });
const options: KillOptions = {
  client: "sordini",
  kills: 1,
  target: "leader",
  recordsPerSecond: 100,
  seed: 1,
  durability: "fsync",
};
const flawless = { violations: [], lost: 0, reordered: 0, duplicated: 0, failed: 0 };

test("S23: no send fails while TLS is turned on and certificates, the CA and a password change", {
  timeout: 420_000,
}, async () => {
  const report = await runSecurity(options, silent);
  expect(report).toMatchObject({ ...flawless, skipped: 0, regressions: 0 });
  expect(report.phases.map(({ name }) => name)).toEqual([
    "accept-both",
    "dial-tls",
    "clients use TLS",
    "TLS required",
    "certificates",
    "CA",
    "password",
    "kills",
  ]);
  expect(report.read).toBe(report.sent);
  expect(report.processed).toBe(report.sent);
  rmSync(dirname(report.historyPath), { recursive: true });
});

test("a kill in a secure cluster loses no record of an ordinary user", async () => {
  const report = await runChaos({ ...options, secure: true }, silent, new LogWorkload());
  expect(report).toMatchObject({ ...flawless, kills: 1 });
  expect(report.read).toBe(report.sent);
  rmSync(dirname(report.historyPath), { recursive: true });
});
