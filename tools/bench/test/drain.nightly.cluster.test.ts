import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const main = fileURLToPath(new URL("../src/drain.ts", import.meta.url));

function bench(...args: readonly string[]): Promise<{ stdout: string; stderr: string }> {
  return promisify(execFile)(process.execPath, [main, ...args]);
}

test("a small run drains a broker and compares the latencies", { timeout: 120_000 }, async () => {
  const { stdout } = await bench("--warm", "--throttle", "4", "--scale", "0.1");
  expect(stdout).toMatch(/^drain: +9 moves of 2 MiB in [\d.]+ s/);
  expect(stdout).toMatch(/The p99 is [\d.]+ times as high during the drain/);
});

test("an invalid throttle is reported and exits with code 2", async () => {
  await expect(bench("--throttle", "0")).rejects.toMatchObject({
    code: 2,
    stderr: expect.stringContaining("--throttle 0: expected a whole number"),
  });
});
