import type { Mutant } from "../mutant.ts";

export default {
  name: "member-commits-unprocessed-record",
  what: "A loop's record counts as finished when it is handed out.",
  breaks: ["I41"],
  edits: [
    {
      file: "packages/client/src/group/group-loop.ts",
      fragment: "activeWork.begin(work);",
      replacement: "activeWork.begin(work); claim.finish(work);",
    },
  ],
} satisfies Mutant;
