import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-aborted-offsets-apply",
  what: "The offsets of an aborted transaction take effect.",
  breaks: ["I31", "I36"],
  focus: transactionFocus(["reset"], { copier: "kafka" }),
  edits: [
    {
      file: "packages/coordinators/src/groups/pending-offsets.ts",
      fragment: 'effective: result === "commit" ? own : []',
      replacement: "effective: own",
    },
  ],
} satisfies Mutant;
