import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-stale-member-commits",
  what: "A transaction may commit the offsets of a consumer that has lost its partitions.",
  breaks: ["I36"],
  edits: [
    {
      file: "packages/coordinators/src/groups/offsets/commit-offsets.ts",
      fragment: "isNonMember(command) ? null : checkCommitter(draft, command);",
      replacement: "null;",
    },
  ],
} satisfies Mutant;
