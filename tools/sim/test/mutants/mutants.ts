import type { Mutant } from "../../src/mutants/mutant.ts";

/** Returns a mutant that replaces `fragment` in the counter fixture. */
export function mutantWith(replacement: string, fragment = "return items.length;"): Mutant {
  const file = "tools/sim/test/mutants/fixtures/counter.ts";
  const edits = [{ file, fragment, replacement }];
  return { name: "counts-wrong", what: "The count is wrong.", breaks: ["I6"], edits };
}

export const offByOne = mutantWith("return items.length - 1;");
