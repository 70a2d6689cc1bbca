import { expect, test } from "vitest";
import { noFigures, type Row } from "../src/row.ts";
import { floorsOf, tableOf } from "../src/table.ts";

const rss: Row = { ...noFigures, name: "rss", rssMb: 75.5, loadAverage: 0, othersCores: null };

test("names to the left, figures to the right, a dash where there is none", () => {
  const table = tableOf([
    { ...noFigures, name: "produce", mbPerS: 1234, p50Ms: 0.5, loadAverage: 0, othersCores: 0.5 },
    rss,
  ]);
  expect(`\n${table}\n`).toBe(`
row      MB/s  records/s  p50 ms  p99 ms  brokers CPU s/GB  client CPU s/GB  RSS MB  others' cores
produce  1234          -     0.5       -                 -                -       -            0.5
rss         -          -       -       -                 -                -    75.5              -
`);
});

test("floors: what was measured beside its limit", () => {
  const floor = { what: "created", limit: 4000, unit: "ms" };
  const floors = [
    { ...floor, measured: 3999 },
    { ...floor, measured: 4000 },
    { ...floor, measured: Number.NaN },
  ];
  const lines = floorsOf([{ ...rss, floors }]).split("\n");
  expect(lines.map((line) => line.split(/ {2,}/).at(-1)?.trim())).toEqual([
    "",
    "met", "MISSED", "MISSED",
  ]);
  expect(floorsOf([rss])).toBe("");
});
