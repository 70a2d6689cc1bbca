import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { secondsInGaps } from "../src/table/measure.ts";
import { formatTable, pagePath } from "../src/table/results.ts";

test("only gaps of more than a second count as time without writes", () => {
  expect(secondsInGaps([5000, 5900, 8400, 8450, 10_450])).toBe(4.5);
});

test("the documentation shows the stored measurements", () => {
  expect(readFileSync(pagePath, "utf8")).toContain(formatTable());
});
