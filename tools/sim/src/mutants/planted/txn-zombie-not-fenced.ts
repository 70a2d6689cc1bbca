import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-zombie-not-fenced",
  what:
    "The coordinator ignores the epoch of a request, so a zombie ends its successor's " +
    "transaction.",
  breaks: ["I35"],
  focus: transactionFocus(["reset"], { delayedCallFraction: 0.15 }),
  edits: [
    {
      file: "packages/coordinators/src/transactions/producers.ts",
      fragment: " && producerEpoch === metadata.producerEpoch;",
      replacement: ";",
    },
  ],
} satisfies Mutant;
