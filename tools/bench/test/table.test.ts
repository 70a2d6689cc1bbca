import { expect, test } from "vitest";
import { noMetrics, type Row } from "../src/row.ts";
import { targetsOf, tableOf } from "../src/table.ts";

const rss: Row = { ...noMetrics, name: "rss", rssMb: 75.5, loadAverage: 0, backgroundCores: null };

test("names are aligned left, numbers right, and missing metrics are dashes", () => {
  const table = tableOf([
    {
      ...noMetrics,
      name: "produce",
      mbPerS: 1234,
      p50Ms: 0.5,
      loadAverage: 0,
      backgroundCores: 0.5,
    },
    rss,
  ]);
  expect(`\n${table}\n`).toBe(`
row      MB/s  records/s  p50 ms  p99 ms  brokers CPU s/GB  client CPU s/GB  RSS MB  other cores
produce  1234          -     0.5       -                 -                -       -          0.5
rss         -          -       -       -                 -                -    75.5            -
`);
});

test("a target is met only if the measurement is below its limit", () => {
  const target = { what: "created", limit: 4000, unit: "ms" };
  const targets = [
    { ...target, measured: 3999 },
    { ...target, measured: 4000 },
    { ...target, measured: Number.NaN },
  ];
  const lines = targetsOf([{ ...rss, targets }]).split("\n");
  expect(lines.map((line) => line.split(/ {2,}/).at(-1)?.trim())).toEqual([
    "",
    "met",
    "MISSED",
    "MISSED",
  ]);
  expect(targetsOf([rss])).toBe("");
});
