import { expect, test } from "vitest";
import { descriptorPortions, divideDescriptors } from "../../src/files/descriptors.ts";

test("the portions of a process never add up to more than its limit", () => {
  for (const limit of [256, 512, 1024, 4096, 65_536, 1_048_576]) {
    const { openFilesMax, connectionsMax } = divideDescriptors(limit);
    expect(openFilesMax + connectionsMax).toBeLessThan(limit);
    expect(openFilesMax).toBeGreaterThanOrEqual(16);
    expect(connectionsMax).toBeGreaterThanOrEqual(70);
  }
});

test("configured connections take descriptors from the open files, but never all of them", () => {
  expect(divideDescriptors(20_000, 12_000).connectionsMax).toBe(12_000);
  expect(divideDescriptors(20_000, 100)).toEqual(divideDescriptors(20_000));
  const { openFilesMax, connectionsMax } = divideDescriptors(20_000, 2 ** 31);
  expect(openFilesMax).toBeGreaterThan(3_000);
  expect(openFilesMax + connectionsMax).toBeLessThan(20_000);
});

test("a small limit still gives each portion its minimum", () => {
  expect(divideDescriptors(64)).toEqual({ limit: 64, openFilesMax: 16, connectionsMax: 16 });
});

test("the limit of this process is read", () => {
  expect(descriptorPortions().limit).toBeGreaterThan(64);
});
