import { expect, test, vi } from "vitest";
import { workerCount } from "../src/parallelism.ts";

test.each([
  { cores: 2, gibibytes: 7, extra: 0, workers: 2 },
  { cores: 2, gibibytes: 7, extra: 2, workers: 4 },
  { cores: 16, gibibytes: 64, extra: 1, workers: 17 },
  { cores: 16, gibibytes: 8, extra: 1, workers: 6 },
  { cores: 4, gibibytes: 1, extra: 1, workers: 1 },
])("$cores cores with $gibibytes GiB run $workers workers", (row) => {
  const machine = { cores: row.cores, memoryBytes: row.gibibytes * 2 ** 30 };
  expect(workerCount(row.extra, machine)).toBe(row.workers);
});

test("a container's memory limit caps the workers", () => {
  vi.spyOn(process, "constrainedMemory").mockReturnValue(2 * 2 ** 30);
  expect(workerCount(2)).toBe(1);
});
