import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import os from "node:os";
import { expect, test } from "vitest";
import { CpuMeter, cpuSecondsOf, BackgroundLoadMeter, rssMbOf } from "../src/processes.ts";

const hasProc = process.platform === "linux" && existsSync("/proc/self/stat");
/** This is above the largest pid of any kernel. */
const unusedPid = 2 ** 30;

test.runIf(hasProc)(
  "/proc shows this process's CPU time and about the RSS that Node reports",
  () => {
    expect(cpuSecondsOf(process.pid)).toBeGreaterThan(0);
    const rssMb = process.memoryUsage.rss() / 1e6;
    expect(rssMbOf(process.pid)).toBeGreaterThan(rssMb * 0.8);
    expect(rssMbOf(process.pid)).toBeLessThan(rssMb * 1.25);
  },
);

test("the metrics of a nonexistent process are null", () => {
  expect(cpuSecondsOf(unusedPid)).toBeNull();
  expect(rssMbOf(unusedPid)).toBeNull();
  expect(new CpuMeter([unusedPid]).perGb(1e9).brokerCpuSPerGb).toBeNull();
});

test("CPU seconds are reported per 10^9 bytes", () => {
  const meter = new CpuMeter([]);
  const few = meter.perGb(2e9).clientCpuSPerGb;
  const many = meter.perGb(1e9).clientCpuSPerGb;
  expect(many).toBeGreaterThanOrEqual(2 * few);
});

test.runIf(hasProc)("the CPU time of an exited child is not background load", () => {
  const allBefore = busySeconds();
  const startedMs = performance.now();
  const others = new BackgroundLoadMeter();
  const work =
    "while (process.cpuUsage().user < 300_000); console.log(process.cpuUsage().user / 1e6);";
  const childSeconds = Number(execFileSync(process.execPath, ["-e", work], { encoding: "utf8" }));
  const othersSeconds = ((others.cores() ?? 0) * (performance.now() - startedMs)) / 1000;
  // Both sides include real background load. The margin covers the counters' 10 ms resolution.
  expect(othersSeconds).toBeLessThanOrEqual(busySeconds() - allBefore - childSeconds + 0.1);
});

/** Returns the CPU seconds of all programs on all cores. */
function busySeconds(): number {
  const busyMs = os.cpus().map(({ times }) => times.user + times.nice + times.sys + times.irq);
  return busyMs.reduce((sum, ms) => sum + ms, 0) / 1000;
}
