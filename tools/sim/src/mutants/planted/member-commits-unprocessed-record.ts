import type { Mutant } from "../mutant.ts";

export default {
  name: "member-commits-unprocessed-record",
  what: "A record counts as finished as soon as the consumer's loop receives it.",
  breaks: ["I41"],
  edits: [
    {
      file: "packages/client/src/group/group-loop.ts",
      fragment: "activeWork.begin(work);",
      replacement: "activeWork.begin(work); ownership.finish(work);",
    },
  ],
} satisfies Mutant;
