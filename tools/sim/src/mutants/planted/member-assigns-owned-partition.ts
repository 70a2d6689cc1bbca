import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "member-assigns-owned-partition",
  what: "The leader of a cooperative group reassigns a partition before its owner has released it.",
  breaks: ["I39"],
  focus: groupFocus(["slow links"], { looksLikeKafka3: true, groups: 2, partitions: 5 }),
  edits: [
    {
      file: "packages/client/src/group/classic/assignors.ts",
      fragment: "if (isFree) portions",
      replacement: "if (true) portions",
    },
  ],
} satisfies Mutant;
