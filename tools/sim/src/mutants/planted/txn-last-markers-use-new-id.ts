import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-last-markers-use-new-id",
  what: "The markers of the last epoch carry the next producer id, which no partition knows.",
  breaks: ["I33", "L6"],
  focus: transactionFocus(["reset"], { exhaustsEpochs: true }),
  edits: [
    {
      file: "packages/coordinators/src/transactions/producers.ts",
      fragment: "if (hasNewId) return",
      replacement: "if (false) return",
    },
  ],
} satisfies Mutant;
