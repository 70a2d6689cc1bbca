import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { expect, test } from "vitest";
import { LongestStall, stallProbeLauncher } from "../src/measuring/probes.ts";

test("take returns the longest reported stall and resets it", () => {
  const stalls = new LongestStall();
  for (const line of ['{"stallMs":3.5}', '{"stallMs":12.25}', '{"level":30}', '{"stallMs":4}']) {
    stalls.onLine(line);
  }
  expect(stalls.take()).toBe(12.25);
  expect(stalls.take()).toBe(0);
});

test.runIf(process.platform !== "win32")(
  "the probe reports a stall of the event loop",
  async () => {
    const work = `setTimeout(() => {
    const begin = process.threadCpuUsage().user;
    while (process.threadCpuUsage().user - begin < 50_000);
    setTimeout(() => {}, 20);
  }, 20);`;
    const [env, ...args] = [...stallProbeLauncher, process.execPath, "-e", work];
    const child = spawn(env, args, { stdio: ["ignore", "ignore", "pipe"] });
    const stalls = new LongestStall();
    createInterface({ input: child.stderr }).on("line", (line) => stalls.onLine(line));
    await once(child, "close");
    expect(stalls.take()).toBeGreaterThan(40);
  },
);
