import type { Mutant } from "../mutant.ts";

export default {
  name: "produce-overtakes-validation",
  what: "A batch is appended before an earlier one whose validation takes longer.",
  breaks: ["I24"],
  edits: [
    {
      file: "packages/broker/src/produce/produce.ts",
      fragment: "isFirst && !(validated instanceof Promise)",
      replacement: "!(validated instanceof Promise)",
    },
  ],
} satisfies Mutant;
