import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-sdk-reads-aborted",
  what: "The SDK's consumer returns the records of aborted transactions.",
  breaks: ["I31"],
  focus: transactionFocus(["reset"], { hasSdkWriter: true, copier: "sdk" }),
  edits: [
    {
      file: "packages/client/src/consumer/chunk.ts",
      fragment: "this.#aborted?.check(header) ?? false",
      replacement: "false",
    },
  ],
} satisfies Mutant;
