import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const main = fileURLToPath(new URL("../src/queues/main.ts", import.meta.url));

test("a small run measures Sordini, and says which targets it has not measured", async () => {
  const args = [main, "--only", "sordini", "--only", "scheduled", "--scale", "0.01"];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args);
  const lines = stdout.trim().split("\n");
  const figure = expect.any(Number);
  expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
    { name: "sordini", result: [{ perCpuSecond: figure }, { perCpuSecond: figure }] },
    { name: "scheduled", result: { jobs: 10_000, heapMb: figure, latenessP99Ms: figure } },
  ]);
  expect(stderr).toMatch(/BullMQ.*NOT MEASURED/);
});
