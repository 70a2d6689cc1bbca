import { expect, test } from "vitest";
import { descriptorShares, shareDescriptors } from "../../src/ports/descriptors.ts";

test("the shares of a process never add up to more than its limit", () => {
  for (const limit of [256, 512, 1024, 4096, 65_536, 1_048_576]) {
    const { openFilesMax, connectionsMax } = shareDescriptors(limit);
    expect(openFilesMax + connectionsMax).toBeLessThan(limit);
    expect(openFilesMax).toBeGreaterThanOrEqual(16);
    expect(connectionsMax).toBeGreaterThanOrEqual(70);
  }
});

test("configured connections take descriptors from the open files, but never all of them", () => {
  expect(shareDescriptors(20_000, 12_000).connectionsMax).toBe(12_000);
  expect(shareDescriptors(20_000, 100)).toEqual(shareDescriptors(20_000));
  const { openFilesMax, connectionsMax } = shareDescriptors(20_000, 2 ** 31);
  expect(openFilesMax).toBeGreaterThan(3_000);
  expect(openFilesMax + connectionsMax).toBeLessThan(20_000);
});

test("a small limit still gives each share its minimum", () => {
  expect(shareDescriptors(64)).toEqual({ limit: 64, openFilesMax: 16, connectionsMax: 16 });
});

test("the limit of this process is read", () => {
  expect(descriptorShares().limit).toBeGreaterThan(64);
});
