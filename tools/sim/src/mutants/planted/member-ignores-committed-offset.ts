import type { Mutant } from "../mutant.ts";

export default {
  name: "member-ignores-committed-offset",
  what: "A member starts at `from` although its group has a committed offset.",
  breaks: ["I41"],
  edits: [
    {
      file: "packages/client/src/group/starts.ts",
      fragment: "if (offset >= 0) return offset;",
      replacement: "",
    },
  ],
} satisfies Mutant;
