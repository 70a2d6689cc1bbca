import { describe, expect, test } from "vitest";
import { Child } from "../src/measuring/child.ts";
import { cpuSecondsOf, familyCpuSecondsOf, memoryMbOf } from "../src/measuring/processes.ts";

describe.runIf(process.platform === "linux")("a measured process", () => {
  test("has its CPU time and memory in /proc", () => {
    expect(cpuSecondsOf(process.pid)).toBeGreaterThan(0);
    const ratio = memoryMbOf(process.pid, "VmRSS") / (process.memoryUsage.rss() / 1e6);
    expect(ratio).toBeGreaterThan(0.8);
    expect(ratio).toBeLessThan(1.25);
  });

  test("counts towards its parent's family while it runs", async () => {
    const work = "while (process.cpuUsage().user < 200_000); process.stdin.pipe(process.stdout)";
    const childSeconds = () => familyCpuSecondsOf(process.pid) - cpuSecondsOf(process.pid);
    const before = childSeconds();
    await using child = new Child("The worker", [process.execPath, "-e", work]);
    expect(await child.request({ turn: 1 })).toEqual({ turn: 1 });
    expect(childSeconds() - before).toBeGreaterThan(0.15);
  });

  test("is ended even if it is paused", async () => {
    const child = new Child("cat", ["cat"]);
    await child.request("ready");
    child.pause();
    await child[Symbol.asyncDispose]();
    expect(() => child.checkRunning()).toThrow("cat has exited");
  });

  test("reports its stderr if it exits instead of responding", async () => {
    await using child = new Child("The load", ["sh", "-c", "echo no broker >&2"]);
    await expect(child.request(1)).rejects.toThrow(/The load has exited:.*no broker/s);
  });
});
