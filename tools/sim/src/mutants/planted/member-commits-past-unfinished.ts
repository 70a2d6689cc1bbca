import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "member-commits-past-unfinished",
  what: "A member commits after the last finished record although earlier ones are unfinished.",
  breaks: ["I41"],
  focus: groupFocus(["reset"], { groups: 2 }),
  edits: [
    {
      file: "packages/client/src/group/ownership.ts",
      fragment: "work.isFinished = true;",
      replacement: "for (const each of this.#open) each.isFinished ||= each.offset <= work.offset;",
    },
  ],
} satisfies Mutant;
