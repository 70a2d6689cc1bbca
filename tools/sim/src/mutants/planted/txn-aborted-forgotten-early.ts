import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-aborted-forgotten-early",
  what: "An aborted transaction leaves the index as soon as the log has lost any older record.",
  breaks: ["I31", "I38"],
  focus: transactionFocus(["reset"], { delayedCallFraction: 0.15 }),
  edits: [
    {
      file: "packages/broker/src/replicas/producer-state-manager.ts",
      fragment: "removeBelow(Math.max(logStart, cleanedByAll))",
      replacement: "removeBelow(Math.max(logStart, cleanedByAll) * 2)",
    },
  ],
} satisfies Mutant;
