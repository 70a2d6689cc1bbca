import { describe, expect, test } from "vitest";
import {
  filesOf,
  type SourcePatch,
  mutate,
  StaleMutantError,
} from "../../src/threads/source-patch.ts";

function mutantOf(...edits: SourcePatch["edits"][number][]): SourcePatch {
  return { name: "some-bug", edits };
}

describe("mutate", () => {
  test("applies only the edits of the given file", () => {
    const mutant = mutantOf(
      { file: "a.ts", fragment: "x > 1", replacement: "x > 0" },
      { file: "a.ts", fragment: "return x;", replacement: "return -x;" },
      { file: "b.ts", fragment: "absent here", replacement: "" },
    );
    expect(mutate(mutant, "a.ts", "if (x > 1) return x;")).toBe("if (x > 0) return -x;");
  });

  test("inserts the replacement literally", () => {
    const mutant = mutantOf({ file: "a.ts", fragment: "one", replacement: "$& $1 $$" });
    expect(mutate(mutant, "a.ts", "one two")).toBe("$& $1 $$ two");
  });

  test("rejects a fragment that is missing or ambiguous", () => {
    const mutant = mutantOf({ file: "a.ts", fragment: "x", replacement: "y" });
    const errorFor = (count: number) =>
      new StaleMutantError(
        `mutant some-bug: "x" occurs ${count} times in a.ts, expected once; update the fragment`,
      );
    expect(() => mutate(mutant, "a.ts", "nothing")).toThrow(errorFor(0));
    expect(() => mutate(mutant, "a.ts", "x and x")).toThrow(errorFor(2));
  });
});

test("filesOf returns each file once", () => {
  const edits = ["a.ts", "b.ts", "a.ts"].map((file) => ({ file, fragment: "x", replacement: "y" }));
  expect(filesOf(mutantOf(...edits))).toEqual(["a.ts", "b.ts"]);
});
