import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-successor-commits",
  what: "InitProducerId commits the open transaction of the previous producer.",
  breaks: ["I31", "I35"],
  focus: transactionFocus(["reset"], { delayedCallFraction: 0.15 }),
  edits: [
    {
      file: "packages/coordinators/src/transactions/init-producer.ts",
      fragment: '{ result: "abort", bump }',
      replacement: '{ result: "commit", bump }',
    },
  ],
} satisfies Mutant;
