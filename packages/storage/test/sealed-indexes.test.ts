import { expect, test } from "vitest";
import { SealedIndexes } from "../src/indexes/sealed-indexes.ts";

test("the least recently used indexes are released until the rest fit", () => {
  const released: string[] = [];
  const owner = (name: string) => ({ releaseIndex: () => void released.push(name) });
  const [a, b, c] = [owner("a"), owner("b"), owner("c")];
  const indexes = new SealedIndexes(3_500_000);
  for (const each of [a, b, c, a]) indexes.touch(each, 1_000_000);
  expect(released).toEqual([]);
  indexes.touch(owner("large"), 2_000_000);
  expect(released).toEqual(["b", "c"]);
});
