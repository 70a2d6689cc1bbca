import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-batch-not-verified",
  what: "A leader appends a transactional batch that the coordinator has refused.",
  breaks: ["I33", "B48"],
  focus: transactionFocus(["reset"], { delayedCallFraction: 0.15 }),
  edits: [
    {
      file: "packages/broker/src/replicas/verifications.ts",
      fragment: 'entry.outcome = refusal ?? "verified";',
      replacement: 'entry.outcome = "verified";',
    },
  ],
} satisfies Mutant;
