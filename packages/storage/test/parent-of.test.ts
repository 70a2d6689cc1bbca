import { expect, test } from "vitest";
import { parentOf } from "../src/index.ts";

test.each([
  ["/data", "/"],
  ["/data/a\\b", "/data"],
  ["C:\\data\\a", "C:\\data"],
  ["C:\\data/a", "C:\\data"],
])("the parent of %s is %s", (path, parent) => expect(parentOf(path)).toBe(parent));
