import { expect, test } from "vitest";
import { segmentBytesMaxOn } from "../src/index.ts";

test.each([
  ["200 MiB", 200 * 2 ** 20, 8 * 2 ** 20],
  ["10 GiB", 10 * 2 ** 30, 40 * 2 ** 20],
  ["256 GiB", 256 * 2 ** 30, 2 ** 30],
  ["4 TiB", 4 * 2 ** 40, 2 ** 31 - 1],
  ["unknown size", 0, 2 ** 31 - 1],
])("limits the segments on a disk of %s", (_, diskBytes, segmentBytes) => {
  expect(segmentBytesMaxOn(diskBytes)).toBe(segmentBytes);
});
