import { expect, test } from "vitest";
import { violationsOf } from "../src/restore/verdict.ts";

test.each([
  ["orders-0", [0, 2], []],
  ["orders-0", [0, 2, 4], []],
  ["orders-0", [0], ["Offset 2 of orders-0 is missing"]],
  ["orders-0", [0, 2, 6], ["Offset 4 of orders-0 is missing"]],
  ["orders-0", [0, 1, 2], ["Offset 1 of orders-0 is not a committed record"]],
  ["orders-0", [0, 2, 2], ["Offset 2 of orders-0 is out of order"]],
  ["prices-0", [4], []],
  ["prices-0", [0], ["Offset 2 of prices-0 is missing"]],
])("a restore of %s with offsets %j has the violations %j", (partition, offsets, expected) => {
  const recordAt = (offset: number) => ({ partition, offset, key: "a", content: `${offset}` });
  const history = { committed: [0, 2, 4, 6].map(recordAt), requiredCount: 2 };
  expect(violationsOf(history, offsets.map(recordAt))).toEqual(expected);
});
