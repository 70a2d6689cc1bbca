import { expect, test } from "vitest";
import { backoffMs, type DelayRange } from "../src/retry.ts";

const firstDelays = (range?: DelayRange) => [1, 2, 3, 4, 5].map((n) => backoffMs(n, range));

test("the delays grow from the first one to the maximum", () => {
  expect(firstDelays()).toEqual([10, 15, 22.5, 33.75, 50.625]);
  expect(firstDelays({ firstMs: 20, growth: 2, maxMs: 250 })).toEqual([20, 40, 80, 160, 250]);
});

test("a minimum raises only the delays that are shorter", () => {
  expect(firstDelays({ growth: 2, minMs: 30 })).toEqual([30, 30, 40, 80, 100]);
});

test("a delay stays in its range after any number of attempts", () => {
  expect(backoffMs(1e6)).toBe(100);
  expect(backoffMs(1e6, { firstMs: 0, growth: 2 })).toBe(0);
});
