import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "member-ignores-committed-offset",
  what: "A member starts at `from` although its group has a committed offset.",
  breaks: ["I41"],
  focus: groupFocus(["reset"], { groups: 2 }),
  edits: [
    {
      file: "packages/client/src/group/starts.ts",
      fragment: "if (offset >= 0) return offset;",
      replacement: "",
    },
  ],
} satisfies Mutant;
