import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-stale-member-commits",
  what: "A transaction may commit the offsets of a consumer that has lost its partitions.",
  breaks: ["I36"],
  focus: transactionFocus(["reset"], { copier: "kafka" }),
  edits: [
    {
      file: "packages/coordinators/src/groups/offsets/commit-offsets.ts",
      fragment: "isNonMember(command) ? null : checkCommitter(draft, command);",
      replacement: "null;",
    },
  ],
} satisfies Mutant;
