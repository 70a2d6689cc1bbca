import { expect, test } from "vitest";
import { estimateOf, percentileOf, summarize } from "../src/measuring/statistics.ts";

const rates = (...values: number[]) => values.map((rate) => ({ rate }));

test("an estimate is the geometric mean, with the standard error of the logarithms", () => {
  expect(estimateOf([0.5, 2])).toEqual({ mean: 1, error: expect.closeTo(Math.LN2) });
  expect(estimateOf([3]).error).toBeNull();
});

test("a change of the machine's speed that both sides meet leaves the ratio certain", () => {
  const [ours, theirs] = summarize([{ Kafka: rates(10, 40), Sordini: rates(20, 80) }], "rate");
  expect(ours).toEqual({ side: "Sordini", value: expect.closeTo(40), ratio: null });
  expect(theirs?.ratio).toEqual({ mean: expect.closeTo(2), error: expect.closeTo(0) });
});

test("with several rounds, the error is that between rounds, however many samples agree", () => {
  const old = rates(100, 100, 100);
  const rounds = [
    { Sordini: rates(200, 200, 200), old },
    { old, Sordini: rates(50, 50, 50) },
  ];
  const { ratio } = summarize(rounds, "rate")[1]!;
  expect(ratio).toEqual({ mean: expect.closeTo(1), error: expect.closeTo(Math.LN2) });
});

test("a peak is the largest sample, and neither a peak nor a zero has a ratio", () => {
  const rounds = [{ Sordini: rates(5, 350), Kafka: rates(0, 7) }];
  expect(summarize(rounds, "rate", { isPeak: true })).toEqual([
    { side: "Sordini", value: 350, ratio: null },
    { side: "Kafka", value: 7, ratio: null },
  ]);
  expect(summarize(rounds, "rate")[1]?.ratio).toBeNull();
});

test("a side without the metric is left out", () => {
  expect(summarize([{ Sordini: rates(1), peer: [{ other: 1 }] }], "rate")).toHaveLength(1);
  expect(summarize([], "rate")).toEqual([]);
});

test("percentiles are numeric, and the last one is the maximum", () => {
  expect([0, 0.5, 1].map((fraction) => percentileOf([10, 9, 100], fraction))).toEqual([9, 10, 100]);
  expect(() => percentileOf([], 0.5)).toThrow("no values");
});
