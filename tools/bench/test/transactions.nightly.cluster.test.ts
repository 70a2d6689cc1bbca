import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const main = fileURLToPath(new URL("../src/transactions/main.ts", import.meta.url));

function bench(...args: readonly string[]): Promise<{ stdout: string; stderr: string }> {
  return promisify(execFile)(process.execPath, [main, ...args]);
}

test("a small run prints the figures of each part", async () => {
  const { stdout, stderr } = await bench("--sdk-only", "--scale", "0.02");
  const lines = stdout.trim().split("\n");
  const partWith = (part: string, what: string) => {
    const detail = expect.objectContaining({ what, measured: expect.any(Number) });
    return {
      part,
      results: [expect.objectContaining({ details: expect.arrayContaining([detail]) })],
    };
  };
  expect(lines.map((line): unknown => JSON.parse(line))).toEqual([
    partWith("latency", "commit call p50"),
    partWith("throughput", "with / without"),
    partWith("ids", "takeover after SIGKILL"),
  ]);
  expect(stderr).toContain("heap per id");
});

test("an unsupported number of brokers is reported and exits with code 2", async () => {
  await expect(bench("--brokers", "2")).rejects.toMatchObject({
    code: 2,
    stderr: expect.stringContaining("--brokers 2: expected 1 or 3"),
  });
});
