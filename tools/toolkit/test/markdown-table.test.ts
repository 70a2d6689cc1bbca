import { expect, test } from "vitest";
import { figureTable, markdownTable } from "../src/markdown-table.ts";

test("neither a bar nor a line break ends a cell", () => {
  expect(markdownTable(["Flag", "Meaning"], [["a|b", "one\n  two"]])).toBe(`\
| Flag | Meaning |
| --- | --- |
| a\\|b | one two |`);
});

test("figures are aligned right, and an empty column is left out", () => {
  const rows = [
    ["writes", "", "7"],
    ["lag", "", "1,200"],
  ];
  expect(figureTable(["Row", "Kafka", "ms"], rows)).toBe(`\
| Row    |    ms |
| ------ | ----: |
| writes |     7 |
| lag    | 1,200 |`);
});
